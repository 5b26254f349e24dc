package io.rondo.plan.bytes;

/** A cursor over bytes, from which codecs read. It can be reused for other bytes. */
public final class ByteInput {
    private static final byte[] NOTHING = {};

    public byte[] bytes = NOTHING;
    public int position;
    public int limit;

    public ByteInput reset(byte[] array, int offset, int length) {
        this.bytes = array;
        this.position = offset;
        this.limit = offset + length;
        return this;
    }

    public int remaining() {
        return limit - position;
    }

    /** Reads what {@link ByteOutput#writeLength} wrote. */
    public int readLength() {
        int length = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[position++];
            length |= (next & 0x7F) << shift;
            if (next >= 0) {
                return length;
            }
        }
    }

    /** Ends the reading, so that it does not keep the array of a large record alive. */
    public void release() {
        if (bytes.length > ByteOutput.MAX_KEPT) {
            reset(NOTHING, 0, 0);
        }
    }
}
