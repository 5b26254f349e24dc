package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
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
 * Reads the texts between the separators of a file. A text belongs to the slice in which the separator before it starts,
 * and the first text to the first slice. Without a separator, the whole file is one text.
 */
abstract class SeparatedReader<K> implements RecordReader<K, String> {
    private static final int BUFFER = 1 << 16;
    private static final byte[] UTF_8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private InputFile file;
    /** The file if it is compressed; otherwise null. */
    private final DecompressedSlice compressed;

    private final FileSlice slice;
    private final byte[] separator;
    private final RecordLimit limit = RecordLimit.current();
    private byte[] buffer = new byte[BUFFER];
    /** The position of buffer[0] in the file. */
    private long bufferAt;

    private int filled;
    /** Where the next text starts in the buffer. */
    private int start;
    /** Whether that text belongs to an earlier slice. */
    private boolean skipping;

    /** Whether the first slice reads the whole file, through a decoder. */
    private boolean recoded;

    private boolean done;
    private long position;
    private String text;

    SeparatedReader(InputFile file, FileSlice slice, Optional<Charset> named, byte[] separator) throws IOException {
        // A file is cut into slices only after its first bytes were looked at.
        Optional<Decompression> compression =
                slice.length() >= slice.fileLength() ? Compressions.of(file, slice) : Compressions.declared(slice);
        this.compressed = compression.isPresent() ? new DecompressedSlice(compression.get(), file, slice) : null;
        this.file = compressed == null ? file : compressed;
        this.slice = slice;
        this.separator = separator;
        this.skipping = slice.start() > 0;
        this.bufferAt = compressed == null ? slice.start() : Math.max(0, compressed.firstLine() - 1);
        try {
            findCharset(named);
        } catch (IOException e) {
            try (compressed) {
                throw e;
            }
        }
    }

    private void findCharset(Optional<Charset> named) throws IOException {
        for (boolean more = !skipping; more && filled < TextCharset.MARK_BYTES; ) {
            more = fill();
        }
        byte[] head = Arrays.copyOf(buffer, filled);
        Optional<Charset> charset = SliceCharset.recoded(file, slice, named, head);
        if (charset.isPresent()) {
            file = RecodedText.of(slice.uri(), head, file, charset.get());
            recoded = true;
            filled = 0;
            done = skipping;
            skipping = false;
        }
    }

    @Override
    public final boolean next() throws IOException {
        if (skipping) {
            pass(findEnd());
            skipping = false;
        }
        if (done) {
            return false;
        }
        int end = findEnd();
        position = bufferAt + start;
        requireWithinLimit(end - start);
        if (position == 0) {
            checkHead(end);
        }
        text = Utf8.decode(buffer, start, end - start);
        pass(end);
        return end < filled || !text.isEmpty() || separator.length == 0;
    }

    private void pass(int end) {
        done = end == filled || !isInSlice(end);
        start = end + separator.length;
    }

    private boolean isInSlice(int index) {
        return recoded
                || bufferAt + index < (compressed == null ? slice.start() + slice.length() : compressed.end() - 1);
    }

    /** Returns the index of the next separator, or {@link #filled} if there is none. */
    private int findEnd() throws IOException {
        int searched = 0;
        do {
            int from = start + searched;
            int to = Math.max(from, filled - Math.max(0, separator.length - 1));
            for (int i = from; separator.length > 0 && i < to; i++) {
                if (buffer[i] == separator[0] && matches(separator, i, filled)) {
                    return i;
                }
            }
            if (skipping) { // the text is not kept, since it may be larger than the memory
                start = to;
            }
            searched = to - start;
            requireWithinLimit(searched);
        } while ((!skipping || isInSlice(start)) && fill());
        return filled;
    }

    private boolean matches(byte[] bytes, int from, int end) {
        return end - from >= bytes.length && Arrays.equals(buffer, from, from + bytes.length, bytes, 0, bytes.length);
    }

    /** Drops the bytes before the text, and reads more. Returns false at the end of the file. */
    private boolean fill() throws IOException {
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, filled - start);
            bufferAt += start;
            filled -= start;
            start = 0;
        } else if (filled == buffer.length) {
            long largest = Math.min(Integer.MAX_VALUE, limit.bytes() + 1L + separator.length);
            try {
                buffer = Arrays.copyOf(buffer, (int) (2L * filled < limit.bytes() ? 2L * filled : largest));
            } catch (OutOfMemoryError e) {
                UnreadableInput refused = refusal(place() + " is longer than " + (filled >> 20)
                        + " MiB, and the heap has no room for more of it");
                refused.initCause(e);
                throw refused;
            }
        }
        int read = file.read(bufferAt + filled, buffer, filled, buffer.length - filled);
        filled += Math.max(0, read);
        return read >= 0;
    }

    /** Skips a byte order mark, and refuses what is still compressed. */
    private void checkHead(int end) throws UnreadableInput {
        if (matches(UTF_8_MARK, 0, end)) {
            start = UTF_8_MARK.length;
        } else if (compressed != null
                && slice.compression().isEmpty()
                && Compressions.ofHead(slice.uri(), buffer, filled).isPresent()) {
            throw refusal("it is compressed twice. Decompress it once first");
        }
    }

    private void requireWithinLimit(int length) throws UnreadableInput {
        if (length > limit.bytes()) {
            throw limit.exceededBy(place()).in(slice.uri());
        }
    }

    private String place() {
        return separator.length == 0
                ? "its text"
                : "the record near byte " + (compressed == null ? bufferAt + start : offset());
    }

    private UnreadableInput refusal(String problem) {
        return TextCharset.refusal(slice.uri(), problem);
    }

    /** Where the text starts; in a compressed file, as {@link DecompressedSlice} counts. */
    final long position() {
        return position;
    }

    @Override
    public final String value() {
        return text;
    }

    @Override
    public final long offset() {
        return compressed == null
                ? (recoded ? Math.min(position, slice.length()) : position)
                : compressed.compressedPosition();
    }

    @Override
    public final void close() throws IOException {
        file.close();
    }
}
