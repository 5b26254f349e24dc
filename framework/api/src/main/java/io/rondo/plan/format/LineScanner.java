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
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds the lines of a slice. A line belongs to the slice in which it starts. So a slice that starts within a line
 * begins with the next one, and reads beyond its end to complete its last line. A line above the {@link RecordLimit} is
 * refused.
 */
final class LineScanner {

    private static final int BUFFER = 1 << 20;

    /** The bytes of a CR LF, or of a CR and what shows that it is alone. */
    private static final int MAX_LINE_END = 2;

    private InputFile file;
    private final FileSlice slice;
    private final boolean endsAtCr;
    private final RecordLimit limit = RecordLimit.current();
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

    /** The length of the byte order mark that was skipped; 0 without one. */
    private int markBytes;

    private int lineStart;
    private int lineEnd;
    /** The length of the line's first field; negative if not computed yet. */
    private int firstField;

    LineScanner(InputFile file, FileSlice slice, LineEnds ends) throws IOException {
        this(file, slice, ends, (int) Math.min(BUFFER, slice.length() + 4096));
    }

    LineScanner(DecompressedSlice compressed, FileSlice slice, LineEnds ends) throws IOException {
        this(compressed, compressed, slice, ends, BUFFER);
    }

    /** @param bufferBytes the initial size of the buffer, which grows for longer lines */
    LineScanner(InputFile file, FileSlice slice, LineEnds ends, int bufferBytes) throws IOException {
        this(file, null, slice, ends, bufferBytes);
    }

    private LineScanner(InputFile file, DecompressedSlice compressed, FileSlice slice, LineEnds ends, int bufferBytes)
            throws IOException {
        long start = compressed == null ? slice.start() : compressed.firstLine();
        this.file = file;
        this.compressed = compressed;
        this.slice = slice;
        this.endsAtCr = ends == LineEnds.ANY;
        this.sliceEnd = compressed == null ? start + slice.length() : Long.MAX_VALUE;
        this.buffer = new byte[Math.min(bufferBytes, limit.bytes() + MAX_LINE_END)];
        this.bufferAt = Math.max(0, start - 1);
        if (start > 0) {
            skipStartedLine();
        }
    }

    /**
     * Skips the rest of a line that started before the slice; only its end if the slice starts with a line. The line
     * is not kept, since it may be larger than the memory, and bytes after the slice are not read.
     */
    private void skipStartedLine() throws IOException {
        while (bufferAt + next < sliceEnd) {
            int end = findEnd(next);
            if (end >= 0) {
                next = end + 1;
                if (buffer[end] == '\r' && (next < filled || readInstead()) && buffer[next] == '\n') {
                    next++;
                }
                return;
            } else if (!readInstead()) {
                return;
            }
        }
    }

    /** Replaces the buffered bytes by the next ones of the slice. Returns false at the end of the file. */
    private boolean readInstead() throws IOException {
        bufferAt += filled;
        filled = 0;
        next = 0;
        return read((int) Math.min(buffer.length, Math.max(1, sliceEnd - bufferAt)));
    }

    private int findEnd(int from) {
        return endsAtCr ? ByteScan.indexOfLineEnd(buffer, from, filled) : ByteScan.indexOf('\n', buffer, from, filled);
    }

    /** Finds the compression of a file by its first bytes, before the first line is read. */
    Optional<Decompression> compression(String uri) throws IOException {
        read(buffer.length - filled);
        return Compressions.ofHead(uri, buffer, filled);
    }

