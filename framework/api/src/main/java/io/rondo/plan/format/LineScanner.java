package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds the lines of a slice. A line ends with LF, CR LF or the end of the file, and belongs to the slice in which it
 * starts. So a slice that starts within a line begins with the next one, and reads beyond its end to complete its last
 * line. A CR without LF is data.
 */
final class LineScanner {

    private static final int BUFFER = 1 << 20;

    private final InputFile file;
    /** The file if it is compressed, since it finds the end of the slice only while reading; otherwise null. */
    private final DecompressedSlice compressed;

    private long sliceEnd;
    private byte[] buffer;
    /** The position of buffer[0] in the file. */
    private long bufferAt;

    private int filled;
    private int next;
    private boolean atEnd;

    /** Whether all bytes that were read so far are ASCII. One check of the buffer is faster than one for each line. */
    private boolean ascii = true;

    private int lineStart;
    private int lineEnd;
    /** The length of the line's first field; negative if not computed yet. */
    private int firstField;

    LineScanner(InputFile file, FileSlice slice) throws IOException {
        this(file, slice, (int) Math.min(BUFFER, slice.length() + 4096));
    }

    LineScanner(DecompressedSlice compressed) throws IOException {
        this(compressed, compressed, compressed.firstLine(), Long.MAX_VALUE, BUFFER);
    }

    /** @param bufferBytes the initial size of the buffer, which grows for longer lines */
    LineScanner(InputFile file, FileSlice slice, int bufferBytes) throws IOException {
        this(file, null, slice.start(), slice.start() + slice.length(), bufferBytes);
    }

    private LineScanner(InputFile file, DecompressedSlice compressed, long start, long end, int bufferBytes)
            throws IOException {
        this.file = file;
        this.compressed = compressed;
        this.sliceEnd = end;
        this.buffer = new byte[bufferBytes];
        this.bufferAt = Math.max(0, start - 1);
        if (start > 0) {
            skipStartedLine();
        }
    }

    /**
     * Skips the rest of a line that started before the slice; only an LF if the slice starts with a line. The line is
     * not kept, since it may be larger than the memory, and bytes after the slice are not read.
     */
    private void skipStartedLine() throws IOException {
        while (bufferAt + next < sliceEnd) {
            int feed = ByteScan.indexOf('\n', buffer, next, filled);
            if (feed >= 0) {
                next = feed + 1;
                return;
            }
            bufferAt += filled;
            filled = 0;
            if (!read((int) Math.min(buffer.length, Math.max(1, sliceEnd - bufferAt)))) {
                return;
            }
        }
    }

    /** Finds the compression of a file by its first bytes, before the first line is read. */
    Optional<Decompression> compression(String uri) throws IOException {
        read(buffer.length - filled);
        return Compressions.ofHead(uri, buffer, filled);
    }

    /** Moves to the next line that starts in the slice. */
    boolean next() throws IOException {
        if (bufferAt + next >= sliceEnd) {
            return false;
        }
        lineStart = next;
        firstField = -1;
        int from = next;
        while (true) {
            int feed = ByteScan.indexOf('\n', buffer, from, filled);
            if (feed >= 0) {
                next = feed + 1;
                lineEnd = feed > lineStart && buffer[feed - 1] == '\r' ? feed - 1 : feed;
                skipByteOrderMark();
                return true;
            }
            from = filled;
            if (atEnd) {
                next = filled;
                lineEnd = filled;
                skipByteOrderMark();
                return filled > lineStart;
            }
            from -= fill();
        }
    }

    /**
     * Passes over the lines after the current one, as far as they start in the slice and are whole in the buffer.
     *
     * @return the position in {@link #bytes} after the last line and its line end
     */
    int passBufferedLines() {
        long ownBytes = sliceEnd - bufferAt;
        if (next < ownBytes) {
            int feed = ownBytes < filled ? ByteScan.indexOf('\n', buffer, (int) ownBytes - 1, filled) : -1;
            int end = feed < 0 ? filled : feed + 1;
            while (end > next && buffer[end - 1] != '\n') {
                end--;
            }
            next = end;
        }
        return next;
    }

    /**
     * Skips the byte order mark U+FEFF, which tools on Windows write at the start of a file. It is not part of the
     * text.
     */
    private void skipByteOrderMark() throws IOException {
        if (bufferAt + lineStart != 0 || lineEnd - lineStart < 2) {
            return;
        }
        int first = (buffer[lineStart] & 0xff) << 8 | buffer[lineStart + 1] & 0xff;
        if (first == 0xEFBB && lineEnd - lineStart > 2 && (buffer[lineStart + 2] & 0xff) == 0xBF) {
            lineStart += 3;
        } else if (first == 0xFFFE && lineStart + 3 < filled && buffer[lineStart + 3] == 0
                || first == 0xFEFF && buffer[lineStart + 2] == 0) {
            throw new UnreadableInput(
                    "the file is text in UTF-16, and lines are read in UTF-8 or as bytes: convert it, with"
                            + " iconv -f UTF-16 -t UTF-8 for example");
        }
    }

    /** Reads more bytes. Returns how far the buffered bytes moved to the left. */
    private int fill() throws IOException {
        int moved = lineStart;
        if (moved > 0) {
            System.arraycopy(buffer, moved, buffer, 0, filled - moved);
            bufferAt += moved;
            filled -= moved;
            lineStart = 0;
        }
        if (filled == buffer.length) {
            if (buffer.length >= Integer.MAX_VALUE - 16) {
                throw new IOException("a line of more than 2 GiB begins at byte " + bufferAt);
            }
            buffer = Arrays.copyOf(buffer, (int) Math.min(Integer.MAX_VALUE - 16L, 2L * buffer.length));
        }
        read(buffer.length - filled);
        return moved;
    }

    /**
     * Appends so many bytes to the buffer, or all that are left. Returns false if there were none. Batches of lines end
     * where the buffer does, and must not depend on how many bytes a file gives at once.
     */
    private boolean read(int count) throws IOException {
        int before = filled;
        while (!atEnd && filled < before + count) {
            int read = file.read(bufferAt + filled, buffer, filled, before + count - filled);
            atEnd = read < 0;
            filled += Math.max(0, read);
        }
        if (compressed != null) {
            sliceEnd = compressed.end();
        }
        ascii = ascii && ByteScan.isAscii(buffer, before, filled);
        return filled > before;
    }

    /** Decodes a part of {@link #bytes}. */
    String text(int start, int length) {
        return ascii ? Utf8.decodeAscii(buffer, start, length) : Utf8.decode(buffer, start, length);
    }

    byte[] bytes() {
        return buffer;
    }

    int start() {
        return lineStart;
    }

    int length() {
        return lineEnd - lineStart;
    }

    /** The length of the line up to its first tab, or of the whole line without a tab. */
    int firstField() {
        if (firstField < 0) {
            int tab = ByteScan.indexOf('\t', buffer, lineStart, lineEnd);
            firstField = (tab < 0 ? lineEnd : tab) - lineStart;
        }
        return firstField;
    }

    /** The position after the first tab, or the line's end without a tab. */
    int restStart() {
        return Math.min(lineStart + firstField() + 1, lineEnd);
    }

    int restLength() {
        return lineEnd - restStart();
    }

    long offset() {
        return bufferAt + lineStart;
    }

    void close() throws IOException {
        file.close();
    }
}
