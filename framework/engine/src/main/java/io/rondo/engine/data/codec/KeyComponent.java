package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;

/**
 * Encodes one component of a key so that others can follow, and the order is kept. For one thread.
 *
 * <p>A primitive component is written as it is. Any other component of fixed length has 0x01 before it, or is 0x00 for
 * null. All other components are escaped and terminated: 0x00 becomes 0x00 0xFF, 0x00 0x01 is the end, and null is
 * 0x00 0x00. So no encoding is a prefix of another. All bytes of a {@link io.rondo.api.codec.Descending} component are
 * inverted.
 */
final class KeyComponent implements WrappingCodec<Object> {
    private static final byte ESCAPED = (byte) 0xFF;
    private static final byte END = 0x01;
    private static final byte NULL = 0x00;
    private static final byte PRESENT = 0x01;

    private final Codec<Object> codec;
    private final String what;
    private final boolean isText;

    /** What all bytes are inverted by: 0, or all bits. */
    private final byte flip;

    /** The length of its encodings, or -1. */
    private final int fixed;

    /** The number of bytes before it that tell whether it is null: 0 or 1. */
    private final int mark;

    private final ByteInput nested = new ByteInput();

    KeyComponent(Properties.Property property, Codec<Object> codec, DataType record) {
        this(codec, "component " + property.name() + " of " + record, property.descending(), property.primitive());
    }

    /** @param what names it in the message about one that is too large */
    KeyComponent(Codec<Object> codec, String what, boolean descending, boolean primitive) {
        this.codec = codec;
        this.what = what;
        this.isText = (Object) codec == BytesCodec.STRING;
        this.flip = (byte) (descending ? -1 : 0);
        this.fixed = codec.fixedLength();
        this.mark = primitive || fixed < 0 ? 0 : 1;
    }

    @Override
    public void write(Object component, ByteOutput out) {
        int start = open(component == null, out);
        if (component != null) {
            codec.write(component, out);
        }
        close(start, component == null, out);
    }

    @Override
    public Codec<Object> codec() {
        return codec;
    }

    /** Writes what precedes the content, and returns where the component starts. */
    int open(boolean isNull, ByteOutput out) {
        int start = out.position;
        if (mark > 0) {
            out.writeByte(isNull ? NULL : PRESENT);
        }
        return start;
    }

    /** Completes a component whose content has been written. */
    void close(int start, boolean isNull, ByteOutput out) {
        if (fixed < 0) {
            escape(start, out);
            out.writeByte(0);
            out.writeByte(isNull ? NULL : END);
        }
        for (int i = start; flip != 0 && i < out.position; i++) {
            out.bytes[i] ^= flip;
        }
    }

    /** Escapes the bytes from {@code start} on where they lie, from the last to the first. */
    private void escape(int start, ByteOutput out) {
        BytesCodec.requireSize(out.position - start, what);
        if (find((byte) 0, out.bytes, start, out.position) == out.position) {
            return;
        }
        int zeros = 0;
        for (int i = start; i < out.position; i++) {
            zeros += out.bytes[i] == 0 ? 1 : 0;
        }
        out.ensure(zeros);
        byte[] bytes = out.bytes;
        int from = out.position;
        out.position += zeros;
        for (int to = out.position; to > from; ) {
            byte next = bytes[--from];
            if (next == 0) {
                bytes[--to] = ESCAPED;
            }
            bytes[--to] = next;
        }
    }

    @Override
    public Object read(ByteInput in) {
        int from = in.position + mark;
        int end = end(in.bytes, in.position, in.limit);
        boolean isNull = fixed < 0 ? in.bytes[end - 1] == flip : mark > 0 && in.bytes[from - 1] == flip;
        in.position = end;
        if (isNull) {
            return null;
        } else if (fixed >= 0 && flip == 0) {
            return codec.read(nested.reset(in.bytes, from, fixed));
        } else if (isText && flip == 0 && find(NULL, in.bytes, from, end) == end - 2) {
            return Utf8.decode(in.bytes, from, end - 2 - from);
        }
        // A new array each time, since the component's value may be a view of it.
        byte[] plain = new byte[fixed < 0 ? end - 2 - from : fixed];
        int length = 0;
        for (int at = from; at < from + plain.length; at++) {
            plain[length] = (byte) (in.bytes[at] ^ flip);
            at += plain[length++] == 0 && fixed < 0 ? 1 : 0;
        }
        return codec.read(nested.reset(plain, 0, length));
    }

    /** Where the encoding ends that begins at {@code from}. */
    int end(byte[] bytes, int from, int limit) {
        if (fixed >= 0) {
            return from + mark + (mark > 0 && bytes[from] == flip ? 0 : fixed);
        }
        for (int i = find(flip, bytes, from, limit); i + 1 < limit; i = find(flip, bytes, i + 2, limit)) {
            if ((bytes[i + 1] ^ flip) != ESCAPED) {
                return i + 2;
            }
        }
        throw new IllegalArgumentException("an encoded component has no end");
    }

    /** The first position of a byte whose bits are all alike, or else the limit. It tests eight bytes at a time. */
    private static int find(byte wanted, byte[] bytes, int from, int limit) {
        for (int at = from; at < limit; at += Long.BYTES) {
            long word = wanted
                    ^ (at + Long.BYTES <= bytes.length
                            ? ByteScan.word(bytes, at)
                            : ByteScan.partialWord(bytes, at, limit - at));
            long zeros = (word - 0x0101010101010101L) & ~word & 0x8080808080808080L;
            if (zeros != 0) {
                return Math.min(limit, at + Long.numberOfTrailingZeros(zeros) / Byte.SIZE);
            }
        }
        return limit;
    }

    @Override
    public String name() {
        return (flip != 0 ? "-" : "") + codec.name();
    }
}
