package io.rondo.formats.parquet;

import java.io.IOException;

/**
 * Decodes the values of one page, which are asked for by ascending index, into raw longs. A number is as in a
 * {@link io.rondo.engine.data.batch.Column}, and bytes are a {@link #span} of {@link #bytes}. Damage is an IOException whose
 * message is a clause.
 */
abstract class Values {
    /** What the spans of the last call refer to. At first it is the page. */
    byte[] bytes;

    Values(byte[] bytes) {
        this.bytes = bytes;
    }

    static long span(int start, int length) {
        return (long) start << Integer.SIZE | length;
    }

    static int start(long span) {
        return (int) (span >>> Integer.SIZE);
    }

    static int length(long span) {
        return (int) span;
    }

    /** Puts {@code count} values, from {@code index} on, into {@code out}, from {@code to} on. */
    abstract void range(int index, int count, long[] out, int to) throws IOException;

    /**
     * For each p of {@code picks} from {@code from} up to {@code to}, puts the value {@code p + shift} at
     * {@code out[p]}. The places between them may be overwritten.
     */
    final void read(int[] picks, int from, int to, int shift, long[] out) throws IOException {
        if (isDense(picks, from, to) || !pick(picks, from, to, shift, out)) {
            range(picks[from] + shift, picks[to - 1] - picks[from] + 1, out, picks[from]);
        }
    }

    /** Picking a value costs about three times as much as taking it with its neighbours. */
    static boolean isDense(int[] picks, int from, int to) {
        return 3 * (to - from) > picks[to - 1] - picks[from];
    }

    /** Does the work of {@link #read} value by value, or returns false if the encoding has no random access. */
    boolean pick(int[] picks, int from, int to, int shift, long[] out) throws IOException {
        return false;
    }

    static IOException tooFew() {
        return new IOException("it has fewer values than its header says");
    }
}
