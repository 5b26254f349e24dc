package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.Program;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.RecordWriter;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.engine.data.codec.Codec;
import io.rondo.mapreduce.writable.WritableCodecs;
import io.rondo.plan.compress.UnreadableInput;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.io.BooleanWritable;
import org.apache.hadoop.io.ByteWritable;
import org.apache.hadoop.io.BytesWritable;
import org.apache.hadoop.io.DoubleWritable;
import org.apache.hadoop.io.FloatWritable;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.MapWritable;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.SequenceFile;
import org.apache.hadoop.io.SequenceFile.CompressionType;
import org.apache.hadoop.io.ShortWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.VIntWritable;
import org.apache.hadoop.io.VLongWritable;
import org.apache.hadoop.io.Writable;
import org.apache.hadoop.io.compress.CompressionCodec;
import org.apache.hadoop.util.ReflectionUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SequenceFiles against Hadoop's own writer and reader. */
class SequenceFilesTest {
    private static final Configuration CONF = new Configuration();
    private static final int SYNC_BYTES = 20;
    /** An awkward marker: its first byte prolongs the escape that stands before it. */
    private static final String SYNC_MARKER = "\u00ff123456789abcdef";

    private static final Input<String, Long> WORDS = HadoopFormats.sequenceFile("in", String.class, Long.class);

