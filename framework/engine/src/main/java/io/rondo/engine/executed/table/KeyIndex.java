package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Gives each different key of a join's table a number. Most rows of the large side have no match, so both kinds
 * first test one bit for each row, in a loop without branches. Immutable.
 */
abstract class KeyIndex {
    /** The threads that build it take this many rows at a time. */
    static final int ROWS_PER_RANGE = 1 << 14;

    private static final int WORD_SHIFT = 6;

    /** A bitmap may have two words for each row, and this many more. */
    private static final int FREE_WORDS = 1 << 15;

    /**
     * @param rows lists the rows to index, none of which has a null key
     * @param numbers gets the number of each one's key
     */
    static KeyIndex of(Shape shape, Column[] keys, int[] rows, int count, int[] numbers, ParallelWork work) {
        Dense dense = !shape.isRecord() && shape.width() == 1 ? Dense.of(keys[0], rows, count) : null;
        if (dense == null) {
            return new Hashed(shape, keys, rows, count, numbers, work);
        }
        work.forRanges(count, ROWS_PER_RANGE, (from, to) -> dense.rank(keys[0].numbers, rows, from, to, numbers));
        return dense;
    }

    /** The numbers of the keys are below this. */
    abstract int size();

    /** Whether no two rows have the same key. */
    abstract boolean isUnique();

    /**
     * Finds the listed rows whose keys are known.
     *
     * @param matched gets these rows, and {@code numbers} the numbers of their keys
     * @param hashes any array for a batch
     * @return how many there are
     */
    abstract int find(Column[] keys, int[] rows, int count, int[] matched, int[] numbers, long[] hashes);

    /**
     * For numbers that lie close together, as most identifiers do: a bit for each of their range. The number of a key
     * is that of the set bits before its own (Jacobson's rank). Rows that come in the order of their keys read the
     * bitmap in order.
     */
    private static final class Dense extends KeyIndex {
        private final long min;

        /** Ends with an empty word, for all keys outside of the range. */
        private final long[] bits;

        /** The set bits before each word. */
        private final int[] ranks;

        private final int count;

        /** Null unless the column has numbers that lie close together. */
        static Dense of(Column keys, int[] rows, int count) {
            if (count == 0 || keys.numbers == null) {
                return null;
            }
            long min = Long.MAX_VALUE;
            long max = Long.MIN_VALUE;
            for (int i = 0; i < count; i++) {
                min = Math.min(min, keys.numbers[rows[i]]);
                max = Math.max(max, keys.numbers[rows[i]]);
            }
            long words = ((max - min) >>> WORD_SHIFT) + 1;
            return words <= 2L * count + FREE_WORDS ? new Dense(keys.numbers, rows, count, min, (int) words) : null;
        }

        private Dense(long[] keys, int[] rows, int count, long min, int words) {
            this.min = min;
            this.count = count;
            this.bits = new long[words + 1];
            this.ranks = new int[words + 1];
            for (int i = 0; i < count; i++) {
                long bit = keys[rows[i]] - min;
                bits[(int) (bit >>> WORD_SHIFT)] |= 1L << bit;
            }
            for (int word = 0; word < words; word++) {
                ranks[word + 1] = ranks[word] + Long.bitCount(bits[word]);
            }
        }

        @Override
        int size() {
            return ranks[ranks.length - 1];
        }

        @Override
        boolean isUnique() {
            return size() == count;
        }

        @Override
        int find(Column[] keys, int[] rows, int count, int[] matched, int[] numbers, long[] hashes) {
            int found = contained(keys[0].numbers, rows, count, matched);
            if (keys[0].nulls != null) {
                found = withoutNulls(keys[0].nulls, matched, found);
            }
            rank(keys[0].numbers, matched, 0, found, numbers);
            return found;
        }

        /** The part of its range that it has. */
        double density() {
            return size() / ((bits.length - 1.0) * Long.SIZE);
        }

