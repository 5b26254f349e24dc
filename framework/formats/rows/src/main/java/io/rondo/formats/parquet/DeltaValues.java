package io.rondo.formats.parquet;

import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.util.Arrays;

/**
 * The encoding DELTA_BINARY_PACKED. After the first value come the differences, in blocks. A block has its least
 * difference, a width for each of its miniblocks, and then these, with the packed bits of what each difference adds to
 * the least.
 */
final class DeltaValues extends Values {
    private final int end;

    /** 32 for values of 32 bits, whose sums wrap around; else 0. */
    private final int unusedBits;

    private final int miniblocks;
    private final int miniblockSize;
    private final int size;

    /** The last value that has been decoded, and its index. */
    private long value;

    private int current;

    private long least;
    private int widthsAt;
    private int miniblock;
    private int width;
    private int leftInMiniblock;
    private long bit;

    /** Where the current miniblock ends. */
    private int next;

    DeltaValues(byte[] page, int at, int end, int bits) throws IOException {
        super(page);
        this.end = end;
        unusedBits = Long.SIZE - bits;
        var header = new ThriftReader(page, at, end); // its numbers are written as Thrift's are
        long blockSize = header.unsigned();
        miniblocks = Math.toIntExact(header.unsigned());
        size = Math.toIntExact(header.unsigned());
        value = header.signed();
        next = header.position();
        if (miniblocks <= 0 || blockSize <= 0 || blockSize % ((long) miniblocks * Byte.SIZE) != 0) {
            throw new IOException("its blocks of " + blockSize + " values have " + miniblocks + " parts");
        }
        miniblockSize = Math.toIntExact(blockSize / miniblocks);
        miniblock = miniblocks;
    }

    private void nextMiniblock() throws IOException {
        if (miniblock == miniblocks) {
            var header = new ThriftReader(bytes, next, end);
            least = header.signed();
            widthsAt = header.position();
            if (miniblocks > end - widthsAt) {
                throw tooFew();
            }
            next = widthsAt + miniblocks;
            miniblock = 0;
        }
        width = bytes[widthsAt + miniblock++] & 0xFF;
        leftInMiniblock = Math.min(miniblockSize, size - 1 - current);
        bit = (long) next * Byte.SIZE;
        if (width > Long.SIZE || bit + (long) leftInMiniblock * width > (long) end * Byte.SIZE) {
            throw tooFew();
        }
        next = (int) Math.min(end, next + (long) miniblockSize / Byte.SIZE * width);
    }

    @Override
    void range(int index, int count, long[] out, int to) throws IOException {
        if (count > size - index) {
            throw tooFew();
        }
        while (current < index) { // the values in between land where the wanted ones will
            decode(Math.min(count, index - current), out, to);
        }
        out[to] = value << unusedBits >> unusedBits;
        decode(count - 1, out, to + 1);
    }

    private void decode(int count, long[] out, int to) throws IOException {
        for (int done = 0; done < count; ) {
            if (leftInMiniblock == 0) {
                nextMiniblock();
            }
            int part = Math.min(count - done, leftInMiniblock);
            sum(out, to + done, part);
            leftInMiniblock -= part;
            current += part;
            done += part;
        }
    }

    private void sum(long[] out, int to, int count) {
        byte[] page = bytes;
        long mask = width == 0 ? 0 : -1L >>> Long.SIZE - width;
        long sum = value;
        long position = bit;
        for (int i = to; i < to + count; i++, position += width) {
            int at = (int) (position >>> 3);
            int offset = (int) position & 7;
            long bits = ByteScan.word(page, at) >>> offset;
            if (width > Long.SIZE - Byte.SIZE && offset > 0) {
                bits |= (long) page[at + Long.BYTES] << Long.SIZE - offset;
            }
            sum += least + (bits & mask);
            out[i] = sum << unusedBits >> unusedBits;
        }
        value = sum;
        bit = position;
    }

    /** Where the numbers that begin at a byte end. */
    private static int endOf(byte[] page, int at, int end) throws IOException {
        DeltaValues numbers = new DeltaValues(page, at, end, Integer.SIZE);
        while (numbers.current < numbers.size - 1) {
            numbers.nextMiniblock();
            numbers.current += numbers.leftInMiniblock;
        }
        return numbers.next;
    }

    /** The encoding DELTA_LENGTH_BYTE_ARRAY: the lengths of all values, and then their bytes. */
    static final class Lengths extends Values {
        private final DeltaValues lengths;
        private final int end;
        private int at;
        private int next;

        Lengths(byte[] page, int at, int end) throws IOException {
            super(page);
            lengths = new DeltaValues(page, at, end, Integer.SIZE);
            this.at = endOf(page, at, end);
            this.end = end;
        }

        @Override
        void range(int index, int count, long[] out, int to) throws IOException {
            while (next < index) {
                decode(Math.min(count, index - next), out, to);
            }
            decode(count, out, to);
        }

        private void decode(int count, long[] out, int to) throws IOException {
            lengths.range(next, count, out, to);
            next += count;
            for (int i = to; i < to + count; i++) {
                int length = (int) out[i];
                if (length < 0 || length > end - at) {
                    throw tooFew();
                }
                out[i] = span(at, length);
                at += length;
            }
        }
    }

    /** The encoding DELTA_BYTE_ARRAY: how many bytes each value shares with the one before it, and then the rests. */
    static final class Prefixes extends Values {
        private final DeltaValues prefixes;
        private final Lengths suffixes;
        private long[] shared = {};
        private long previous;
        private int next;

        Prefixes(byte[] page, int at, int end) throws IOException {
            super(new byte[Pages.SLACK]);
            prefixes = new DeltaValues(page, at, end, Integer.SIZE);
            suffixes = new Lengths(page, endOf(page, at, end), end);
        }

        /** Lets the first value share bytes with the last one of another page, which has been read to its end. */
        void follow(Prefixes before) {
            bytes = before.bytes;
            previous = before.previous;
        }

        @Override
        void range(int index, int count, long[] out, int to) throws IOException {
            if (shared.length < count) {
                shared = new long[count];
            }
            while (next < index) {
                decode(Math.min(count, index - next), out, to);
            }
            decode(count, out, to);
        }

        /** Joins the values one after the other at the start of {@link #bytes}. */
        private void decode(int count, long[] out, int to) throws IOException {
            prefixes.range(next, count, shared, 0);
            suffixes.range(next, count, out, to);
            next += count;
            for (int i = 0, at = 0; i < count; i++) {
                int prefix = (int) shared[i];
                long suffix = out[to + i];
                if (prefix < 0 || prefix > length(previous)) {
                    throw new IOException("a value shares more bytes than the one before it has");
                }
                int length = Math.addExact(prefix, length(suffix));
                int needed = Math.toIntExact((long) at + length + Pages.SLACK);
                if (needed > bytes.length) {
                    bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
                }
                System.arraycopy(bytes, start(previous), bytes, at, prefix);
                System.arraycopy(suffixes.bytes, start(suffix), bytes, at + prefix, length(suffix));
                previous = span(at, length);
                out[to + i] = previous;
                at += length;
            }
        }
    }
}
