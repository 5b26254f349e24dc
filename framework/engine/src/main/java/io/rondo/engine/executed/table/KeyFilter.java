package io.rondo.engine.executed.table;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.util.Arrays;
import java.util.List;

/**
 * Tells which rows may have a match in the other side of a join, so that the rest need not be shuffled. It is a Bloom
 * filter in which each key has three bits of one word, and so costs one access to memory. Its hash is the same in
 * every JVM, so a task that runs again sends the same rows. Immutable.
 */
public final class KeyFilter {
    private static final int MAX_WORDS = 1 << 20;

    /** With this many keys in a word, fewer than one in a hundred of the others pass. */
    private static final int KEYS_PER_WORD = 4;

    /** The lower half of a hash chooses the word, and these parts of the upper half its bits. */
    private static final int FIRST_BIT = 32;

    private static final int SECOND_BIT = 38;
    private static final int THIRD_BIT = 44;

    private final Shape shape;
    private final long[] words;

    private KeyFilter(Shape shape, long[] words) {
        this.shape = shape;
        this.words = words;
    }

    private static long bitsOf(long hash) {
        return 1L << (hash >>> FIRST_BIT) | 1L << (hash >>> SECOND_BIT) | 1L << (hash >>> THIRD_BIT);
    }

    /**
     * Lists the rows whose keys may be known, and returns how many these are.
     *
     * @param hashes any array for a batch
     */
    public int passing(Column[] keys, int[] rows, int count, int[] passed, long[] hashes) {
        KeyHashes.SHARED.hash(shape, keys, rows, count, hashes);
        int found = 0;
        for (int i = 0; i < count; i++) {
            long missing = bitsOf(hashes[i]) & ~words[(int) hashes[i] & (words.length - 1)];
            passed[found] = rows[i];
            found += 1 - (int) ((missing | -missing) >>> 63);
        }
        return found;
    }

    /** Takes the chunks of a side, and decodes only their keys. For one thread. */
    public static final class Builder {
        private final Shape shape;
        private final Chunks chunks;
        private final ColumnBuffer keys;
        private final int[] rows = new int[Column.BATCH_ROWS];
        private final long[] hashes = new long[Column.BATCH_ROWS];
        private final long[] words = new long[MAX_WORDS];
        private long added;

        public Builder(Shape shape) {
            this.shape = shape;
            this.chunks = new Chunks(new Schema(List.of(shape)));
            this.keys = new ColumnBuffer(shape.width(), Column.BATCH_ROWS);
            Arrays.setAll(rows, row -> row);
        }

        public void add(ByteView chunk) {
            keys.clear();
            chunks.decode(chunk, keys);
            add(keys.columns, rows, keys.size());
        }

        /** Takes the listed keys of a batch. */
        public void add(Column[] columns, int[] listed, int count) {
            KeyHashes.SHARED.hash(shape, columns, listed, count, hashes);
            for (int i = 0; i < count; i++) {
                words[(int) hashes[i] & (MAX_WORDS - 1)] |= bitsOf(hashes[i]);
            }
            added += count;
        }

        /** Laying the upper half of a filter over the lower one gives the filter of half the size. */
        public KeyFilter build() {
            int size = MAX_WORDS;
            while (size > 1 && size / 2 > added / KEYS_PER_WORD) {
                size /= 2;
                for (int word = 0; word < size; word++) {
                    words[word] |= words[size + word];
                }
            }
            return new KeyFilter(shape, Arrays.copyOf(words, size));
        }
    }
}
