package io.rondo.plan.table;

import io.rondo.plan.batch.Column;
import io.rondo.plan.loop.Shape;

/**
 * Numbers the different keys of a join's table from 0. Most rows of the large side have no partner, so both kinds
 * first test one bit for each row, in a loop without branches. Immutable.
 */
abstract class KeyIndex {
    private static final int WORD_SHIFT = 6;

    /** A bitmap may have two words for each row, and so many more. */
    private static final int FREE_WORDS = 1 << 15;

    /**
     * @param rows lists the rows to index, none of which has a null key
     * @param numbers gets the number of each one's key
     */
    static KeyIndex of(Shape shape, Column[] keys, int[] rows, int count, int[] numbers) {
        Dense dense = !shape.isRecord() && shape.width() == 1 ? Dense.of(keys[0], rows, count) : null;
        if (dense == null) {
            return new Hashed(shape, keys, rows, count, numbers);
        }
        dense.rank(keys[0].numbers, rows, count, numbers);
        return dense;
    }

    /** The number of different keys. */
    abstract int size();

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
        int find(Column[] keys, int[] rows, int count, int[] matched, int[] numbers, long[] hashes) {
            int found = contained(keys[0].numbers, rows, count, matched);
            if (keys[0].nulls != null) {
                found = withoutNulls(keys[0].nulls, matched, found);
            }
            rank(keys[0].numbers, matched, found, numbers);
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

        void rank(long[] keys, int[] rows, int count, int[] numbers) {
            for (int i = 0; i < count; i++) {
                long bit = keys[rows[i]] - min;
                int word = (int) (bit >>> WORD_SHIFT);
                numbers[i] = ranks[word] + Long.bitCount(bits[word] & ((1L << bit) - 1));
            }
        }
    }

    /** For all other keys: a hash table behind a filter with one bit for each hash, of which few are set. */
    private static final class Hashed extends KeyIndex {
        private static final double SELECTIVE = 0.25;

        /** The filter has a word for so many keys, or fewer. */
        private static final int KEYS_PER_WORD = 4;

        private final Shape shape;
        private final KeyTable table;
        private final long[] filter;

        /** The numbers of one component of a record, which spare most rows their hash; null if none would. */
        private Dense component;

        private int componentColumn;

        Hashed(Shape shape, Column[] keys, int[] rows, int count, int[] numbers) {
            this.shape = shape;
            this.table = new KeyTable(shape, count);
            int[] batch = new int[Column.BATCH_ROWS];
            int[] found = new int[Column.BATCH_ROWS];
            for (int from = 0; from < count; from += batch.length) {
                int length = Math.min(batch.length, count - from);
                System.arraycopy(rows, from, batch, 0, length);
                table.add(keys, batch, length, found);
                System.arraycopy(found, 0, numbers, from, length);
            }
            this.filter = new long[2 * Integer.highestOneBit(table.size() / KEYS_PER_WORD + 1)];
            for (int key = 0; key < table.size(); key++) {
                filter[wordOf(table.hashOf(key))] |= 1L << table.hashOf(key);
            }
            for (int i = 0; shape.isRecord() && i < shape.width() - 1 && component == null; i++) {
                Dense dense = shape.columns().get(i).isPrimitive() ? Dense.of(keys[i], rows, count) : null;
                if (dense != null && dense.size() > Long.SIZE && dense.density() < SELECTIVE) {
                    component = dense;
                    componentColumn = i;
                }
            }
        }

        private int wordOf(long hash) {
            return (int) (hash >>> WORD_SHIFT) & (filter.length - 1);
        }

        @Override
        int size() {
            return table.size();
        }

        @Override
        int find(Column[] keys, int[] rows, int count, int[] matched, int[] numbers, long[] hashes) {
            return component == null
                    ? search(keys, rows, count, matched, numbers, hashes)
                    : search(
                            keys,
                            matched,
                            component.contained(keys[componentColumn].numbers, rows, count, matched),
                            matched,
                            numbers,
                            hashes);
        }

        private int search(Column[] keys, int[] rows, int count, int[] matched, int[] numbers, long[] hashes) {
            KeyHashes.hash(shape, keys, rows, count, hashes);
            int candidates = 0;
            for (int i = 0; i < count; i++) {
                long hash = hashes[i];
                hashes[candidates] = hash;
                matched[candidates] = rows[i];
                candidates += (int) (filter[wordOf(hash)] >>> hash) & 1;
            }
            table.find(keys, matched, hashes, candidates, numbers);
            int found = 0;
            for (int i = 0; i < candidates; i++) {
                int number = numbers[i];
                numbers[found] = number;
                matched[found] = matched[i];
                found += number == KeyTable.NONE ? 0 : 1;
            }
            return found;
        }
    }
}