        /** Lists the rows whose numbers it has, and returns how many these are. */
        int contained(long[] wanted, int[] rows, int count, int[] matched) {
            int outside = bits.length - 1;
            int found = 0;
            for (int i = 0; i < count; i++) {
                long bit = wanted[rows[i]] - min;
                long beyond = (bit >>> WORD_SHIFT) - outside;
                int word = outside + (int) (beyond & beyond >> 63); // the smaller of the two, without a branch
                matched[found] = rows[i];
                found += (int) (bits[word] >>> bit) & 1;
            }
            return found;
        }

        private static int withoutNulls(boolean[] nulls, int[] rows, int count) {
            int kept = 0;
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                rows[kept] = row;
                kept += nulls[row] ? 0 : 1;
            }
            return kept;
        }

        void rank(long[] keys, int[] rows, int from, int to, int[] numbers) {
            for (int i = from; i < to; i++) {
                long bit = keys[rows[i]] - min;
                int word = (int) (bit >>> WORD_SHIFT);
                numbers[i] = ranks[word] + Long.bitCount(bits[word] & ((1L << bit) - 1));
            }
        }
    }

    /**
     * For all other keys: a hash table behind a filter with one bit for each hash, of which few are set. The keys stay in
     * their columns. A key's number is the place in the list of the row that has claimed a slot for it. Which of its rows
     * that is depends on the threads, and no result does.
     */
    private static final class Hashed extends KeyIndex {
        private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(int[].class);
        private static final int NONE = -1;
        private static final double SELECTIVE = 0.25;

        /** The filter has a word for this many rows, or fewer. */
        private static final int ROWS_PER_WORD = 4;

        private final Shape shape;
        private final Column[] known;

        /** Whether the known keys are told apart by their hashes. */
        private final boolean areNumbers;

        // By number.
        private final int[] knownRows;
        private final long[] knownHashes;

        /** The number of a key plus 1, or 0. Collisions go to the next slot. */
        private final int[] slots;

        private final long[] filter;
        private final boolean unique;

        /** The numbers of one component of a record, which spare most rows their hash; null if none would. */
        private Dense component;

        private int componentColumn;

        Hashed(Shape shape, Column[] keys, int[] rows, int count, int[] numbers, ParallelWork work) {
            this.shape = shape;
            this.known = keys;
            this.areNumbers = count > 0 && KeyHashes.areNumbers(shape, keys);
            this.knownRows = rows;
            this.knownHashes = new long[count];
            this.slots = new int[ColumnKeys.slotsFor(count)];
            work.forRanges(count, ROWS_PER_RANGE, (from, to) -> insert(from, to, numbers));
            this.filter = new long[2 * Integer.highestOneBit(count / ROWS_PER_WORD + 1)];
            boolean different = true;
            for (int i = 0; i < count; i++) {
                filter[wordOf(knownHashes[i])] |= 1L << knownHashes[i];
                different &= numbers[i] == i;
            }
            this.unique = different;
            for (int i = 0; shape.isRecord() && i < shape.width() - 1 && component == null; i++) {
                Dense dense = shape.columns().get(i).isPrimitive() ? Dense.of(keys[i], rows, count) : null;
                if (dense != null && dense.size() > Long.SIZE && dense.density() < SELECTIVE) {
                    component = dense;
                    componentColumn = i;
                }
            }
        }

        private void insert(int from, int to, int[] numbers) {
            long[] hashes = new long[to - from];
            KeyHashes.THOROUGH.hash(shape, known, Arrays.copyOfRange(knownRows, from, to), hashes.length, hashes);
            System.arraycopy(hashes, 0, knownHashes, from, hashes.length);
            for (int i = from; i < to; i++) {
                numbers[i] = claim(i);
            }
        }

        /** Returns the number of a listed row's key, which is the row's own if it is the first to come with that key. */
        private int claim(int own) {
            long hash = knownHashes[own];
            for (int slot = (int) hash & (slots.length - 1); ; slot = (slot + 1) & (slots.length - 1)) {
                int other = (int) SLOTS.compareAndExchange(slots, slot, 0, own + 1) - 1;
                if (other == NONE) {
                    return own;
                } else if (has(other, hash, areNumbers, known, knownRows[own])) {
                    return other;
                }
            }
        }

        private boolean has(int number, long hash, boolean exact, Column[] keys, int row) {
            return knownHashes[number] == hash && (exact || KeyHashes.equal(keys, row, known, knownRows[number]));
        }

        private int wordOf(long hash) {
            return (int) (hash >>> WORD_SHIFT) & (filter.length - 1);
        }

        @Override
        int size() {
            return knownHashes.length;
        }

        @Override
        boolean isUnique() {
            return unique;
        }

        @Override
        int find(Column[] keys, int[] rows, int count, int[] matched, int[] numbers, long[] hashes) {
            int candidates = component == null
                    ? candidates(keys, rows, count, matched, hashes)
                    : candidates(
                            keys,
                            matched,
                            component.contained(keys[componentColumn].numbers, rows, count, matched),
                            matched,
                            hashes);
            // This loop has no branch, so that the processor waits for many cache misses at once.
            for (int i = 0; i < candidates; i++) {
                numbers[i] = slots[(int) hashes[i] & (slots.length - 1)] - 1;
            }
            if (!areNumbers && size() >= TextPrefetch.MIN_ROWS) {
                skipOtherHashes(candidates, numbers, hashes);
                TextPrefetch.read(known, numbers, candidates, knownRows);
            }
            return search(keys, candidates, matched, numbers, hashes);
        }

        /**
         * Moves each candidate on to the first key with its hash, or to an empty slot. All move by one slot in a round,
         * in loops without branches, so that the cache misses of collisions overlap too.
         */
        private void skipOtherHashes(int candidates, int[] numbers, long[] hashes) {
            int[] moving = Arrays.copyOf(Column.ALL_ROWS, candidates);
            for (int distance = 1, count = candidates; count > 0; distance++) {
                int remaining = 0;
                for (int i = 0; i < count; i++) {
                    int number = numbers[moving[i]];
                    long difference = knownHashes[number & ~(number >> 31)] ^ hashes[moving[i]];
                    moving[remaining] = moving[i];
                    remaining += (int) ((difference | -difference) >>> 63) & ~(number >> 31); // NONE stays
                }
                count = remaining;
                for (int i = 0; i < count; i++) {
                    numbers[moving[i]] = slots[((int) hashes[moving[i]] + distance) & (slots.length - 1)] - 1;
                }
            }
        }

        /** Lists the rows that pass the filter, and their hashes. */
        private int candidates(Column[] keys, int[] rows, int count, int[] passed, long[] hashes) {
            KeyHashes.THOROUGH.hash(shape, keys, rows, count, hashes);
            int found = 0;
            for (int i = 0; i < count; i++) {
                long hash = hashes[i];
                hashes[found] = hash;
                passed[found] = rows[i];
                found += (int) (filter[wordOf(hash)] >>> hash) & 1;
            }
            return found;
        }

        /**
         * @param numbers begins with the content of each candidate's first slot, or with what {@link #skipOtherHashes}
         *     has found. If that key differs, the search goes on from the second slot in both cases.
         */
        private int search(Column[] keys, int candidates, int[] matched, int[] numbers, long[] hashes) {
            boolean exact = areNumbers && KeyHashes.areNumbers(shape, keys);
            int found = 0;
            for (int i = 0; i < candidates; i++) {
                int number = numbers[i];
                for (int slot = (int) hashes[i]; number != NONE && !has(number, hashes[i], exact, keys, matched[i]); ) {
                    number = slots[++slot & (slots.length - 1)] - 1;
                }
                numbers[found] = number;
                matched[found] = matched[i];
                found += number == NONE ? 0 : 1;
            }
            return found;
        }
    }
}
