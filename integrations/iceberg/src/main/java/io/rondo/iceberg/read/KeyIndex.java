package io.rondo.iceberg.read;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.executed.resources.ConnectorMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * A map whose keys are the first columns of rows, in which null equals null. Most rows that are looked up are not in it.
 * A filter of bits turns these away by a digest, without making an object. Once filled, it serves several threads.
 */
public final class KeyIndex<V> {
    /** The memory of an entry with a small value, without the values of its key. */
    public static final int ENTRY_BYTES = 160;

    private static final int VALUE_BYTES = 48;
    private static final int BITS_PER_KEY = 32;
    private static final int MAX_FILTER_WORDS = 1 << 21;
    private static final long ODD = 0x9E3779B97F4A7C15L;

    public interface Merger<V> {
        /** @param present null if the row's key is new */
        V merge(int row, V present) throws IOException;
    }

    public interface Visitor<V> {
        void accept(int row, V value) throws IOException;
    }

    private record Key(long digest, List<Object> values) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && digest == key.digest && values.equals(key.values);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(digest);
        }
    }

    private final int width;
    private final long[] filter;
    private final Map<Key, V> entries = new HashMap<>();
    private long bytes;

    /** @param width how many columns are the key */
    public KeyIndex(int width, long expectedKeys) {
        this.width = width;
        long words = Math.min(MAX_FILTER_WORDS, expectedKeys * BITS_PER_KEY / Long.SIZE + 1);
        this.filter = new long[(int) Long.highestOneBit(words)];
    }

    /** The bytes that an index may take, if so many are filled at once, and at least one on each core. */
    public static long memoryAmong(int indexes) {
        return Runtime.getRuntime().maxMemory()
                / 4
                / Math.max(indexes, Runtime.getRuntime().availableProcessors());
    }

    /** Adds the rows whose digests pass a test. The batch keeps only these. */
    public void add(StoredBatch batch, LongPredicate share, Merger<V> merger) throws IOException {
        ConnectorMemory.grownTo(bytes());
        long[] digests = digests(batch, width);
        int kept = 0;
        for (int i = 0; i < batch.count; i++) {
            if (share.test(digests[i])) {
                digests[kept] = digests[i];
                batch.rows[kept++] = batch.rows[i];
            }
        }
        batch.count = kept;
        for (int i = 0; i < kept; i++) {
            Key key = key(batch, batch.rows[i], digests[i]);
            if (entries.put(key, merger.merge(batch.rows[i], entries.get(key))) == null) {
                filter[word(digests[i])] |= bits(digests[i]);
                bytes += ENTRY_BYTES;
                for (Object value : key.values) {
                    bytes += VALUE_BYTES
                            + (value instanceof String text
                                    ? 2L * text.length()
                                    : value instanceof ByteBuffer raw ? raw.remaining() : 0);
                }
            }
        }
    }

    /** Visits the rows whose keys are here. The batch keeps hardly any other. */
    public void find(StoredBatch batch, Visitor<V> visitor) throws IOException {
        long[] digests = digests(batch, width);
        int kept = 0;
        for (int i = 0; i < batch.count; i++) {
            long bits = bits(digests[i]);
            if ((filter[word(digests[i])] & bits) == bits) {
                digests[kept] = digests[i];
                batch.rows[kept++] = batch.rows[i];
            }
        }
        batch.count = kept;
        for (int i = 0; i < kept; i++) {
            V value = entries.get(key(batch, batch.rows[i], digests[i]));
            if (value != null) {
                visitor.accept(batch.rows[i], value);
            }
        }
    }

    /** An estimate of the memory that it takes. */
    public long bytes() {
        return bytes;
    }

    /** The values of some key whose entry meets a condition. */
    public Optional<List<Object>> anyKey(Predicate<V> condition) {
        return entries.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(entry -> entry.getKey().values)
                .findAny();
    }

    private int word(long digest) {
        return (int) (digest >>> 40) & (filter.length - 1);
    }

    private static long bits(long digest) {
        return (1L << (digest >>> 16)) | (1L << (digest >>> 22));
    }

    private Key key(StoredBatch batch, int row, long digest) throws IOException {
        Object[] values = new Object[width];
        for (int column = 0; column < width; column++) {
            values[column] = comparable(batch.value(column, row));
        }
        return new Key(digest, Arrays.asList(values));
    }

    private static Object comparable(Object value) {
        return value instanceof byte[] raw ? ByteBuffer.wrap(raw) : value;
    }

    /** By the places of the rows in the batch's list. They do not depend on the form of a column. */
    public static long[] digests(StoredBatch batch, int width) throws IOException {
        long[] digests = new long[batch.count];
        for (int index = 0; index < width; index++) {
            Column column = batch.column(index);
            boolean plain = column.numbers != null && column.compact == null && column.nulls == null;
            for (int i = 0; i < digests.length; i++) {
                int row = batch.rows[i];
                long mixed = (digests[i] + (plain ? column.numbers[row] : digest(column, row))) * ODD;
                mixed = (mixed ^ (mixed >>> 32)) * ODD;
                digests[i] = mixed ^ (mixed >>> 32);
            }
        }
        return digests;
    }

    private static long digest(Column column, int row) {
        if (column.isNull(row)) {
            return 0;
        } else if (column.compact == Compact.TEXT) {
            return digest(column.packed.bytes, column.start(row), column.length(row));
        } else if (column.numbers != null && column.compact == null) {
            return column.numbers[row];
        }
        Object value = column.get(row, Object.class);
        Object raw = value instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : value;
        return raw instanceof byte[] all ? digest(all, 0, all.length) : raw.hashCode();
    }

    private static long digest(byte[] bytes, int start, int length) {
        long digest = length;
        for (int i = start; i < start + length; i++) {
            digest = digest * ODD + bytes[i];
        }
        return digest;
    }
}
