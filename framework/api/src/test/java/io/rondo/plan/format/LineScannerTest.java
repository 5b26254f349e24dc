package io.rondo.plan.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Each line of a file belongs to exactly one slice, for any slices. */
class LineScannerTest {
    /** A line and its position. Bytes are shown as Latin-1, which preserves them. */
    private record Line(long offset, String bytes) {}

    @Property(tries = 1_500)
    void eachLineIsReadOnceForAnySlices(
            @ForAll long seed,
            @ForAll @IntRange(max = 400) int length,
            @ForAll @IntRange(max = 12) int cuts,
            @ForAll @IntRange(min = 1, max = 40) int buffer,
            @ForAll LineEnds ends)
            throws IOException {
        Random random = new Random(seed);
        byte[] file = file(random, length);
        int[] bounds = new int[cuts + 2];
        for (int i = 1; i <= cuts; i++) {
            bounds[i] = random.nextInt(length + 1); // equal bounds make an empty slice
        }
        bounds[cuts + 1] = length;
        Arrays.sort(bounds);
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i <= cuts; i++) {
            lines.addAll(read(file, bounds[i], bounds[i + 1] - bounds[i], buffer, ends));
        }
        assertEquals(expected(file, ends), lines);
    }

    /** Random text with few or many line feeds, with and without CR, zeros, and bytes that are not UTF-8. */
    private static byte[] file(Random random, int length) {
        String letters = List.of(
                        "a\n", "\r\n", "ab\r\n\0\u00ff\u0080", "abcdefghijklmno\n", "abc\t\13\f\16\17\u008a\u008d\r")
                .get(random.nextInt(5));
        byte[] file = new byte[length];
        for (int i = 0; i < length; i++) {
            file[i] = (byte) letters.charAt(random.nextInt(letters.length()));
        }
        return file;
    }

    /** A simple implementation. */
    private static List<Line> expected(byte[] file, LineEnds ends) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        List<Line> lines = new ArrayList<>();
        int from = 0;
        for (Matcher end = Pattern.compile(ends == LineEnds.ANY ? "\r\n|\r|\n" : "\r?\n")
                        .matcher(text);
                end.find(); ) {
            lines.add(new Line(from, text.substring(from, end.start())));
            from = end.end();
        }
        if (from < text.length()) {
            lines.add(new Line(from, text.substring(from)));
        }
        return lines;
    }

    private static List<Line> read(byte[] file, int start, int length, int buffer) throws IOException {
        return read(file, start, length, buffer, LineEnds.ANY);
    }

    private static List<Line> read(byte[] file, int start, int length, int buffer, LineEnds ends) throws IOException {
        LineScanner scanner = new LineScanner(new Memory(file), slice(start, length, file.length), ends, buffer);
        List<Line> lines = new ArrayList<>();
        while (scanner.next()) {
            lines.add(new Line(
                    scanner.offset(),
                    new String(scanner.bytes(), scanner.start(), scanner.length(), StandardCharsets.ISO_8859_1)));
        }
        assertFalse(scanner.next(), "the end stays the end");
        return lines;
    }

    private static FileSlice slice(long start, long length, long fileLength) {
        return new FileSlice("memory:/", "", start, length, fileLength, List.of());
    }

    @Test
    void anEmptySliceHasNoLine() throws IOException {
        byte[] file = "a\nb\n".getBytes(StandardCharsets.US_ASCII);
        for (int start = 0; start <= file.length; start++) {
            assertEquals(List.of(), read(file, start, 0, 16));
        }
    }

    @Test
    void anEmptyFileHasNoLine() throws IOException {
        assertEquals(List.of(), read(new byte[0], 0, 0, 16));
    }

    @Test
    void aLineLongerThanTheBufferIsReadWhole() throws IOException {
        byte[] file = new byte[100_000];
        Arrays.fill(file, (byte) 'x');
        file[99_998] = '\r';
        file[99_999] = '\n';
        assertEquals(List.of(new Line(0, "x".repeat(99_998))), read(file, 0, 10, 16));
    }

    @Property(tries = 200)
    void aLineIsRefusedOnlyAboveTheLimit(
            @ForAll @IntRange(max = 2) int end, @ForAll @IntRange(min = 1, max = 300) int buffer, @ForAll LineEnds ends)
            throws IOException {
        String ending = List.of("", "\n", "\r\n").get(end);
        RecordLimit.Use limit = new RecordLimit(100).use();
        try (limit) {
            byte[] longest = ("ab\n" + "x".repeat(100) + ending).getBytes(StandardCharsets.US_ASCII);
            assertEquals(expected(longest, ends), read(longest, 0, 4, buffer, ends));

            for (int length : List.of(101, 102, 10_000)) {
                byte[] file = ("ab\n" + "x".repeat(length) + ending).getBytes(StandardCharsets.US_ASCII);
                IOException refused = assertThrows(IOException.class, () -> read(file, 0, 4, buffer, ends));
                assertTrue(RecordLimit.hasRefused(refused));
                assertTrue(
                        refused.getMessage()
                                .startsWith("The file memory:/ cannot be read: the line at byte 3 is longer than 100"
                                        + " bytes, the limit of rondo.max-record-size."),
                        refused::getMessage);
            }
        }
    }

    @Test
    void theLimitFollowsTheHeap() {
        assertEquals(64 << 20, RecordLimit.ofHeap(240 << 20).bytes());
        assertEquals(64 << 20, RecordLimit.ofHeap(256 << 20).bytes());
        assertEquals(512 << 20, RecordLimit.ofHeap(2L << 30).bytes());
        assertEquals(RecordLimit.MAX_BYTES, RecordLimit.ofHeap(Long.MAX_VALUE).bytes());
    }

    @Test
    void aLineThatStartedBeforeTheSliceIsSkippedWithoutBeingKept() throws IOException {
        byte[] file = new byte[100_000];
        Arrays.fill(file, (byte) 'x');
        file[90_000] = '\n';
        LineScanner scanner = new LineScanner(new Memory(file), slice(10, 95_000, file.length), LineEnds.ANY, 64);
        assertEquals(64, scanner.bytes().length);
        assertTrue(scanner.next());
        assertEquals(90_001, scanner.offset());
        assertEquals(9_999, scanner.length());
    }

    @Test
    void aSliceWithinALineIsNotReadBeyondItsEnd() throws IOException {
        Memory file = new Memory(new byte[100_000]);
        LineScanner scanner = new LineScanner(file, slice(1_000, 500, 100_000), LineEnds.ANY, 64);
        assertFalse(scanner.next());
        assertTrue(file.furthest < 1_600, () -> "read up to " + file.furthest);
    }

    private static final class Memory implements InputFile {
        private final byte[] bytes;
        private long furthest;

        Memory(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            if (position >= bytes.length) {
                return -1;
            }
            int count = (int) Math.min(Math.min(length, 1 + position % 7), bytes.length - position); // short reads
            System.arraycopy(bytes, (int) position, target, offset, count);
            furthest = Math.max(furthest, position + count);
            return count;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
