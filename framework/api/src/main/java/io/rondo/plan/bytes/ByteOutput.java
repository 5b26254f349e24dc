package io.rondo.plan.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A cursor over a byte array, to which codecs write. A subclass may use a page of the engine, so that keys are encoded
 * in place; see {@link #overflow}. Fields are public for speed: after {@link #ensure} a codec may write {@code
 * bytes[position++]}.
 */
public class ByteOutput {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** Up to 16 bytes are copied with two 8-byte writes if the buffer has room; surplus bytes are overwritten later. */
    private static final int SHORT = 16;

    private static final int LARGE = 1 << 19;

    /** A larger array is not kept for later records. */
    static final int MAX_KEPT = 4 << 20;

    public byte[] bytes;
    public int position;
    public int limit;

    public ByteOutput(int capacity) {
        this(new byte[capacity], 0, capacity);
    }

    public ByteOutput(byte[] bytes, int position, int limit) {
        this.bytes = bytes;
        this.position = position;
        this.limit = limit;
    }

    /** Ensures room for {@code count} more bytes. {@code bytes}, {@code position} and {@code limit} may change. */
    public final void ensure(int count) {
        if (limit - position < count) {
            overflow(count);
        }
    }

    /** Called if there is not enough room. By default the array grows. */
    protected void overflow(int count) {
        long needed = (long) position + count;
        // A few bytes often follow a large value, and must not double its array.
        long roomy = count < LARGE ? 2L * bytes.length : needed + Math.max(LARGE, position / 2);
        long wanted = Math.max(needed, Math.min(roomy, Integer.MAX_VALUE - 16L));
        if (wanted > Integer.MAX_VALUE - 16L) {
            throw new IllegalStateException("a record of more than 2 GiB");
        }
        bytes = java.util.Arrays.copyOf(bytes, (int) wanted);
        limit = bytes.length;
    }

    /** Removes all bytes, and lets go of an array that a large record has left. */
    public final void discard() {
        position = 0;
        if (bytes.length > MAX_KEPT) {
            bytes = new byte[SHORT];
            limit = bytes.length;
        }
    }

    public final void writeByte(int value) {
        ensure(1);
        bytes[position++] = (byte) value;
    }

    public final void write(byte[] source, int offset, int length) {
        ensure(length);
        if (length <= SHORT && offset + SHORT <= source.length && position + SHORT <= limit) {
            long first = (long) LONGS.get(source, offset);
            // read before the first write, since source and target may overlap
            long second = (long) LONGS.get(source, offset + 8);
            LONGS.set(bytes, position, first);
            LONGS.set(bytes, position + 8, second);
        } else {
            System.arraycopy(source, offset, bytes, position, length);
        }
        position += length;
    }

    /** Writes a number that is not negative in one to five bytes, seven bits in each. */
    public final void writeLength(int length) {
        int rest = length;
        for (; rest > 0x7F; rest >>>= 7) {
            writeByte(rest | 0x80);
        }
        writeByte(rest);
    }
}
