package io.rondo.formats.parquet;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Decompresses Snappy, which is most of the work of reading a usual file. The native library is extracted from its jar
 * by each process, and is slower on columns of numbers, whose elements are a few bytes long.
 *
 * <p>After its length, a block is a series of elements: literal bytes, or a copy of earlier output. The lowest two bits
 * of an element's first byte, its tag, give its kind. Short elements are moved as whole words, and the next element
 * overwrites the excess, so both arrays need {@link Pages#SLACK}.
 */
final class SnappyBlock {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The kinds of elements. That of a near copy is also the number of bytes of its distance after the tag. */
    private static final int LITERAL = 0;

    private static final int NEAREST_COPY = 1;
    private static final int FAR_COPY = 3;

    /** A greater length in a literal's tag says how many bytes follow with the real one. */
    private static final int MAX_LITERAL_IN_TAG = 60;

    /** By tag: the element's length in the lowest byte, and above it the tag's share of the distance. */
    private static final int[] TAGS = new int[256];

    /** The loop returns now and then, so that better compiled code can take over within a page. */
    private static final int BYTES_PER_CALL = 4096;

    static {
        for (int tag = 0; tag < TAGS.length; tag++) {
            TAGS[tag] = (tag & 3) == NEAREST_COPY ? (tag >> 2 & 7) + 4 | tag >> 5 << 16 : (tag >> 2) + 1;
        }
    }

    private final byte[] in;
    private final int end;
    private final long length;
    private int read;
    private int written;

    SnappyBlock(byte[] in, int at, int end) throws IOException {
        this.in = in;
        this.end = end;
        var header = new ThriftReader(in, at, end); // the length is written as Thrift's numbers are
        length = header.unsigned();
        read = header.position();
    }

    /** The number of bytes that the block says it has. */
    long length() {
        return length;
    }

    void decompress(byte[] out) throws IOException {
        try {
            while (read < end) {
                elements(read + Math.min(BYTES_PER_CALL, end - read), out);
            }
        } catch (IndexOutOfBoundsException | ArithmeticException e) {
            throw new IOException("its compressed bytes are wrong", e);
        }
        if (read != end || written != length) {
            throw new IOException("its compressed bytes are wrong");
        }
    }

    /** Decodes the elements that begin before {@code stop}. The bounds of the arrays catch wrong distances and lengths. */
    private void elements(int stop, byte[] out) {
        byte[] in = this.in;
        int at = read;
        int to = written;
        while (at < stop) {
            long word = (long) WORDS.get(in, at);
            // Columns of numbers have a few literal bytes before each copy. Those are in the word already.
            if (((int) word & 3) == LITERAL && ((int) word & 0xFF) < (Long.BYTES - 1) << 2) {
                int literals = ((int) word >>> 2 & 7) + 1;
                WORDS.set(out, to, word >>> Byte.SIZE);
                to += literals;
                at += 1 + literals;
                if (at >= stop) {
                    break;
                }
                word = (long) WORDS.get(in, at);
            }
            int kind = (int) word & 3;
            int tag = TAGS[(int) word & 0xFF];
            int count = tag & 0xFF;
            if (kind == LITERAL) {
                at++;
                if (count <= 2 * Long.BYTES) {
                    WORDS.set(out, to, (long) WORDS.get(in, at));
                    WORDS.set(out, to + Long.BYTES, (long) WORDS.get(in, at + Long.BYTES));
                } else {
                    int extra = Math.max(0, count - MAX_LITERAL_IN_TAG);
                    count = extra == 0
                            ? count
                            : Math.toIntExact((word >>> Byte.SIZE & (1L << Byte.SIZE * extra) - 1) + 1);
                    at += extra;
                    System.arraycopy(in, at, out, to, count);
                }
                at += count;
            } else {
                int distance = ((int) word >>> Byte.SIZE & (1 << Byte.SIZE * kind) - 1) | tag >>> Byte.SIZE;
                at += 1 + kind;
                if (kind == FAR_COPY) {
                    distance = (int) (word >>> Byte.SIZE);
                    at++;
                }
                int from = to - distance;
                if (count <= Long.BYTES && count <= distance) {
                    WORDS.set(out, to, (long) WORDS.get(out, from));
                } else if (count <= 2 * Long.BYTES && distance >= Long.BYTES) {
                    WORDS.set(out, to, (long) WORDS.get(out, from));
                    WORDS.set(out, to + Long.BYTES, (long) WORDS.get(out, from + Long.BYTES));
                } else {
                    copy(out, from, to, to + count);
                }
            }
            to += count;
        }
        read = at;
        written = to;
    }

    /** A copy may overlap its source, which then repeats. Each move of a short pattern doubles it, until it fills a word. */
    private static void copy(byte[] out, int source, int target, int end) {
        if (source >= target) {
            throw new IndexOutOfBoundsException(source);
        }
        int from = source;
        for (int to = target; to < end; ) {
            WORDS.set(out, to, (long) WORDS.get(out, from));
            if (to - from < Long.BYTES) {
                to += to - from;
            } else {
                to += Long.BYTES;
                from += Long.BYTES;
            }
        }
    }
}
