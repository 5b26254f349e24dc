package io.rondo.engine.executed.sort;

import io.rondo.engine.executed.table.SpareArrays;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Sorts pointers to keys by the keys' bytes. The sort is stable: a radix sort from the most significant digit,
 * over prefixes. A prefix is seven bytes, padded with zeros, and then the number of these, or 8 if the key goes on. So a
 * short key is never read again. Longer keys with equal prefixes are sorted again by their next prefix.
 * Small ranges use insertion sort. Pending ranges are in a list and not on the thread's
 * stack, since the keys determine how many levels there are.
 *
 * <p>A large range is cut by its first digits into parts that idle cores sort. A stable sort has only one result, so the
 * threads do not show in it.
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

    /** A part of this many keys is worth a thread. */
    private static final int PART = 1 << 15;

    private final Keys keys;
    private long[] prefixes;
    private long[] otherPrefixes;
    private int[] pointers;
    private int[] otherPointers;

    /** Where the room of this sort begins in the two other arrays, which the sorts of all parts share. */
    private int otherStart;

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
        int depth = commonPrefix(from, to, 0);
        if (borrowsCores(to - from)) {
            sortInParts(from, to, depth, true);
            return;
        }
        sort(from, to, depth);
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
        if (borrowsCores(size)) {
            sortInParts(0, size, firstDepth, false);
            return;
        }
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

    private static boolean borrowsCores(int size) {
        return size >= 2 * PART && IdleCores.current().count() > 0;
    }

    /** @param ties whether keys with equal prefixes are sorted too */
    private void sortInParts(int from, int to, int depth, boolean ties) {
        inParallel(
                (to - from - 1) / STRIDE + 1,
                i -> loadPrefixes(from + i * STRIDE, Math.min(to, from + (i + 1) * STRIDE), depth));
        List<Integer> borders = new ArrayList<>(List.of(from));
        makeRoom(to - from);
        cut(from, to, Math.max(PART, (to - from) / 2 / (IdleCores.current().count() + 1)), borders);
        inParallel(borders.size() - 1, i -> {
            int start = borders.get(i);
            int end = borders.get(i + 1);
            PointerSort part = part(start - from);
            part.radixSort(start, end);
            if (ties) {
                part.sortAllTies(start, end, end, depth);
                part.sortPending();
            }
        });
    }

    /** Orders a range by digits until each bucket has at most so many keys, or one prefix. Adds the buckets' ends. */
    private void cut(int from, int to, int most, List<Integer> borders) {
        int[] ends = to - from <= most ? null : byNextDigit(from, to);
        if (ends == null) {
            borders.add(to);
            return;
        }
        int start = from;
        for (int end : ends) {
            if (end > start) {
                cut(start, end, most, borders);
            }
            start = end;
        }
    }

    private PointerSort part(int room) {
        PointerSort part = new PointerSort(keys);
        part.prefixes = prefixes;
        part.pointers = pointers;
        part.otherPrefixes = otherPrefixes;
        part.otherPointers = otherPointers;
        part.otherStart = room;
        return part;
    }

    private static void inParallel(int pieces, IntConsumer piece) {
        try {
            IdleCores.current().forEach(pieces, piece::accept);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        int[] ends = byNextDigit(from, to);
        for (int i = 0, start = from; ends != null && i < ends.length; start = ends[i++]) {
            if (ends[i] - start > 1) {
                radixSort(start, ends[i]);
            }
        }
    }

    /** Orders a range by its next digit. Returns where each bucket ends, or null if all prefixes are equal. */
    private int[] byNextDigit(int from, int to) {
        long differing = 0;
        for (int i = from + 1; i < to; i++) {
            differing |= prefixes[i] ^ prefixes[from];
        }
        if (differing == 0) {
            return null;
        }
        int digit = Math.min(MAX_DIGIT, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(to - from));
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(differing) - digit);
        return distribute(from, to, shift, (1 << digit) - 1);
    }

    private void makeRoom(int size) {
        if (otherPrefixes == null || Math.min(otherPrefixes.length, otherPointers.length) < size) {
            otherPrefixes = SpareArrays.longs(size);
            otherPointers = SpareArrays.ints(size);
        }
    }

    /** Orders a range by one digit, stably. Returns where each bucket ends. */
    private int[] distribute(int from, int to, int shift, int mask) {
        makeRoom(to - from);
        System.arraycopy(prefixes, from, otherPrefixes, otherStart, to - from);
        System.arraycopy(pointers, from, otherPointers, otherStart, to - from);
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
        for (int i = otherStart, end = otherStart + to - from; i < end; i++) {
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
