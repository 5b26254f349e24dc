package io.rondo.formats.csv;

import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * A window on a text. Up to {@link #end} it holds whole lines, each of which ends with a line feed. The start of the
 * next line and a block of zeros follow. What it holds does not depend on how many bytes the stream gives at once.
 */
final class CsvText {
    /** The size of a window for reading rows. */
    static final int WINDOW = 1 << 20;

    /** The size of a window for a look at a few lines. */
    static final int SAMPLE_BYTES = 1 << 16;

    private static final int LINE_END = "\r\n".length();
    private static final int SPARE_BYTES = LINE_END + CsvScanner.BLOCK + Long.BYTES;

    private final PushbackInputStream in;
    private final RecordLimit limit = RecordLimit.current();
    private byte[] bytes = new byte[SPARE_BYTES];
    private int capacity;
    private int filled;
    private int end;
    private boolean exhausted;
    private Supplier<String> longLine = () -> "the line at byte " + position(end);

    /** The position of the window's first byte, as in keys. */
    private long position;

    /** @param position that of the stream's first byte */
    CsvText(InputStream in, long position, int capacity) {
        this.in = new PushbackInputStream(in);
        this.position = position;
        this.capacity = capacity;
    }

    /** Says what a refusal calls the line that begins at the {@link #end}, if that is too long. */
    void nameLongLine(Supplier<String> name) {
        longLine = name;
    }

    /** Reads at least this many bytes at once from now on. */
    void widen(int least) {
        capacity = Math.max(capacity, least);
    }

    /** Drops the bytes before an index. */
    void dropBefore(int index) {
        System.arraycopy(bytes, index, bytes, 0, filled - index + CsvScanner.BLOCK);
        position += index;
        filled -= index;
        end = Math.max(0, end - index);
    }

    /**
     * Drops the rest of a line that began before the text. It is not kept, since it may be larger than the memory.
     * Returns false if it has not ended before a position.
     */
    boolean dropLine(long before) throws IOException {
        while (end == 0) {
            dropBefore(filled);
            if (exhausted || position >= before) {
                return false;
            }
            read();
        }
        dropBefore(nextLine(0));
        return true;
    }

    /** Appends lines. Returns false if there are no more. An unfinished row is scanned again, so it gets as much room. */
    boolean extend() throws IOException {
        int before = end;
        while (end == before && !exhausted) {
            long most = Math.min(Integer.MAX_VALUE - 16L - SPARE_BYTES, Math.max(4 * WINDOW, limit.bytes()) + 2L);
            if (filled >= most) {
                throw tooLong(longLine.get());
            }
            long wanted = Math.max(capacity, 2L * filled);
            capacity = (int) (wanted + LINE_END < most ? wanted : most); // no further copy for the line end alone
            read();
        }
        return end > before;
    }

    private void read() throws IOException {
        if (bytes.length < capacity + SPARE_BYTES) {
            bytes = Arrays.copyOf(bytes, capacity + SPARE_BYTES);
        }
        int before = filled;
        filled += in.readNBytes(bytes, filled, capacity - filled);
        exhausted = filled < capacity;
        if (exhausted && filled > 0 && bytes[filled - 1] != '\n') {
            bytes[filled++] = '\r'; // so that a CR at the end of the file stays data
            bytes[filled++] = '\n';
        }
        Arrays.fill(bytes, filled, filled + CsvScanner.BLOCK, (byte) 0);
        int last = filled;
        while (last > before && bytes[last - 1] != '\n') {
            last--;
        }
        end = last > before ? last : end;
    }

    /** Whether a line begins at an index, which may be the {@link #end}: then it is read. */
    boolean hasLine(int index) throws IOException {
        return index < end || extend();
    }

    /** The index after the line feed that follows an index. */
    int nextLine(int index) {
        return ByteScan.indexOf('\n', bytes, index, end) + 1;
    }

    /** The most bytes that a row may have. */
    int limit() {
        return limit.bytes();
    }

    BadValue tooLong(String what) {
        return new BadValue(limit.exceededBy(what));
    }

    /** Whether the text has no lines after the window. */
    boolean exhausted() {
        return exhausted;
    }

    /** Whether the byte after the window belongs to a line with text. */
    boolean goesOn() throws IOException {
        int next = exhausted ? -1 : in.read();
        if (next >= 0) {
            in.unread(next);
        }
        return next >= 0 && next != '\r' && next != '\n';
    }

    /** Reading may replace the array. */
    byte[] bytes() {
        return bytes;
    }

    int end() {
        return end;
    }

    /** The index after the start of the line that follows the {@link #end}. */
    int filled() {
        return filled;
    }

    long position(int index) {
        return position + index;
    }
}
