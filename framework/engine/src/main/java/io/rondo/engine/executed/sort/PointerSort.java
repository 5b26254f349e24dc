package io.rondo.engine.executed.sort;

import io.rondo.engine.executed.table.SpareArrays;
import java.util.Arrays;

/**
 * Sorts pointers to keys by the keys' bytes. The sort is stable: a radix sort from the most significant digit,
 * over prefixes. A prefix is seven bytes, padded with zeros, and then the number of these, or 8 if the key goes on. So a
 * short key is never read again. Longer keys with equal prefixes are sorted again by their next prefix.
 * Small ranges use insertion sort. Pending ranges are in a list and not on the thread's
 * stack, since the keys determine how many levels there are.
 */
final class PointerSort implements KeySort {
    /** The bits of a digit at most: writing to more buckets at once would miss the cache. */
    private static final int MAX_DIGIT = 11;

    private static final int INSERTION = 24;
    private static final int PREFIX = 7;

    /** Keys for each call: a method that is called often is compiled much sooner than one long loop. */
    private static final int STRIDE = 1024;
    /** Ints of a pending range: from, to and depth. */
    private static final int RANGE = 3;

    private final Keys keys;
    private long[] prefixes;
    private long[] otherPrefixes;
    private int[] pointers;
    private int[] otherPointers;
    private int[] ranges = new int[RANGE * 32];
    private int pending;

    /** The bytes that all keys share, in a sort that has been begun. */
    private int firstDepth;

    PointerSort(Keys keys) {
        this.keys = keys;
    }

    @Override
    public void sort(int[] all, int from, int to) {
        if (to - from < 2) {
            return;
        }
        use(all);
        sort(from, to, commonPrefix(from, to, 0));
        sortPending();
    }

    private void use(int[] all) {
        pointers = all;
        if (prefixes == null || prefixes.length < all.length) {
            prefixes = SpareArrays.longs(all.length); // once for all ranges of one array
        }
    }

    private void sortPending() {
        while (pending > 0) {
            pending -= RANGE;
            sort(ranges[pending], ranges[pending + 1], ranges[pending + 2]);
        }
    }

    @Override
    public void begin(int[] all, int size) {
        use(all);
        firstDepth = commonPrefix(0, size, 0);
        for (int from = 0; from < size; from += STRIDE) {
            loadPrefixes(from, Math.min(size, from + STRIDE), firstDepth);
        }
        radixSort(0, size);
    }

    @Override
    public int finish(int placed, int wanted, int size) {
        int end = sortAllTies(placed, wanted, size, firstDepth);
        sortPending();
        return end;
    }

    @Override
    public void release() {
        SpareArrays.offer(prefixes, otherPrefixes, otherPointers);
        prefixes = null;
        otherPrefixes = null;
        otherPointers = null;
    }

    /** Sorts keys that share their first {@code depth} bytes, by the next prefix. Ties are sorted later. */
    private void sort(int from, int to, int depth) {
        if (to - from <= INSERTION) {
            insertionSort(from, to, depth);
            return;
        }
        loadPrefixes(from, to, depth);
        radixSort(from, to);
        sortAllTies(from, to, to, depth);
    }

    /** Sorts the ranges of equal prefixes that begin before {@code wanted}. Returns where the last one ends. */
    private int sortAllTies(int from, int wanted, int to, int depth) {
        int start = from;
        while (start < wanted) {
            int end = start + 1;
            while (end < to && prefixes[end] == prefixes[start]) {
                end++;
            }
            if (end - start > 1 && (byte) prefixes[start] > PREFIX) {
                // If the prefix has told no keys apart, they may share many more bytes.
                sortTies(
                        start,
                        end,
                        end - start == to - from ? commonPrefix(start, end, depth + PREFIX) : depth + PREFIX);
            }
            start = end;
        }
        return start;
    }

    private void loadPrefixes(int from, int to, int depth) {
        byte[] bytes = keys.bytes();
        for (int i = from; i < to; i++) {
            int pointer = pointers[i];
            int length = keys.length(pointer);
            prefixes[i] = (KeyOrder.prefix(bytes, keys.offset(pointer), length, depth) & ~0xFF)
                    | Math.min(length - depth, PREFIX + 1);
        }
    }

    private void sortTies(int from, int to, int depth) {
        if (to - from <= INSERTION) {
            insertionSort(from, to, depth);
        } else {
            sortLater(from, to, depth);
        }
    }

