package io.rondo.formats.parquet;

import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.util.Arrays;

/**
 * The encoding RLE, of levels, booleans and the indexes into a dictionary. It is a series of runs, each either one
 * value that is repeated, or groups of eight values whose bits are packed, the lowest first.
 */
final class RunValues extends Values {
    private static final int GROUP = 8;

    /** Up to this width, half a group lies within a word, at whichever bit of a byte it begins. */
    private static final int MAX_NARROW = 16;

    private final int width;
    private final long mask;
    private final int end;

    /** Where the header of the next run is. */
    private int next;

    /** The current run has the values from {@code runStart} up to {@code runEnd}, in the bytes from {@code runAt}. */
    private int runStart;

    private int runEnd;
    private int runAt;

    /** The bits from one value of the run to the next: the width, or 0 if the value is repeated. */
    private int step;

    RunValues(byte[] page, int at, int end, int width) throws IOException {
        super(page);
        if (width < 0 || width > Integer.SIZE) {
            throw new IOException("its values have " + width + " bits");
        }
        this.width = width;
        this.mask = (1L << width) - 1;
        this.next = at;
        this.end = end;
    }

    /** Packed values without a header. */
    static RunValues packed(byte[] page, int at, int end, int width) throws IOException {
        RunValues values = new RunValues(page, at, end, width);
        values.beginPacked(at, Integer.MAX_VALUE);
        return values;
    }

    private void seek(int index) throws IOException {
        while (index >= runEnd) {
            int at = next;
            long header = 0;
            for (int shift = 0, part = -1; part < 0; shift += 7) {
                if (at >= end || shift > Integer.SIZE) {
                    throw tooFew();
                }
                part = bytes[at++];
                header |= (long) (part & 0x7F) << shift;
            }
            if ((header & 1) != 0) {
                beginPacked(at, header >>> 1);
            } else {
                next = at + (width + 7 >>> 3);
                begin(at, next <= end ? header >>> 1 : 0, 0);
            }
        }
    }

    /** Some writers leave out the bytes that would pad the last group. */
    private void beginPacked(int at, long groups) {
        if (groups * width <= end - at) {
            next = at + (int) groups * width;
            begin(at, groups * GROUP, width);
        } else {
            next = end;
            begin(at, (long) (end - at) * Byte.SIZE / width, width);
        }
    }

    private void begin(int at, long count, int bits) {
        runAt = at;
        runStart = runEnd;
        runEnd = (int) Math.min(runStart + count, Integer.MAX_VALUE);
        step = bits;
    }

    /** A value of the current run. */
    private long value(int index) {
        long bit = (long) (index - runStart) * step;
        return ByteScan.word(bytes, runAt + (int) (bit >>> 3)) >>> (bit & 7) & mask;
    }

    @Override
    void range(int index, int count, long[] out, int to) throws IOException {
        int shift = to - index;
        int last = index + count;
        for (int at = index; at < last; ) {
            seek(at);
            int stop = Math.min(last, runEnd);
            if (step == 0) {
                Arrays.fill(out, at + shift, stop + shift, value(at));
                at = stop;
                continue;
            }
            int intoGroup = (at - runStart) % GROUP;
            int groups = intoGroup == 0 && width <= MAX_NARROW ? (stop - at) / GROUP : 0;
            if (groups > 0) {
                unpackGroups(bytes, runAt + (at - runStart) / GROUP * width, width, out, at + shift, groups);
                at += groups * GROUP;
            } else {
                stop = width <= MAX_NARROW ? Math.min(stop, at + GROUP - intoGroup) : stop;
                unpackSingly(at, stop, shift, out);
                at = stop;
            }
        }
    }

    private void unpackSingly(int from, int to, int shift, long[] out) {
        for (int index = from; index < to; index++) {
            out[index + shift] = value(index);
        }
    }

    private static void unpackGroups(byte[] page, int from, int width, long[] out, int to, int groups) {
        long mask = (1L << width) - 1;
        int halfBytes = width / 2;
        int halfBits = width % 2 * 4;
        for (int at = from, i = to, last = to + groups * GROUP; i < last; i += GROUP, at += width) {
            long low = ByteScan.word(page, at);
            long high = ByteScan.word(page, at + halfBytes) >>> halfBits;
            out[i] = low & mask;
            out[i + 1] = low >>> width & mask;
            out[i + 2] = low >>> 2 * width & mask;
            out[i + 3] = low >>> 3 * width & mask;
            out[i + 4] = high & mask;
            out[i + 5] = high >>> width & mask;
            out[i + 6] = high >>> 2 * width & mask;
            out[i + 7] = high >>> 3 * width & mask;
        }
    }

    @Override
    boolean pick(int[] picks, int from, int to, int shift, long[] out) throws IOException {
        for (int i = from; i < to; ) {
            seek(picks[i] + shift);
            i = pickInRun(picks, i, to, shift, out);
        }
        return true;
    }

    private int pickInRun(int[] picks, int from, int to, int shift, long[] out) {
        int i = from;
        for (; i < to && picks[i] + shift < runEnd; i++) {
            out[picks[i]] = value(picks[i] + shift);
        }
        return i;
    }

    /** Whether the values from {@code from} up to {@code to} are one repeated 1. */
    boolean isRunOfOnes(int from, int to) throws IOException {
        seek(from);
        return step == 0 && to <= runEnd && value(from) == 1;
    }

    /** The number of ones from {@code from} up to {@code to}, among values of one bit. */
    int countOnes(int from, int to) throws IOException {
        int ones = 0;
        for (int at = from; at < to; ) {
            seek(at);
            int count = Math.min(to, runEnd) - at;
            if (step == 0) {
                ones += count * (int) value(at);
            } else {
                count = Math.min(count, Long.SIZE - Byte.SIZE);
                int bit = at - runStart;
                ones += Long.bitCount(ByteScan.word(bytes, runAt + (bit >>> 3)) >>> (bit & 7) & (1L << count) - 1);
            }
            at += count;
        }
        return ones;
    }
}
