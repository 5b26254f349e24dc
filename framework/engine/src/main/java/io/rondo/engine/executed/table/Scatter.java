package io.rondo.engine.executed.table;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Cuts rows into a chunk for each bucket, which the hashes of their keys or the caller choose. For one thread. */
public final class Scatter {
    /** Takes chunks. The view is valid during the call. */
    public interface Buckets {
        void add(int bucket, ByteView chunk) throws IOException;
    }

    /** A column of this many numbers fits into a core's own cache. */
    private static final int WINDOW = 1 << 15;

    private static final int MIN_CHUNK_ROWS = 256;
    private static final int MAX_PIECES = 256;
    private static final int MAX_KEPT_BYTES = 128 << 10;

    /** The part of {@link #sorted} that makes one chunk. */
    private record Piece(int bucket, int from, int count) {}

    private final List<Piece> pieces = new ArrayList<>();
    private final ByteOutput[] encoded = new ByteOutput[MAX_PIECES];
    private final Shape keys;
    private final Chunks chunks;
    private final int buckets;
    private final KeyHashes function;
    private final int[] batch = new int[Column.BATCH_ROWS];
    private final long[] hashes = new long[Column.BATCH_ROWS];
    private final int arrayBytes;
    private long rows;

    /** The bucket of the next null key; negative if they are keys like any other. */
    private int ofNull = -1;

    private int[] bucketOf = {};
    private int[] sorted = {};

    /** @param schema begins with the columns of the keys */
    public static Scatter ofShuffle(Shape keys, Schema schema, int buckets) {
        return new Scatter(keys, schema, buckets, KeyHashes.SHARED);
    }

    /** For rows whose buckets the caller chooses. */
    public static Scatter ofChosen(Schema schema, int buckets) {
        return new Scatter(Shape.NOTHING, schema, buckets, KeyHashes.SHARED);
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

    /** Deals the rows with a null key to all buckets in turn. */
    public void spreadNullKeys() {
        ofNull = 0;
    }

    /** Writes the first {@code size} rows, and keeps their order within a bucket. */
    public void write(Column[] columns, int size, Buckets target) throws IOException {
        rows += size;
        int window = Math.max(WINDOW, MIN_CHUNK_ROWS * buckets);
        for (int first = 0, count; first < size; first += count) {
            count = size - first < window + window / 2 ? size - first : window;
            bucketOf = bucketOf.length < count ? new int[count + count / 8] : bucketOf;
            for (int from = 0; from < count; from += batch.length) {
                choose(columns, first, from, Math.min(batch.length, count - from));
            }
            write(columns, first, count, bucketOf, target);
        }
    }

    /** @param chosen the bucket of each row of the range, from index 0 on */
    public void write(Column[] columns, int first, int count, int[] chosen, Buckets target) throws IOException {
        int[] starts = sort(chosen, first, count);
        for (int bucket = 0; bucket < buckets; bucket++) {
            for (int from = starts[bucket]; from < starts[bucket + 1]; from += Column.BATCH_ROWS) {
                pieces.add(new Piece(bucket, from, Math.min(Column.BATCH_ROWS, starts[bucket + 1] - from)));
                if (pieces.size() == MAX_PIECES) {
                    writePieces(columns, target);
                }
            }
        }
        writePieces(columns, target);
    }

    /** A counting sort of a range of rows into {@link #sorted}. Returns where each bucket begins. */
    private int[] sort(int[] chosen, int first, int count) {
        sorted = sorted.length < count ? new int[count + count / 8] : sorted;
        int[] starts = new int[buckets + 1];
        for (int from = 0; from < count; from += batch.length) {
            count(chosen, from, Math.min(count, from + batch.length), starts);
        }
        for (int bucket = 0; bucket < buckets; bucket++) {
            starts[bucket + 1] += starts[bucket];
        }
        int[] next = Arrays.copyOf(starts, buckets);
        for (int from = 0; from < count; from += batch.length) {
            place(chosen, first, from, Math.min(count, from + batch.length), next);
        }
        return starts;
    }

    /** Each column is written to all chunks while it is in the cache. */
    private void writePieces(Column[] columns, Buckets target) throws IOException {
        for (int i = 0; i < pieces.size(); i++) {
            encoded[i] = encoded[i] == null ? new ByteOutput(256) : encoded[i];
            Chunks.begin(pieces.get(i).count, encoded[i]);
        }
        for (int column = 0; column < columns.length; column++) {
            for (int i = 0; i < pieces.size(); i++) {
                chunks.write(column, columns[column], sorted, pieces.get(i).from, pieces.get(i).count, encoded[i]);
            }
        }
        for (int i = 0; i < pieces.size(); i++) {
            target.add(pieces.get(i).bucket, Chunks.end(encoded[i]));
            encoded[i] = encoded[i].bytes.length > MAX_KEPT_BYTES ? null : encoded[i];
        }
        pieces.clear();
    }

    /** Estimates the memory of all rows so far in a {@link JoinTable}. */
    public long tableBytes() {
        return rows * (arrayBytes + JoinTable.ROW_OVERHEAD) + chunks.objectBytes();
    }

    /** A {@link KeyFilter} uses the bits of the hash itself, so a bucket is chosen by those of one more mix. */
    private void choose(Column[] columns, int first, int from, int count) {
        for (int i = 0; i < count; i++) {
            batch[i] = first + from + i;
        }
        function.hash(keys, columns, batch, count, hashes);
        for (int i = 0; i < count; i++) {
            bucketOf[from + i] = (int) ((KeyHashes.mix(hashes[i]) >>> Integer.SIZE) * buckets >>> Integer.SIZE);
        }
        Column nulls = ofNull < 0 ? null : keys.nullsAmong(columns);
        for (int i = 0; nulls != null && i < count; i++) {
            if (keys.isNull(nulls, batch[i])) {
                bucketOf[from + i] = ofNull;
                ofNull = (ofNull + 1) % buckets;
            }
        }
    }

    private static void count(int[] chosen, int from, int to, int[] counts) {
        for (int row = from; row < to; row++) {
            counts[chosen[row] + 1]++;
        }
    }

    private void place(int[] chosen, int first, int from, int to, int[] next) {
        for (int row = from; row < to; row++) {
            sorted[next[chosen[row]]++] = first + row;
        }
    }
}