    private void sortLater(int from, int to, int depth) {
        if (pending == ranges.length) {
            ranges = Arrays.copyOf(ranges, 2 * pending);
        }
        ranges[pending++] = from;
        ranges[pending++] = to;
        ranges[pending++] = depth;
    }

    /** Length of the common prefix of these keys, which share at least {@code depth} bytes. */
    private int commonPrefix(int from, int to, int depth) {
        byte[] bytes = keys.bytes();
        int first = keys.offset(pointers[from]);
        int common = keys.length(pointers[from]);
        for (int i = from + 1; i < to && common > depth; i++) {
            int other = keys.offset(pointers[i]);
            int most = Math.min(common, keys.length(pointers[i]));
            int mismatch = KeyOrder.mismatch(bytes, first + depth, most - depth, bytes, other + depth, most - depth);
            common = mismatch < 0 ? most : depth + mismatch;
        }
        return common;
    }

    private void insertionSort(int from, int to, int depth) {
        loadPrefixes(from, to, depth);
        for (int i = from + 1; i < to; i++) {
            long prefix = prefixes[i];
            int pointer = pointers[i];
            int j = i - 1;
            while (j >= from && isAfter(prefixes[j], pointers[j], prefix, pointer, depth)) {
                prefixes[j + 1] = prefixes[j];
                pointers[j + 1] = pointers[j];
                j--;
            }
            prefixes[j + 1] = prefix;
            pointers[j + 1] = pointer;
        }
    }

    private boolean isAfter(long aPrefix, int a, long bPrefix, int b, int depth) {
        if (aPrefix != bPrefix) {
            return Long.compareUnsigned(aPrefix, bPrefix) > 0;
        }
        byte[] bytes = keys.bytes();
        return (byte) aPrefix > PREFIX
                && Arrays.compareUnsigned(
                                bytes,
                                keys.offset(a) + depth,
                                keys.offset(a) + keys.length(a),
                                bytes,
                                keys.offset(b) + depth,
                                keys.offset(b) + keys.length(b))
                        > 0;
    }

    /**
     * Sorts by the prefixes alone. The digit begins at the highest bit in which they differ, and has about as many values
     * as there are keys, so that most buckets are small after a pass or two. Each level takes at least four bits.
     */
    private void radixSort(int from, int to) {
        if (to - from <= INSERTION) {
            insertByPrefix(from, to);
            return;
        }
        long differing = 0;
        for (int i = from + 1; i < to; i++) {
            differing |= prefixes[i] ^ prefixes[from];
        }
        if (differing == 0) {
            return;
        }
        int digit = Math.min(MAX_DIGIT, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(to - from));
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(differing) - digit);
        int start = from;
        for (int end : distribute(from, to, shift, (1 << digit) - 1)) {
            if (end - start > 1) {
                radixSort(start, end);
            }
            start = end;
        }
    }

    /** Orders a range by one digit, stably. Returns where each bucket ends. */
    private int[] distribute(int from, int to, int shift, int mask) {
        if (otherPrefixes == null || Math.min(otherPrefixes.length, otherPointers.length) < to - from) {
            otherPrefixes = SpareArrays.longs(to - from);
            otherPointers = SpareArrays.ints(to - from);
        }
        System.arraycopy(prefixes, from, otherPrefixes, 0, to - from);
        System.arraycopy(pointers, from, otherPointers, 0, to - from);
        int[] places = new int[mask + 1];
        for (int i = from; i < to; i++) {
            places[(int) (prefixes[i] >>> shift) & mask]++;
        }
        int sum = from;
        for (int bucket = 0; bucket <= mask; bucket++) {
            int count = places[bucket];
            places[bucket] = sum;
            sum += count;
        }
        for (int i = 0; i < to - from; i++) {
            int place = places[(int) (otherPrefixes[i] >>> shift) & mask]++;
            prefixes[place] = otherPrefixes[i];
            pointers[place] = otherPointers[i];
        }
        return places;
    }

    private void insertByPrefix(int from, int to) {
        for (int i = from + 1; i < to; i++) {
            long prefix = prefixes[i];
            int pointer = pointers[i];
            int j = i;
            for (; j > from && prefixes[j - 1] + Long.MIN_VALUE > prefix + Long.MIN_VALUE; j--) { // as unsigned
                prefixes[j] = prefixes[j - 1];
                pointers[j] = pointers[j - 1];
            }
            prefixes[j] = prefix;
            pointers[j] = pointer;
        }
    }
}
