package io.rondo.engine.data.shuffle;

import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;
import java.util.List;

/** The upper bounds (exclusive) of the key ranges of a total order. Immutable. */
public final class Boundaries {
    private final List<byte[]> keys;

    /** The {@link #prefix} of each bound, and then one that no key exceeds. */
    private final long[] prefixes;

    Boundaries(List<byte[]> keys) {
        this.keys = keys;
        this.prefixes = new long[keys.size() + 1];
        Arrays.setAll(prefixes, i -> i < keys.size() ? prefix(keys.get(i), 0, keys.get(i).length) : Long.MAX_VALUE);
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** The first seven bytes, padded with zeros, as a number in the order of the keys. */
    private static long prefix(byte[] bytes, int offset, int length) {
        return Long.reverseBytes(ByteScan.partialWord(bytes, offset, Math.min(length, Long.BYTES - 1))) >>> Byte.SIZE;
    }

    /**
     * The number of bounds that are at most this key. The prefixes are searched without a branch, which the processor could not
     * predict. Whole keys are compared only if a bound has the key's prefix.
     */
    int rangeOf(byte[] bytes, int offset, int length) {
        long prefix = prefix(bytes, offset, length);
        int low = 0;
        for (int left = prefixes.length; left > 1; left -= left / 2) {
            low += left / 2 & (int) ((prefixes[low + left / 2 - 1] - prefix) >> (Long.SIZE - 1));
        }
        for (int high = prefixes[low] == prefix ? keys.size() : low; low < high; ) {
            int middle = (low + high) >>> 1;
            byte[] bound = keys.get(middle);
            if (Arrays.compareUnsigned(bytes, offset, offset + length, bound, 0, bound.length) < 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
