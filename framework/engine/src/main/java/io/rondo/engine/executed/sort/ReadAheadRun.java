package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.plan.cores.Fork;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;

/**
 * Lets an idle core sort ties, gather and merge the next batches of a run while the task works on the present ones. Without
 * an idle core, each batch is made when it is asked for, and so is still in the cache. For one thread.
 */
final class ReadAheadRun implements Run {
    /** So many batches, or fewer with so many bytes, are worth waking a thread. */
    private static final int BATCHES = 16;

    private static final int BYTES = 1 << 20;

    /** A run of so few batches starts no thread. */
    private static final int FIRST_BATCHES = 4;

    private final ComputedRun source;
    private Batches present;

    /** It and the source belong to {@link #making} until that has been joined. */
    private Batches following;

    private Fork<Batches> making;
    private int index;
    private long given;

    private final class Batches {
        final Column[][] columns = new Column[BATCHES][source.columns().length];
        final int[] counts = new int[BATCHES];
        int size;

        /** The bytes of their texts. */
        long bytes;

        Batches make(int most) throws IOException {
            for (int used = 0; used < size; used++) {
                dropLargeArrays(columns[used]);
            }
            size = 0;
            bytes = 0;
            do {
                counts[size] = source.fill(columns[size]);
                for (Column column : columns[size]) {
                    bytes += column == null || column.packed == null ? 0 : column.packed.position;
                }
            } while (counts[size++] > 0
                    && size < most
                    && bytes + (long) size * Long.BYTES * Column.BATCH_ROWS * columns[0].length < BYTES);
            return this;
        }

        /** No further batches are made beside such a row. */
        boolean hasLargeRow() {
            return bytes > 2 * BYTES;
        }
    }

    /** Otherwise a large row now and then would leave a large array in each of the batches. */
    private static void dropLargeArrays(Column[] batch) {
        for (int i = 0; i < batch.length; i++) {
            if (batch[i] != null && batch[i].packed != null && batch[i].packed.limit > 3 * BATCH_BYTES) {
                batch[i] = null;
            }
        }
    }

    ReadAheadRun(ComputedRun source) {
        this.source = source;
        this.present = new Batches();
        this.following = new Batches();
    }

    @Override
    public int next() throws IOException {
        if (++index >= present.size) {
            index = 0;
            if (making == null) {
                present.make(1);
            } else {
                following = present;
                present = making.join();
                making = null;
            }
        }

        if (++given > FIRST_BATCHES
                && making == null
                && IdleCores.current().count() > 0
                && present.counts[present.size - 1] > 0
                && !present.hasLargeRow()) {
            Batches free = following;
            making = IdleCores.current().fork(() -> free.make(BATCHES));
        }
        return present.counts[index];
    }

    @Override
    public Column[] columns() {
        return present.columns[index];
    }

    @Override
    public void close() throws IOException {
        try (source) {
            if (making != null) {
                making.cancel();
            }
        }
    }
}
