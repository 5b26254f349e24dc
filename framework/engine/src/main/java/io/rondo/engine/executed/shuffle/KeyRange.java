package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.morsel.Morsels;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Neighbouring groups of a partition, as a copy of their sorted rows. The task's thread cuts a range, and then one thread
 * decodes and reduces it. If the last group is too large, the range has only its first rows, and takes the rest from the
 * partition; the task's thread must then run the range at once.
 */
public final class KeyRange implements Morsels.Range {
    private static final long USUAL_BYTES = 512 << 10;

    /** What a decoded key takes besides its bytes. */
    private static final int KEY_BYTES = 64;

    private final Queue<SortedBatch> batches = new ArrayDeque<>();
    private final RowCursor<?, ?> partition;
    private final boolean isWhole;
    private int groups;
    private long records;
    private long bytes;

    /** The keys that have been decoded, for the message of a failure. */
    private final Object[] keys;

    private int decoded;

    /** Null until the first group is asked for. */
    private ReduceInput<Object, Object> input;

    /** Takes groups from a cursor that stands at the first row of one, until they have so many records. */
    KeyRange(RowCursor<?, ?> partition, long wanted, long maxBytes) throws IOException {
        this.partition = partition;
        do {
            add(partition.takeRows(bytes < USUAL_BYTES ? wanted - records : 0));
        } while (bytes <= maxBytes && (isInGroup() || (partition.hasRow() && records < wanted && bytes < USUAL_BYTES)));
        this.isWhole = bytes <= maxBytes;
        this.keys = new Object[groups];
    }

    private boolean isInGroup() throws IOException {
        return partition.hasRow() && partition.change() != SortedBatch.NEW_GROUP;
    }

    private void add(SortedBatch batch) {
        batches.add(batch);
        long[] further = batch.further(partition.flat());
        int begun = 0;
        for (int row = 0; row < batch.count(); row++) {
            begun += batch.changes()[row] == SortedBatch.NEW_GROUP ? 1 : 0;
            records += further == null ? 1 : 1 + further[row];
        }
        groups += begun;
        bytes += (long) KEY_BYTES * begun;
        for (Column column : batch.columns()) {
            if (column != null) {
                bytes += (long) Long.BYTES * batch.count() + (column.packed == null ? 0 : column.packed.limit);
            }
        }
    }

    private SortedBatch nextBatch() throws IOException {
        return batches.isEmpty() && !isWhole && isInGroup() ? partition.takeRows(0) : batches.poll();
    }

    @Override
    public int groups() {
        return groups;
    }

    @Override
    public long records() {
        return records;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public Object key(int group) {
        return keys[group];
    }

    @Override
    public int taken() {
        ReduceInput<?, ?> begun = input;
        return begun == null ? 0 : (int) begun.taken();
    }

    /** Decodes ranges with the codecs of one thread. */
    public static final class Reader {
        private final ShuffleShape<Object, Object> shape;

        /** Null until the first range. */
        private FlatRows flat;

        /** @param format has neither a fold nor a partitioner */
        public Reader(ShuffleFormat format) {
            this.shape = new ShuffleShape<>(
                    format.keys(), format.values(), Optional.empty(), Optional.empty(), List.of(), 1);
        }

        /** Moves to the next group of a range. */
        public Groups<Object, Object> next(KeyRange range) throws IOException {
            if (range.input == null) {
                flat = flat == null ? new FlatRows(range.partition.flat().layout()) : flat;
                range.input = new ReduceInput<>(new RowCursor<>(range::nextBatch, flat, shape), shape);
            }
            range.input.nextGroup();
            range.keys[range.decoded++] = range.input.key();
            return range.input;
        }
    }
}
