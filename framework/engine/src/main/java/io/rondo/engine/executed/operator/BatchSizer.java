package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.Schema;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Makes batches shorter where a function returns large objects, of which a thousand might not fit into memory. It
 * begins with few rows, and goes by a sample of the last results.
 */
final class BatchSizer {
    static final long BATCH_BYTES = 4 << 20;
    /** Ends a batch at once. It is above the aim, so that it ends only one whose records are larger than those of the last. */
    static final long MAX_BYTES = 2 * BATCH_BYTES;

    private static final int GROWTH = 8;
    private static final int SAMPLES = 8;

    private final Schema schema;
    private int rows;

    BatchSizer(Shape... results) {
        this.schema = new Schema(List.of(results));
        this.rows = schema.varies() ? 2 : Column.BATCH_ROWS;
    }

    /** How many results the next batch may have. */
    int rows() {
        return rows;
    }

    /** Looks at a batch of results. */
    void saw(Column[] results, int[] listed, int count) {
        if (schema.varies()) {
            long largest = 1;
            // A batch that a filter or a join has thinned out gets fewer samples.
            for (int i = 0; i < count; i += Math.max(count, rows) / SAMPLES + 1) {
                largest = Math.max(largest, schema.weigh(results, listed[i], listed[i] + 1));
            }
            rows = (int) Math.max(1, Math.min(BATCH_BYTES / largest, Math.min(GROWTH * rows, Column.BATCH_ROWS)));
        }
    }

    /**
     * A step that is given its batches in parts, if its results may be large.
     *
     * @param results the columns in which it leaves them
     * @param step makes the step, which passes its results to the sink that it is given
     */
    BatchOperator around(Column[] results, BatchOperator next, UnaryOperator<BatchOperator> step) {
        return around(results, () -> results, next, step);
    }

    /** @param weighed the results with what the step has gathered beside them, which a later step may copy for each row */
    BatchOperator around(
            Column[] results, Supplier<Column[]> weighed, BatchOperator next, UnaryOperator<BatchOperator> step) {
        if (!schema.varies()) {
            return step.apply(next);
        }
        BatchOperator sized = step.apply(batch -> {
            saw(weighed.get(), batch.rows(), batch.count());
            next.accept(batch);
            if (rows < Column.BATCH_ROWS) {
                forget(results, batch.rows(), batch.count());
            }
        });
        return batch -> {
            if (batch.count() <= rows) {
                sized.accept(batch);
                return;
            }
            batch.load();
            for (int from = 0, to; from < batch.count(); from = to) {
                to = Math.min(batch.count(), from + rows);
                sized.accept(batch.part(from, to));
            }
        };
    }

    /** The next results may be in other rows. */
    static void forget(Column[] results, int[] rows, int count) {
        for (Column column : results) {
            for (int i = 0; column != null && column.objects != null && i < count; i++) {
                column.objects[rows[i]] = null;
            }
        }
    }
}
