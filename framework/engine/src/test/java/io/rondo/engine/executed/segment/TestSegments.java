package io.rondo.engine.executed.segment;

import io.rondo.api.Combiner;
import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.PartitionRecords;
import io.rondo.engine.executed.shuffle.RowSender;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Segments for tests, in memory. */
public final class TestSegments {
    private TestSegments() {}

    /** An encoded key and value. */
    public record Pair(byte[] key, byte[] value) {
        public static List<Pair> allOf(SegmentSource segment) throws IOException {
            List<Pair> pairs = new ArrayList<>();
            PartitionRecords.readEncoded(
                    List.of(segment), (key, value) -> pairs.add(new Pair(key.copy(), value.copy())));
            return pairs;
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

    /** Encodes a segment of pairs. */
    public static byte[] segment(List<Pair> pairs) {
        Codec<byte[]> bytes = Codecs.key(byte[].class);
        var shape = new ShuffleShape<>(bytes, bytes, Optional.empty(), Optional.empty(), List.of(), 1);
        try (InputStream in = sent(shape, out -> pairs.forEach(pair -> out.emit(pair.key, pair.value)))
                .get(0)
                .open()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static PagedBytes memory() {
        return new PagedBytes(new WorkerMemory(1L << 40, 1).open(), null);
    }

    /** The segment of each partition, of what a mapper emits. */
    public static <K, V> List<SegmentSource> sent(ShuffleShape<K, V> shape, Consumer<Emitter<K, V>> mapper)
            throws IOException {
        PagedBytes bytes = memory();
        List<SegmentWriter> writers = Stream.generate(() -> new SegmentWriter(bytes))
                .limit(shape.partitions())
                .toList();
        RowSender<K, V> sender = new RowSender<>(
                shape,
                FlatRows.ofEncodings(null),
                (partition, chunk) -> writers.get(partition).write(0, chunk));
        mapper.accept(sender);
        sender.flush();
        List<SegmentSource> segments = new ArrayList<>();
        for (SegmentWriter writer : writers) {
            segments.add(writer.end().source());
        }
        bytes.seal();
        return segments;
    }

    public static Partition sorting(List<SegmentSource> segments, ShuffleShape<?, ?> shape, DataSettings settings) {
        return new Partition(segments, Partition.Order.SORT, FlatRows.ofEncodings(null), shape.keys(), settings);
    }

    /** A block with correct checksums and any content. */
    public static byte[] block(byte[] body, int format) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(new SegmentHeader().of(body.length, 0, new ByteView(body), format));
        bytes.writeBytes(body);
        return bytes.toByteArray();
    }

    public static SegmentSource source(byte[] segment) {
        return new SegmentSource.Opened(segment.length, () -> new ByteArrayInputStream(segment));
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

    /** The settings of an attempt that is granted nothing beyond this memory. */
    public static DataSettings settings(long memory, Path scratch) {
        return new DataSettings(memory, scratch, new WorkerMemory(0, 1).open(), new AttemptTimer(), () -> {});
    }

    public static long files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }
}
