package io.rondo.engine.executed.table;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.io.IOException;
import java.util.Arrays;

/** Cuts rows into chunks by the hashes of their keys, so that equal keys get into one bucket. For one thread. */
public final class Scatter {
    /** Takes chunks. The view is valid during the call. */
    public interface Buckets {
        void add(int bucket, ByteView chunk) throws IOException;
    }

    private final Shape keys;
    private final Chunks chunks;
    private final int buckets;
    private final KeyHashes function;
    private final int[] batch = new int[Column.BATCH_ROWS];
    private final long[] hashes = new long[Column.BATCH_ROWS];
    private final int arrayBytes;
    private long rows;
    private int[] bucketOf = {};
    private int[] sorted = {};

    /** @param schema begins with the columns of the keys */
    public static Scatter ofShuffle(Shape keys, Schema schema, int buckets) {
        return new Scatter(keys, schema, buckets, KeyHashes.SHARED);
    }

    /** Cuts a bucket again that is too large. Equal keys stay together under one seed. */
    public static Scatter ofCut(Shape keys, Schema schema, int buckets, long seed) {
        return new Scatter(keys, schema, buckets, KeyHashes.thorough(seed));
    }

    private Scatter(Shape keys, Schema schema, int buckets, KeyHashes function) {
        this.keys = keys;
        this.chunks = new Chunks(schema);
        this.buckets = buckets;
        this.function = function;
        this.arrayBytes = schema.arrayBytes();
    }

    /** Writes the first {@code size} rows, by a counting sort, which keeps their order within a bucket. */
    public void write(Column[] columns, int size, Buckets target) throws IOException {
        if (bucketOf.length < size) {
            bucketOf = new int[size + size / 8];
            sorted = new int[bucketOf.length];
        }
        rows += size;
        int[] starts = new int[buckets + 1];
        for (int from = 0; from < size; from += batch.length) {
            choose(columns, from, Math.min(batch.length, size - from), starts);
        }
        for (int bucket = 0; bucket < buckets; bucket++) {
            starts[bucket + 1] += starts[bucket];
        }
        int[] next = Arrays.copyOf(starts, buckets);
        for (int from = 0; from < size; from += batch.length) {
            place(from, Math.min(size, from + batch.length), next);
        }
        for (int bucket = 0; bucket < buckets; bucket++) {
            for (int from = starts[bucket]; from < starts[bucket + 1]; from += Column.BATCH_ROWS) {
                int count = Math.min(Column.BATCH_ROWS, starts[bucket + 1] - from);
                target.add(bucket, chunks.encode(columns, sorted, from, count));
            }
        }
    }

    /** Estimates the memory of all rows so far in a {@link JoinTable}. */
    public long tableBytes() {
        return rows * (arrayBytes + JoinTable.ROW_OVERHEAD) + chunks.objectBytes();
    }

    /** A {@link KeyFilter} uses the bits of the hash itself, so a bucket is chosen by those of one more mix. */
    private void choose(Column[] columns, int from, int count, int[] counts) {
        for (int i = 0; i < count; i++) {
            batch[i] = from + i;
        }
        function.hash(keys, columns, batch, count, hashes);
        for (int i = 0; i < count; i++) {
            int bucket = (int) ((KeyHashes.mix(hashes[i]) >>> Integer.SIZE) * buckets >>> Integer.SIZE);
            bucketOf[from + i] = bucket;
            counts[bucket + 1]++;
        }
    }

    private void place(int from, int to, int[] next) {
        for (int row = from; row < to; row++) {
            sorted[next[bucketOf[row]]++] = row;
        }
    }
}
