package io.rondo.api.codec;

import java.util.Arrays;

/** Bytes that an {@link Encoder} appends to. Not thread-safe. */
public class ByteOutput {
    /** The written bytes, up to {@link #position}. */
    public byte[] bytes;

    public int position;

    /** The end of the room in {@link #bytes}. */
    public int limit;

    /** @param capacity the initial size of the buffer, which grows as needed */
    public ByteOutput(int capacity) {
        this(new byte[capacity], 0, capacity);
    }

    /** Writes into this array until its room is used up, and then into a larger copy. */
    public ByteOutput(byte[] bytes, int position, int limit) {
        this.bytes = bytes;
        this.position = position;
        this.limit = limit;
    }

    /** Appends these bytes. */
    public void write(byte[] source, int offset, int length) {
        ensure(length);
        System.arraycopy(source, offset, bytes, position, length);
        position += length;
    }

    /** Appends the lowest eight bits. */
    public void writeByte(int value) {
        ensure(1);
        bytes[position++] = (byte) value;
    }

    /** Makes room for {@code count} more bytes. All three fields may change. */
    public void ensure(int count) {
        if (Math.min(limit, bytes.length) - position < count) {
            overflow(count);
        }
    }

    /** Called if there is no room for {@code count} more bytes. By default the array grows. */
    protected void overflow(int count) {
        bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(position, count), 2 * bytes.length));
        limit = bytes.length;
    }
}
