package io.rondo.formats.csv;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.format.LineRuns;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;

/**
 * A window on the text of a slice. It holds whole lines in UTF-8, each of which ends with a line feed, and then a
 * block of zeros. The engine's lines know slices, compressed files and byte order marks.
 */
final class CsvText implements Closeable {
    private static final int MAX_ARRAY = Integer.MAX_VALUE - 16;
    private static final int SPARE_BYTES = "\r\n".length() + CsvScanner.BLOCK;

    private final LineRuns lines;
    private byte[] bytes = {};
    private int end;

    /** The position of the window's first byte, as in keys. */
    private long position;

    CsvText(InputFile file, FileSlice slice) throws IOException {
        lines = new LineRuns(file, slice);
        position = slice.start();
    }

    /** Drops the bytes before an index. */
    void dropBefore(int index) {
        System.arraycopy(bytes, index, bytes, 0, end - index);
        position += index;
        end -= index;
    }

    /** Appends lines. Returns false if the slice has no more. */
    boolean extend() throws IOException {
        if (!lines.next()) {
            return false;
        }
        ByteView run = lines.value();
        position = lines.key() - end;
        int needed = Math.addExact(end + SPARE_BYTES, run.length);
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, (int) Math.min(MAX_ARRAY, needed * 9L / 8)));
        }
        System.arraycopy(run.bytes, run.offset, bytes, end, run.length);
        end += run.length;
        if (bytes[end - 1] != '\n') {
            bytes[end++] = '\r'; // so that a CR at the end of the file stays data
            bytes[end++] = '\n';
        }
        Arrays.fill(bytes, end, end + CsvScanner.BLOCK, (byte) 0);
        return true;
    }

    byte[] bytes() {
        return bytes;
    }

    int end() {
        return end;
    }

    /** The position of a byte in the decompressed file. */
    long position(int index) {
        return position + index;
    }

    /** The position of a byte for messages and progress. */
    long offset(int index) {
        return lines.decompresses() ? lines.offset() : position(index);
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
