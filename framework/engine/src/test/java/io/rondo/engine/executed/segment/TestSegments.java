package io.rondo.engine.executed.segment;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Sorted segments for tests, in memory. */
public final class TestSegments {
    private TestSegments() {}

    /** An encoded key and value. */
    public record Pair(byte[] key, byte[] value) {
        public static Pair of(SegmentCursor record) {
            return new Pair(
                    Arrays.copyOf(record.key, record.keyLength),
                    Arrays.copyOfRange(
                            record.valueBytes(), record.valueOffset, record.valueOffset + record.valueLength));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Pair pair && Arrays.equals(key, pair.key) && Arrays.equals(value, pair.value);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(key) + Arrays.hashCode(value);
        }
    }

    /** Encodes a segment from sorted pairs. */
    public static byte[] segment(List<Pair> pairs) {
        return segment(pairs, JobLevel.CURRENT);
    }

    static byte[] segment(List<Pair> pairs, int level) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SegmentWriter writer = new SegmentWriter(bytes, level);
        writer.begin();
        try {
            for (Pair pair : pairs) {
                writer.write(pair.key(), 0, pair.key().length, pair.value(), 0, pair.value().length);
            }
            writer.end(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** A block with correct checksums and any content. */
    public static byte[] block(byte[] body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(new SegmentHeader().of(body.length, body, body.length, JobLevel.CURRENT));
        bytes.writeBytes(body);
        return bytes.toByteArray();
    }

    public static SegmentSource source(byte[] segment) {
        return source(segment.length, new ByteArrayInputStream(segment));
    }

    /** A source that reports this length, whatever its real length is. */
    public static SegmentSource source(long length, InputStream in) {
        return new SegmentSource() {
            @Override
            public long length() {
                return length;
            }

            @Override
            public InputStream open() {
                return in;
            }
        };
    }

    /** A segment within an array of segments. */
    public static SegmentSource source(byte[] segments, MapOutput.Segment segment) {
        return source(
                segment.length(), new ByteArrayInputStream(segments, (int) segment.offset(), (int) segment.length()));
    }

    public static <T> T decode(Codec<T> codec, byte[] bytes) {
        return codec.read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    public static <T> byte[] encode(Codec<T> codec, T value) {
        ByteOutput out = new ByteOutput(16);
        codec.write(value, out);
        return Arrays.copyOf(out.bytes, out.position);
    }

    /** Strings with numbers, hashed over the partitions. */
    public static ShuffleShape<String, Long> words(Combiner<Long> fold, int partitions) {
        return new ShuffleShape<>(
                Codecs.key(String.class),
                Codecs.value(Long.class),
                Optional.ofNullable(fold),
                Optional.empty(),
                List.of(),
                partitions);
    }

    public static <K, V> SegmentSource sorted(ShuffleShape<K, V> shape, Map<K, V> records) {
        return source(segment(records.entrySet().stream()
                .map(entry -> new Pair(encode(shape.keys(), entry.getKey()), encode(shape.values(), entry.getValue())))
                .sorted((a, b) -> Arrays.compareUnsigned(a.key(), b.key()))
                .toList()));
    }

    /** The settings of an attempt that has a worker's memory to itself. */
    public static DataSettings settings(long memory, Path scratch) {
        return new DataSettings(memory, scratch, new WorkerMemory(memory, 1).open());
    }

    public static long files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }
}
