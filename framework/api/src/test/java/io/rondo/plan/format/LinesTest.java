package io.rondo.plan.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Each line of a file is read once, for any slices. */
class LinesTest {
    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.strings().withChars('a', 'b', '\n', '\r').ofMaxLength(60);
    }

    @Property
    void eachLineIsReadOnceForAnySliceLength(
            @ForAll("texts") String text, @ForAll @IntRange(min = 1, max = 20) int sliceLength) throws Exception {
        byte[] file = text.getBytes(StandardCharsets.US_ASCII);
        List<String> lines = new ArrayList<>();
        for (int start = 0; start < file.length; start += sliceLength) {
            int length = Math.min(sliceLength, file.length - start);
            lines.addAll(read(file, start, length));
        }
        assertEquals(expected(text), lines);
    }

    @Property
    void aByteOrderMarkIsSkipped(@ForAll("texts") String text, @ForAll @IntRange(min = 3, max = 20) int sliceLength)
            throws Exception {
        byte[] file = ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8);
        List<String> lines = new ArrayList<>();
        for (int start = 0; start < file.length; start += sliceLength) {
            lines.addAll(read(file, start, Math.min(sliceLength, file.length - start)));
        }
        assertEquals(expected(text), lines);
    }

    @Property
    void markedAndNamedTextIsRecoded(
            @ForAll("texts") String ascii, @ForAll @IntRange(min = 1, max = 20) int sliceLength) throws Exception {
        String text = "ğ" + ascii;
        for (String charset : List.of("UTF-16BE", "UTF-16LE", "UTF-32LE", "windows-1254")) {
            boolean marked = charset.startsWith("UTF");
            byte[] file = ((marked ? "\uFEFF" : "") + text).getBytes(charset);
            Map<String, String> settings = marked ? Map.of() : Map.of("rondo.csv", "skip=1 charset=" + charset);
            assertEquals(expected(text), all(new TextLines().configured(settings), file, sliceLength));
            assertEquals(List.of(text), all(new TextFiles().configured(settings), file, file.length));
            assertEquals(
                    List.of(text.split("b")),
                    all(new TextRecords("b").configured(settings), file, sliceLength)
                            .subList(0, text.split("b").length));
        }
    }

    @Test
    void theFirstLineHasTheKeyZeroAlsoAfterAMark() throws Exception {
        for (String charset : List.of("UTF-8", "UTF-16LE")) {
            byte[] file = "\uFEFFa\nb".getBytes(charset);
            var slice = new FileSlice("file:/a", "", 0, file.length, file.length, List.of());
            for (InputFormat<Long, ?> format :
                    List.<InputFormat<Long, ?>>of(new TextLines(), new ByteLines(), new TextRecords("\n"))) {
                try (var reader = format.open(new Memory(file), slice)) {
                    assertTrue(reader.next());
                    assertEquals(0, reader.key(), charset);
                    assertTrue(reader.next());
                    assertTrue(charset.equals("UTF-8") ? reader.key() == 5 : reader.key() > 0, charset);
                }
            }
        }
    }

    private static List<String> all(InputFormat<?, String> format, byte[] file, int sliceLength) throws Exception {
        List<String> texts = new ArrayList<>();
        for (int start = 0; start < file.length; start += sliceLength) {
            var slice = new FileSlice(
                    "file:/a", "", start, Math.min(sliceLength, file.length - start), file.length, List.of());
            try (var reader = format.open(new Memory(file), slice)) {
                while (reader.next()) {
                    texts.add(reader.value());
                }
            }
        }
        return texts;
    }

    @Test
    void damagedUtf16IsRefusedWithItsLine() {
        byte[] file = Arrays.copyOf("a\nb".getBytes(StandardCharsets.UTF_16), 7);
        IOException refused = assertThrows(IOException.class, () -> read(file, 0, file.length));
        assertTrue(refused.getMessage().contains("line 2 is not valid UTF-16"), refused::getMessage);
    }

    @Property
    void eachSeparatedRecordIsReadOnceForAnySliceLength(
            @ForAll("texts") String text, @ForAll @IntRange(min = 1, max = 20) int sliceLength) throws Exception {
        for (String separator : List.of("a", "\r\n", "aab", "\n\n", "aba")) {
            List<String> expected = new ArrayList<>(List.of(text.split(separator, -1)));
            if (expected.get(expected.size() - 1).isEmpty()) {
                expected.remove(expected.size() - 1);
            }
            assertEquals(expected, readAll(new TextRecords(separator), text, sliceLength));
            assertEquals(expected, readAll(new TextRecords(separator), "\uFEFF" + text, sliceLength));
        }
        assertEquals(List.of(text), readAll(new TextFiles(), text, sliceLength));
    }

    @Test
    void aSeparatedRecordMayExceedTheBufferButNotTheLimit() throws Exception {
        List<String> records = List.of("a".repeat(65_535), "é".repeat(100_000), "b");
        String text = String.join("<>", records);
        assertEquals(records, readAll(new TextRecords("<>"), text, 70_000));
        RecordLimit.Use limit = new RecordLimit(200_000).use();
        try (limit) {
            assertEquals(records, readAll(new TextRecords("<>"), text, 70_000));
            assertTrue(
                    RecordLimit.hasRefused(assertThrows(IOException.class, () -> readAll(new TextFiles(), text, 1))));
        }
    }

    private static List<String> readAll(InputFormat<?, String> format, String text, int sliceLength) throws Exception {
        byte[] file = text.getBytes(StandardCharsets.UTF_8);
        int step = format.splittable() ? sliceLength : file.length + 1;
        List<String> records = new ArrayList<>();
        for (int start = 0; start == 0 || start < file.length; start += step) {
            FileSlice slice =
                    new FileSlice("memory:/", "", start, Math.min(step, file.length - start), file.length, List.of());
            try (RecordReader<?, String> reader = format.open(new Memory(file), slice)) {
                while (reader.next()) {
                    records.add(reader.value());
                }
            }
        }
        return records;
    }

    /** Java's lines end as Hadoop's do: at LF, CR LF or a CR alone. */
    private static List<String> expected(String text) {
        return text.lines().toList();
    }

    private static List<String> read(byte[] file, int start, int length) throws Exception {
        List<String> lines = new ArrayList<>();
        FileSlice slice = new FileSlice("memory:/", "", start, length, file.length, List.of());
        try (RecordReader<Long, String> reader = new TextLines().open(new Memory(file), slice)) {
            while (reader.next()) {
                assertEquals(reader.key(), reader.offset());
                lines.add(reader.value());
            }
        }
        return lines;
    }

    private record Memory(byte[] bytes) implements InputFile {
        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            if (position >= bytes.length) {
                return -1;
            }
            int count = (int) Math.min(Math.min(length, 7), bytes.length - position); // short reads, as files may give
            System.arraycopy(bytes, (int) position, target, offset, count);
            return count;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
