package io.rondo.plan.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.RecordWriter;
import io.rondo.plan.bytes.Utf8;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Written records can be read again, and failures of the disk are distinguished from failures of user code. */
class OutputFormatsTest {
    private static final class Memory implements OutputFile {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void write(byte[] source, int offset, int length) {
            bytes.write(source, offset, length);
        }

        @Override
        public void close() {
            // memory needs no closing
        }
    }

    /** A full disk; every write fails. */
    private static final class FullDisk implements OutputFile {
        private final IOException full = new IOException("No space left on device");

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            throw full;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    private record Stored(byte[] bytes) implements InputFile {
        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            if (position >= bytes.length) {
                return -1;
            }
            int count = (int) Math.min(length, bytes.length - position);
            System.arraycopy(bytes, (int) position, target, offset, count);
            return count;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    private static FileSlice all(byte[] file) {
        return new FileSlice("memory:/", "", 0, file.length, file.length, List.of());
    }

    @Provide
    Arbitrary<byte[]> fields() {
        return Arbitraries.bytes()
                .filter(b -> b != '\n' && b != '\r' && b != '\t')
                .array(byte[].class)
                .ofMaxSize(30);
    }

    /** Java's text of an array is its type and a number that differs in each run. */
    @Test
    void aValueWithoutTextIsRefused() throws Exception {
        for (Object value : new Object[] {new int[] {1}, new String[] {"a"}, new Object()}) {
            for (Object written : new Object[] {
                value,
                List.of(value),
                Optional.of(value),
                Map.of("a", List.of(1), "b", value),
                Map.of(value, 1),
                new Measured("m", value),
                new Pair<>(1, List.of(new Measured("m", value)))
            }) {
                try (RecordWriter<String, Object> out = new TextTable<String, Object>().open(new Memory())) {
                    IllegalArgumentException refused =
                            assertThrows(IllegalArgumentException.class, () -> out.write("key", written));
                    assertTrue(refused.getMessage().contains(value.getClass().getTypeName()), refused.getMessage());
                }
            }
        }
    }

    private record Measured(String name, Object value) {}

    private record Pair<A, B>(A first, B second) {}

    /** Its author writes the array out. */
    private record Numbers(int... all) {
        @Override
        public String toString() {
            return Arrays.toString(all);
        }
    }

    @Test
    void recordsAndCollectionsWithTextAreWrittenAsJavaPrintsThem() throws Exception {
        List<Object> selfContained = new ArrayList<>();
        selfContained.add(selfContained);
        for (Object value : new Object[] {
            new Numbers(1, 2),
            new Pair<>("a", null),
            new Pair<>(List.of(1, 2), Optional.empty()),
            new TreeMap<>(Map.of("a", 1)),
            selfContained
        }) {
            Memory file = new Memory();
            try (RecordWriter<String, Object> out = new TextTable<String, Object>().open(file)) {
                out.write("key", value);
            }
            assertEquals("key\t" + value + "\n", file.bytes.toString(StandardCharsets.UTF_8));
        }
    }

    @Property(tries = 300)
    void aTableWithAnyBytesIsReadAsItWasWritten(
            @ForAll @Size(max = 20) List<@net.jqwik.api.From("fields") byte[]> keys, @ForAll("fields") byte[] value)
            throws Exception {
        Memory file = new Memory();
        List<Map.Entry<String, String>> expected = new ArrayList<>();
        try (RecordWriter<String, String> out = new TextTable<String, String>().open(file)) {
            for (byte[] key : keys) {
                String name = Utf8.decode(key, 0, key.length);
                String text = Utf8.decode(value, 0, value.length);
                out.write(name, text);
                expected.add(Map.entry(name, text));
            }
        }
        List<Map.Entry<String, String>> found = new ArrayList<>();
        byte[] bytes = file.bytes.toByteArray();
        assumeNoByteOrderMark(bytes);
        try (RecordReader<String, String> in = new KeyValueLines().open(new Stored(bytes), all(bytes))) {
            while (in.next()) {
                found.add(Map.entry(in.key(), in.value()));
            }
        }
        assertEquals(expected, found);
    }

    /** So records can be passed on as bytes if no user code needs them. */
    @Property(tries = 200)
    void viewsAreReadAndWrittenLikeStrings(@ForAll @Size(max = 20) List<@net.jqwik.api.From("lines") byte[]> lines)
            throws Exception {
        Memory input = new Memory();
        for (byte[] line : lines) {
            input.write(line, 0, line.length);
            input.write(new byte[] {'\n'}, 0, 1);
        }
        byte[] bytes = input.bytes.toByteArray();
        assumeNoByteOrderMark(bytes);
        for (InputFormat<?, ?> format : List.of(new KeyValueLines(), new TextLines(), new ByteLines())) {
            InputFormat<?, ?> views = format.asViews().orElseThrow();
            for (OutputFormat<Object, Object> written : List.of(new TextTable<>(), new TextValues<>())) {
                assertTrue(written.takesViews());
                assertArrayEquals(copied(format, bytes, written), copied(views, bytes, written), format.name());
            }
        }
    }

    /** A mark at the start of a file is no part of its text. */
    private static void assumeNoByteOrderMark(byte[] file) {
        Assume.that(!HexFormat.of().formatHex(file).matches("(efbbbf|fffe|feff|0000feff).*"));
    }

    @Provide
    Arbitrary<byte[]> lines() {
        return Arbitraries.bytes()
                .filter(b -> b != '\n' && b != '\r')
                .array(byte[].class)
                .ofMaxSize(30);
    }

    private static byte[] copied(InputFormat<?, ?> format, byte[] bytes, OutputFormat<Object, Object> written)
            throws Exception {
        Memory copy = new Memory();
        try (RecordReader<?, ?> in = format.open(new Stored(bytes), all(bytes));
                RecordWriter<Object, Object> out = written.open(copy)) {
            while (in.next()) {
                out.write(in.key(), in.value());
            }
        }
        return copy.bytes.toByteArray();
    }

    @Property(tries = 500)
    void numbersAreWrittenAsJavaWritesThem(@ForAll long number, @ForAll int small, @ForAll double real)
            throws Exception {
        Memory file = new Memory();
        try (RecordWriter<Object, Object> out = new TextTable<>().open(file)) {
            out.write(number, small);
            out.write(real, (byte) small);
        }
        String expected = number + "\t" + small + "\n" + real + "\t" + (byte) small + "\n";
        assertEquals(expected, file.bytes.toString(StandardCharsets.UTF_8));
    }

    @Property(tries = 60)
    void fixedRecordsAreReadOnceForAnySlices(
            @ForAll long seed,
            @ForAll @IntRange(max = 60) int records,
            @ForAll @IntRange(min = 1, max = 9) int recordLength,
            @ForAll @IntRange(min = 1, max = 30) int sliceLength)
            throws Exception {
        Random random = new Random(seed);
        int keyLength = 1 + random.nextInt(recordLength);
        byte[] content = new byte[records * recordLength];
        random.nextBytes(content);
        FixedRecords format = new FixedRecords(keyLength, recordLength);
        Memory copy = new Memory();
        try (RecordWriter<ByteView, ByteView> out = new FixedRecordOutput().open(copy)) {
            for (int start = 0; start < content.length; start += sliceLength) {
                int length = Math.min(sliceLength, content.length - start);
                for (int part : new int[] {0, length}) { // an empty slice, then the real one
                    FileSlice slice = new FileSlice("memory:/", "", start, part, content.length, List.of());
                    try (RecordReader<ByteView, ByteView> in = format.open(new Stored(content), slice)) {
                        while (in.next()) {
                            out.write(in.key(), in.value());
                        }
                    }
                }
            }
        }
        assertArrayEquals(content, copy.bytes.toByteArray());
    }

    /** An unchecked exception would count as a failure of the code that emitted the record. */
    @Test
    void aFullDiskIsReportedAsAnIoException() {
        List<OutputFormat<ByteView, ByteView>> formats =
                List.of(new TextTable<>(), new TextValues<>(), new FixedRecordOutput());
        ByteView large = new ByteView(new byte[3 << 20]);
        for (OutputFormat<ByteView, ByteView> format : formats) {
            FullDisk disk = new FullDisk();
            IOException told = assertThrows(IOException.class, () -> {
                RecordWriter<ByteView, ByteView> out = format.open(disk);
                for (int i = 0; i < 2; i++) {
                    out.write(large, large);
                }
            });
            assertSame(disk.full, told, format.name());
        }
    }

    @Test
    void aFailingToStringIsNotReportedAsAFailureOfTheDisk() throws Exception {
        Object broken = new Object() {
            @Override
            public String toString() {
                throw new UncheckedIOException(new IOException("its own"));
            }
        };
        RecordWriter<Object, Object> out = new TextTable<>().open(new Memory());
        assertThrows(UncheckedIOException.class, () -> out.write(broken, 1));
        out.close();
    }
}