    /** Finds the file's character set, before the first line is read. Returns whether that is another than UTF-8. */
    boolean recodes(Optional<Charset> named) throws IOException {
        if (slice.start() == 0 && filled == 0) {
            read(buffer.length);
        }
        byte[] mark = Arrays.copyOf(buffer, Math.min(filled, TextCharset.MARK_BYTES));
        Optional<Charset> charset = SliceCharset.recoded(file, slice, named, mark);
        if (charset.isPresent()) {
            file = RecodedText.of(slice.uri(), Arrays.copyOf(buffer, filled), file, charset.get());
            sliceEnd = slice.start() == 0 ? Long.MAX_VALUE : 0;
            filled = 0;
            atEnd = false;
        }
        return charset.isPresent();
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
            int end = findEnd(from);
            if (end >= 0 && buffer[end] == '\n') {
                endLine(end > lineStart && buffer[end - 1] == '\r' ? end - 1 : end, end + 1);
                return true;
            } else if (end >= 0 && (end + 1 < filled || atEnd)) {
                endLine(end, end + 1 < filled && buffer[end + 1] == '\n' ? end + 2 : end + 1);
                return true;
            } else if (atEnd) {
                endLine(filled, filled);
                return filled > lineStart;
            }
            from = end < 0 ? filled : end; // an LF may follow a CR that ends the buffer
            from -= fill();
        }
    }

    private void endLine(int end, int nextStart) throws IOException {
        if (end - lineStart > limit.bytes()) {
            throw limit.exceededBy(place()).in(slice.uri());
        }
        lineEnd = end;
        next = nextStart;
        skipByteOrderMark();
    }

    /**
     * Passes over the lines after the current one, as far as they start in the slice and are whole in the buffer.
     * Only for {@link LineEnds#WITH_LF}.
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
    private void skipByteOrderMark() {
        if (bufferAt + lineStart != 0 || lineEnd - lineStart < 2) {
            return;
        }
        int first = (buffer[lineStart] & 0xff) << 8 | buffer[lineStart + 1] & 0xff;
        if (first == 0xEFBB && lineEnd - lineStart > 2 && (buffer[lineStart + 2] & 0xff) == 0xBF) {
            markBytes = 3;
            lineStart += markBytes;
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
            grow();
        }
        read(buffer.length - filled);
        return moved;
    }

    private void grow() throws UnreadableInput {
        int largest = limit.bytes() + MAX_LINE_END;
        if (buffer.length == largest) {
            throw limit.exceededBy(place()).in(slice.uri());
        }
        try {
            buffer = Arrays.copyOf(buffer, 2L * buffer.length < limit.bytes() ? 2 * buffer.length : largest);
        } catch (OutOfMemoryError e) { // the setting is too high for the heap, or other tasks have long lines too
            UnreadableInput refused = TextCharset.refusal(
                    slice.uri(),
                    place() + " is longer than " + (buffer.length >> 20)
                            + " MiB, and the heap has no room for more of it");
            refused.initCause(e);
            throw refused;
        }
    }

    private String place() {
        if (compressed == null) {
            return "the line at byte " + offset();
        }
        return slice.start() == 0
                ? "the line at byte " + offset() + " of the decompressed text"
                : "a line near byte " + compressed.compressedPosition();
    }

    /**
     * Appends this many bytes to the buffer, or all that are left. Returns false if there were none. Batches of lines end
     * where the buffer does, and must not depend on how many bytes a file gives at once.
     */
    private boolean read(int count) throws IOException {
        int before = filled;
        while (!atEnd && filled < before + count) {
            int read = file.read(bufferAt + filled, buffer, filled, before + count - filled);
            atEnd = read < 0;
            filled += Math.max(0, read);
        }
        if (file == compressed) {
            sliceEnd = compressed.end();
        }
        ascii = ascii && ByteScan.isAscii(buffer, before, filled);
        return filled > before;
    }

    /** Decodes a part of {@link #bytes}. */
    String text(int start, int length) {
        return ascii ? Utf8.decodeAscii(buffer, start, length) : Utf8.decode(buffer, start, length);
    }

    boolean isAscii() {
        return ascii;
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

    /** Where the line begins in the file. The first one begins at 0, also if it has a byte order mark. */
    long offset() {
        return textOffset() == markBytes ? 0 : textOffset();
    }

    /** The position in the file of the byte at {@link #start}. */
    long textOffset() {
        return bufferAt + lineStart;
    }

    void close() throws IOException {
        file.close();
    }
}
