package io.rondo.engine.executed.segment;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A stream over one array of bytes after the other. */
public abstract class RefilledStream extends InputStream {
    private byte[] bytes = {};
    private int at;
    private int end;

    /**
     * Calls {@link #refilled} with at least one more byte, or returns false at the end. May be called again after the
     * end.
     */
    protected abstract boolean refill() throws IOException;

    /** Sets the bytes to read next. The array must not change until the next {@link #refill}. */
    protected final void refilled(byte[] source, int from, int to) {
        bytes = source;
        at = from;
        end = to;
    }

    @Override
    public final int read() throws IOException {
        return at == end && !refill() ? -1 : bytes[at++] & 0xFF;
    }

    @Override
    public final int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (at == end && !refill()) {
            return -1;
        }
        int count = Math.min(length, end - at);
        System.arraycopy(bytes, at, target, offset, count);
        at += count;
        return count;
    }

    @Override
    public final int available() {
        return end - at;
    }

    @Override
    public final long transferTo(OutputStream out) throws IOException {
        long count = 0;
        for (; at < end || refill(); at = end) {
            out.write(bytes, at, end - at);
            count += end - at;
        }
        return count;
    }
}
