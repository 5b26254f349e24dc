package io.rondo.plan.format;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.OutputFile;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Buffers output. Formats common types as text without creating strings. */
final class BufferedBytes extends ByteOutput {
    /** Stays in a core's own cache until it is checksummed and copied. */
    private static final int BUFFER = 256 << 10;

    private static final byte[] MIN_LONG = "-9223372036854775808".getBytes(java.nio.charset.StandardCharsets.US_ASCII);

    private final OutputFile file;
    private final byte[] digits = new byte[20];

    /** Where the rest of the present line begins; -1 outside of one. */
    private int line = -1;

    /** Whether a part of the present line that has left the buffer had a line end. */
    private boolean broken;

    BufferedBytes(OutputFile file) {
        super(BUFFER);
        this.file = file;
    }

    /**
     * Carries the file's IOException through code that declares no checked exceptions; see {@link
     * BufferedRecordWriter}.
     */
    static final class WriteFailed extends UncheckedIOException {
        private static final long serialVersionUID = 1L;

        private WriteFailed(IOException cause) {
            super(cause);
        }
    }

    /** Makes room by writing the buffer to the file. The buffer grows only for a record that is larger. */
    @Override
    protected void overflow(int count) {
        if (line >= 0) {
            broken |= ByteScan.indexOfLineEnd(bytes, line, position) >= 0;
            line = 0;
        }
        try {
            flush();
        } catch (IOException e) {
            throw new WriteFailed(e);
        }
        if (count > limit) {
            super.overflow(count);
        }
    }

    void beginLine() {
        line = position;
        broken = false;
    }

    /** Returns whether this is the line's only end. The search runs on to that end, and so needs no loop over single bytes. */
    boolean endLine() {
        writeByte('\n');
        int end = ByteScan.indexOfLineEnd(bytes, line, bytes.length);
        line = -1;
        return end == position - 1 && !broken;
    }

    void text(Object value) {
        if (value instanceof String string) {
            Utf8.encode(string, this);
        } else if (value instanceof Long
                || value instanceof Integer
                || value instanceof Short
                || value instanceof Byte) {
            number(((Number) value).longValue());
        } else if (value instanceof ByteView view) {
            write(view.bytes, view.offset, view.length);
        } else if (value instanceof byte[] bytes) {
            write(bytes, 0, bytes.length);
        } else {
            TextForm.require(value);
            Utf8.encode(String.valueOf(value), this);
        }
    }

    private void number(long value) {
        if (value == Long.MIN_VALUE) {
            write(MIN_LONG, 0, MIN_LONG.length);
            return;
        }
        long rest = Math.abs(value);
        int at = digits.length;
        do {
            digits[--at] = (byte) ('0' + rest % 10);
            rest /= 10;
        } while (rest > 0);
        if (value < 0) {
            digits[--at] = '-';
        }
        write(digits, at, digits.length - at);
    }

    private void flush() throws IOException {
        file.write(bytes, 0, position);
        position = 0;
    }

    void close() throws IOException {
        try (file) {
            flush();
        }
    }
}