    static {
        CONF.setInt("io.seqfile.compress.blocksize", 200);
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "NONE, Default",
        "RECORD, Default",
        "BLOCK, Default",
        "RECORD, Gzip",
        "BLOCK, Gzip",
        "RECORD, Snappy",
        "BLOCK, Snappy",
        "RECORD, Lz4",
        "BLOCK, Lz4",
        "RECORD, BZip2",
        "BLOCK, BZip2"
    })
    void eachRecordOfHadoopsFilesIsReadOnceWhereverTheyAreCut(CompressionType type, String codec) throws Exception {
        int count = codec.equals("BZip2") ? 15 : 40;
        byte[] file = byHadoop(type, codec, words(count));

        for (int slice : codec.equals("Default")
                ? List.of(type == CompressionType.NONE ? 1 : 7, 100, file.length)
                : List.of(300)) {
            assertEquals(texts(words(count)), texts(read(WORDS, file, slice)), "slices of " + slice);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "deflate", "gzip", "bzip2", "snappy", "lz4", "zstd"})
    void hadoopReadsWhatIsWrittenAndEachAttemptWritesTheSame(String compression) throws Exception {
        Output<String, Void> output = HadoopFormats.saveAsSequenceFile("out", String.class, Void.class)
                .compressed(compression);
        int count = compression.equals("bzip2") ? 3 : 500; // more than one block
        List<Pair<String, Void>> records = IntStream.range(0, count)
                .mapToObj(i -> new Pair<String, Void>((i + "ü").repeat(i), null))
                .toList();
        List<Pair<String, Void>> twice = new ArrayList<>(records);
        twice.addAll(records);

        for (var some : List.of(twice, twice.subList(0, 0))) {
            byte[] file = written(output, some);
            assertArrayEquals(file, written(output, some));
            assertEquals(
                    some, read(HadoopFormats.sequenceFile("in", String.class, Void.class), file, 1 + file.length / 5));
            if (!compression.equals("zstd")) { // Hadoop needs its native library for that
                assertEquals(some.stream().map(pair -> pair.key + "=(null)").toList(), texts(readByHadoop(file)));
            }
        }
    }

    @Test
    void plainTypesStandForTheUsualWritables() throws Exception {
        bothWays(String.class, "Grüße", new Text("Grüße"));
        bothWays(String.class, "a\udcff", new Text(new byte[] {'a', -1}));
        bothWays(Long.class, -5L, new LongWritable(-5));
        bothWays(Integer.class, -5, new IntWritable(-5));
        bothWays(Short.class, (short) -5, new ShortWritable((short) -5));
        bothWays(Byte.class, (byte) -5, new ByteWritable((byte) -5));
        bothWays(Double.class, 0.1, new DoubleWritable(0.1));
        bothWays(Float.class, 0.1f, new FloatWritable(0.1f));
        bothWays(Boolean.class, true, new BooleanWritable(true));
        bothWays(byte[].class, new byte[] {1, -2}, new BytesWritable(new byte[] {1, -2}));
        bothWays(Void.class, null, NullWritable.get());

        byte[] file = byHadoop(
                CompressionType.NONE, "Default", List.of(new Pair<>(new VIntWritable(300), new VLongWritable(-300))));
        assertEquals(
                List.of(new Pair<>(300, -300L)),
                read(HadoopFormats.sequenceFile("in", Integer.class, Long.class), file, 50));
    }

    private <T> void bothWays(Class<T> type, T plain, Writable writable) throws Exception {
        List<Pair<Writable, Writable>> ofHadoop = List.of(new Pair<>(writable, writable));
        Pair<T, T> read = read(
                        HadoopFormats.sequenceFile("in", type, type),
                        byHadoop(CompressionType.NONE, "Default", ofHadoop),
                        1_000)
                .get(0);
        assertArrayEquals(new Object[] {plain, plain}, new Object[] {read.key, read.value});
        assertEquals(
                ofHadoop, readByHadoop(written(HadoopFormats.saveAsSequenceFile("out", type, type), List.of(read))));
    }

    @Test
    void writablesAreNewObjects() throws Exception {
        byte[] file = byHadoop(CompressionType.BLOCK, "Default", words(40));

        assertEquals(words(40), read(HadoopFormats.sequenceFile("in", Text.class, Writable.class), file, 500));
    }

    @Test
    void aValueMayBeASequenceFile() throws Exception {
        Output<Void, byte[]> output = HadoopFormats.saveAsSequenceFile("out", Void.class, byte[].class);
        Pair<Void, byte[]> large = new Pair<>(null, new byte[110_000]);
        byte[] inner = written(output, List.of(large, large));
        byte[] outer = written(output, List.of(new Pair<>(null, inner), large));

        assertEquals(
                List.of(inner.length, 110_000),
                read(HadoopFormats.sequenceFile("in", Void.class, byte[].class), outer, 50_000).stream()
                        .map(pair -> pair.value.length)
                        .toList());
    }

    /** The format has no end mark, so a file that ends between two records or blocks is a whole one. */
    @ParameterizedTest
    @ValueSource(strings = {"NONE", "RECORD", "BLOCK"})
    void aFileThatIsCutWithinARecordIsRefused(CompressionType type) throws Exception {
        byte[] file = byHadoop(type, "Default", words(30));
        List<Integer> accepted = new ArrayList<>();

        for (int length = 0; length <= file.length; length++) {
            try {
                accepted.add(read(WORDS, Arrays.copyOf(file, length), 400).size());
            } catch (UnreadableInput e) {
                assertTrue(e.getMessage().startsWith("The file memory:/in cannot be read as a SequenceFile"));
            }
        }

        int marks = marks(file).size();
        assertEquals(type == CompressionType.BLOCK ? 1 + marks : 1 + marks + 30, accepted.size(), accepted::toString);
        assertRefused(
                "at byte " + marks(file).get(0) + ": it was cut short",
                () -> read(WORDS, Arrays.copyOf(file, marks(file).get(0) + 5), 400));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NONE", "RECORD", "BLOCK"})
    void damageNeverLosesARecord(CompressionType type) throws Exception {
        byte[] file = byHadoop(type, "Default", words(30));

        for (int at = 0; at < file.length; at++) {
            byte[] damaged = file.clone();
            damaged[at] ^= (byte) (1 << at % 8);
            try {
                List<Pair<String, Long>> read = read(WORDS, damaged, 250);
                assertEquals(30, read.size(), "byte " + at);
                if (type == CompressionType.BLOCK) { // the others have no checksum for all bytes
                    assertEquals(texts(words(30)), texts(read), "byte " + at);
                }
            } catch (UnreadableInput e) {
                assertTrue(e.getMessage().contains("memory:/in"), e.getMessage());
            }
        }
    }

    @Test
    void mistakesAreNamed() throws Exception {
        byte[] file = byHadoop(CompressionType.NONE, "Default", words(3));

        assertRefused(
                "cannot be read as Long and String. Read it with String.class and Long.class.",
                () -> read(HadoopFormats.sequenceFile("in", Long.class, String.class), file, 100));
        assertRefused(
                "does not begin as one does", () -> read(WORDS, "SEQ of text".getBytes(StandardCharsets.UTF_8), 5));
        assertThrows(IllegalPlan.class, () -> HadoopFormats.sequenceFile("in", Row.class, Long.class));
        assertThrows(IllegalPlan.class, () -> HadoopFormats.saveAsSequenceFile("out", Writable.class, Long.class));
        assertRefused(
                "is null, which a Text cannot hold",
                () -> written(
                        HadoopFormats.saveAsSequenceFile("out", String.class, Long.class),
                        List.of(new Pair<>(null, 1L))));
    }

    @Test
    void writablesCrossAShuffleAsTheyWriteThemselves() throws Exception {
        List<Pair<Writable, Writable>> records = List.of(
                new Pair<>(new Text("b"), new Visit("/x")),
                new Pair<>(new Text("a"), new Visit("/y")),
                new Pair<>(new Text("c"), new Visit("/z")));
        String file = Files.write(directory.resolve("in"), byHadoop(CompressionType.NONE, "Default", records))
                .toString();
        Program sort = (plan, args) -> plan.read(HadoopFormats.sequenceFile(file, String.class, Visit.class))
                .sorted()
                .write(HadoopFormats.saveAsSequenceFile("out", String.class, Visit.class));

        byte[] sorted = LocalJobRunner.run(sort, 1)
                .files()
                .get("main")
                .values()
                .iterator()
                .next();

        assertEquals(List.of("a=[/y]", "b=[/x]", "c=[/z]"), texts(readByHadoop(sorted)));
        assertRefused(
                "cannot be a key",
                () -> LocalJobRunner.run(
                        (plan, args) -> plan.read(HadoopFormats.sequenceFile(file, Text.class, Visit.class))
                                .sorted()
                                .write(io.rondo.api.Text.table("out")),
                        1));
    }

    record Row(String word) {}

    record Pair<K, V>(K key, V value) {}

    /** Reflection on its fields would not bring its content across. */
    static class Count extends IntWritable {}

    static final class NamedCount extends Count {
        String name = "";
    }

    static final class Silent implements Writable {
        int number;

        @Override
        public void write(DataOutput out) {}

        @Override
        public void readFields(DataInput in) {}
    }

    @Test
    void aWritableThatCannotWriteItselfGoesByItsFields() {
        Codec<Count> counts = new WritableCodecs().find(Count.class).orElseThrow();
        NamedCount named = new NamedCount();
        named.set(3);
        named.name = "three";
        NamedCount back = (NamedCount) counts.decode(counts.encode(named));
        assertEquals(List.of(3, "three"), List.of(back.get(), back.name));

        Codec<Silent> silents = new WritableCodecs().find(Silent.class).orElseThrow();
        Silent silent = new Silent();
        silent.number = 7;
        assertEquals(7, silents.decode(silents.encode(silent)).number);
    }

    static final class Visit implements Writable {
        private final transient MapWritable pages = new MapWritable();

        Visit() {}

        Visit(String page) {
            pages.put(new Text(page), NullWritable.get());
        }

        @Override
        public void write(DataOutput out) throws IOException {
            pages.write(out);
        }

        @Override
        public void readFields(DataInput in) throws IOException {
            pages.readFields(in);
        }

        @Override
        public String toString() {
            return pages.keySet().toString();
        }
    }

    static void assertRefused(String words, org.junit.jupiter.api.function.Executable action) {
        String message = assertThrows(Exception.class, action).getMessage();
        assertTrue(message.contains(words), message);
    }

    private static List<Pair<Writable, Writable>> words(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Pair<Writable, Writable>(new Text("word " + i), new LongWritable(i)))
                .toList();
    }

    private static List<String> texts(List<? extends Pair<?, ?>> records) {
        return records.stream().map(pair -> pair.key() + "=" + pair.value()).toList();
    }

    private static List<Integer> marks(byte[] file) {
        byte[] escape = {-1, -1, -1, -1};
        List<Integer> marks = new ArrayList<>();
        for (int at = 0; at + SYNC_BYTES <= file.length; at++) {
            int from = at;
            if (Arrays.equals(file, at, at + 4, escape, 0, 4)
                    && IntStream.range(0, at - 15)
                            .anyMatch(i -> Arrays.equals(file, i, i + 16, file, from + 4, from + SYNC_BYTES))) {
                marks.add(at);
                at += SYNC_BYTES - 1; // a marker may itself begin as the escape does
            }
        }
        return marks;
    }

    private static byte[] byHadoop(CompressionType type, String codec, List<Pair<Writable, Writable>> records)
            throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Class<?> codecClass = Class.forName("org.apache.hadoop.io.compress." + codec + "Codec");
        SequenceFile.Metadata metadata = new SequenceFile.Metadata();
        metadata.set(new Text("made by"), new Text("Hadoop"));
        int headerBytes;
        try (var out = new FSDataOutputStream(bytes, null);
                var writer = SequenceFile.createWriter(
                        CONF,
                        SequenceFile.Writer.stream(out),
                        SequenceFile.Writer.keyClass(records.get(0).key.getClass()),
                        SequenceFile.Writer.valueClass(records.get(0).value.getClass()),
                        SequenceFile.Writer.metadata(metadata),
                        SequenceFile.Writer.syncInterval(200),
                        SequenceFile.Writer.compression(
                                type, (CompressionCodec) ReflectionUtils.newInstance(codecClass, CONF)))) {
            headerBytes = (int) writer.getLength();
            for (Pair<Writable, Writable> pair : records) {
                writer.append(pair.key, pair.value);
            }
        }
        // Hadoop derives the sync marker, which ends the header, from the time. A failure must be repeatable.
        String file = bytes.toString(StandardCharsets.ISO_8859_1);
        return file.replace(file.substring(headerBytes - SYNC_MARKER.length(), headerBytes), SYNC_MARKER)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private List<Pair<Writable, Writable>> readByHadoop(byte[] bytes) throws IOException {
        Path file = Files.write(directory.resolve("written"), bytes);
        List<Pair<Writable, Writable>> records = new ArrayList<>();
        try (var reader =
                new SequenceFile.Reader(CONF, SequenceFile.Reader.file(new org.apache.hadoop.fs.Path(file.toUri())))) {
            for (Object key = reader.next((Object) null); key != null; key = reader.next((Object) null)) {
                records.add(new Pair<>((Writable) key, (Writable) reader.getCurrentValue((Object) null)));
            }
        }
        return records;
    }

    private static <K, V> byte[] written(Output<K, V> output, List<Pair<K, V>> records) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        OutputFile file = new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                bytes.write(source, offset, length);
            }

            @Override
            public void close() {}
        };
        try (RecordWriter<K, V> writer = output.format().open(file)) {
            for (Pair<K, V> pair : records) {
                writer.write(pair.key, pair.value);
            }
        }
        return bytes.toByteArray();
    }

    private static <K, V> List<Pair<K, V>> read(Input<K, V> input, byte[] bytes, int sliceLength) throws Exception {
        InputFile file = new InputFile() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public int read(long position, byte[] target, int offset, int length) {
                int count = (int) Math.min(Math.min(length, 999), bytes.length - position);
                System.arraycopy(bytes, (int) position, target, offset, count);
                return count > 0 ? count : -1;
            }

            @Override
            public void close() {}
        };
        List<Pair<K, V>> records = new ArrayList<>();
        for (int start = 0; start == 0 || start < bytes.length; start += sliceLength) {
            FileSlice slice = new FileSlice(
                    "memory:/in", "", start, Math.min(sliceLength, bytes.length - start), bytes.length, List.of());
            try (RecordReader<K, V> reader = input.format().open(file, slice)) {
                while (reader.next()) {
                    records.add(new Pair<>(reader.key(), reader.value()));
                }
            }
        }
        return records;
    }
}
