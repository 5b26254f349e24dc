package io.rondo.engine.recorded.aggregate;

import io.rondo.engine.data.codec.NumberCodec;
import java.util.Arrays;

/**
 * Finds the double with a given rank among any number of them, in five passes and constant memory. Each pass counts the
 * next digit of the numbers that begin with the digits found so far. The order is that of {@link Double#compare}.
 */
final class RadixSelect {
    static final int PASSES = 5;

    private static final int DIGIT_BITS = 13;

    private final long[] counts = new long[1 << DIGIT_BITS];

    /** Among the numbers that have the prefix. */
    private long rank;

    private long prefix;
    private int shift = (PASSES - 1) * DIGIT_BITS;

    RadixSelect(long rank) {
        this.rank = rank;
    }

    /** Takes the first numbers of an array. Each pass must be given all numbers, in any order. */
    void count(double[] numbers, int length) {
        for (int i = 0; i < length; i++) {
            long digits = (NumberCodec.sortable(numbers[i]) ^ Long.MIN_VALUE) >>> shift;
            if (digits >>> DIGIT_BITS == prefix) {
                counts[(int) digits & (counts.length - 1)]++;
            }
        }
    }

    void endPass() {
        int digit = 0;
        for (; rank >= counts[digit]; digit++) {
            rank -= counts[digit];
        }
        prefix = prefix << DIGIT_BITS | digit;
        shift -= DIGIT_BITS;
        Arrays.fill(counts, 0);
    }

    /** To be called after the last pass. */
    double result() {
        return NumberCodec.unsortable(prefix ^ Long.MIN_VALUE);
    }
}
