package io.rondo.engine.executed.sort;

import io.rondo.engine.executed.table.SpareArrays;
import java.util.Arrays;

/**
 * Sorts pointers to keys by the keys' bytes. The sort is stable: a radix sort from the most significant digit,
 * over a prefix of eight bytes. Keys with equal prefixes are sorted again by the eight bytes after the
 * bytes that all of them share. Small ranges use insertion sort. Pending ranges are in a list and not on the thread's
 * stack, since the keys determine how many levels there are.
 */
final class PointerSort implements KeySort {
    /** The bits of a digit at most: writing to more buckets at once would miss the cache. */
    private static final int MAX_DIGIT = 11;

    private static final int INSERTION = 24;
    /** Ints of a pending range: from, to and depth. */
    private static final int RANGE = 3;

    private final Keys keys;
    private long[] prefixes;
    private long[] otherPrefixes;
    private int[] pointers;
    private int[] otherPointers;
    private int[] ranges = new int[RANGE * 32];
    private int pending;

    PointerSort(Keys keys) {
        this.keys = keys;
    }

    @Override
    public void sort(int[] all, int from, int to) {
        if (to - from < 2) {
            return;
        }
        pointers = all;
        if (prefixes == null || prefixes.length < to) {
            prefixes = SpareArrays.longs(all.length); // once for all ranges of one array
        }
        sort(from, to, commonPrefix(from, to, 0));
        while (pending > 0) {
            pending -= RANGE;
            sort(ranges[pending], ranges[pending + 1], ranges[pending + 2]);
        }
    }

    @Override
    public void release() {
        SpareArrays.offer(prefixes, otherPrefixes, otherPointers);
        prefixes = null;
        otherPrefixes = null;
        otherPointers = null;
    }

/** Sorts keys that share their first {@code depth} bytes, by the next eight. Ties are sorted later. */
    private void sort(int from, int to, int depth) {
        if (to - from <= INSERTION) {
            insertionSort(from, to, depth);
            return;
        }
        loadPrefixes(from, to, depth);
        radixSort(from, to);
        for (int i = from; i < to; ) {
            int end = i + 1;
            while (end < to && prefixes[end] == prefixes[i]) {
                end++;
            }
            if (end - i > 1) {
                sortTies(i, end, depth);
            }
            i = end;
        }
    }

    private void loadPrefixes(int from, int to, int depth) {
        byte[] bytes = keys.bytes();
        for (int i = from; i < to; i++) {
            int pointer = pointers[i];
            prefixes[i] = KeyOrder.prefix(bytes, keys.offset(pointer), keys.length(pointer), depth);
        }
    }

    /**
     * Sorts keys with equal prefixes: those that end within the prefix come first, shortest first, then the others by
     * their further bytes.
     */
    private void sortTies(int from, int to, int depth) {
        int boundary = from;
        boolean lengthsDiffer = false;
        int first = keys.length(pointers[from]);
        for (int i = from; i < to; i++) {
            lengthsDiffer |= keys.length(pointers[i]) != first;
        }
        if (!lengthsDiffer && first <= depth + 8) {
            return; // all equal
        }
        if (lengthsDiffer) {
            boundary = moveShortKeysFirst(from, to, depth + 8);
        }
        if (to - boundary <= INSERTION) {
            insertionSort(boundary, to, depth + 8);
        } else {
            sortLater(boundary, to, commonPrefix(boundary, to, depth + 8));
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
            int mismatch = Arrays.mismatch(bytes, first + depth, first + most, bytes, other + depth, other + most);
            common = mismatch < 0 ? most : depth + mismatch;
        }
        return common;
    }

    /**
     * Moves keys of at most {@code limit} bytes to the front, ordered by length, stably. Returns where the others
     * begin.
     */
    private int moveShortKeysFirst(int from, int to, int limit) {
        int longer = Long.BYTES + 1;
        int[] places = new int[longer + 2];
        int[] ranks = new int[to - from];
        for (int i = from; i < to; i++) {
            ranks[i - from] = Math.min(longer, keys.length(pointers[i]) - (limit - Long.BYTES));
            places[ranks[i - from] + 1]++;
        }
        for (int rank = 0; rank < longer; rank++) {
            places[rank + 1] += places[rank];
        }
        int boundary = from + places[longer];
        int[] unordered = Arrays.copyOfRange(pointers, from, to);
        for (int i = 0; i < unordered.length; i++) {
            pointers[from + places[ranks[i]]++] = unordered[i];
        }
        return boundary;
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
        return KeyOrder.compareRest(
                        keys.bytes(),
                        keys.offset(a) + depth,
                        keys.length(a) - depth,
                        keys.bytes(),
                        keys.offset(b) + depth,
                        keys.length(b) - depth)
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
