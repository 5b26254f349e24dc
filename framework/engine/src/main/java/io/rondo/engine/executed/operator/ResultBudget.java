package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.BatchEnd;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.executed.table.Schema;
import java.util.Arrays;
import java.util.List;

/**
 * Stops a step's loop when its results have the {@linkplain BatchSizer#MAX_BYTES most bytes of a batch}. They are passed on, and the
 * step goes on with the other rows. Where it stops follows from the results alone. For one thread.
 */
final class ResultBudget {
    private static final int NONE = -1;

    private final Results results;
    private final Cursor cursor;
    private long bytes;
    private int lastRow;

    /** Calls a function for the rows of a batch, and returns the batch with the results. */
    interface Step {
        Batch of(Batch batch) throws Exception;
    }

    ResultBudget(Results results, Cursor cursor) {
        this.results = results;
        this.cursor = cursor;
    }

    /** For a loop that stores all components of the results, or some. Null if these have a fixed size. */
    BatchEnd endOf(Results stored) {
        Schema schema = new Schema(List.of(stored.shape()));
        return schema.varies() ? new End(new RowWeights(schema, stored.columns())) : null;
    }

    private final class End implements BatchEnd {
        private final RowWeights weights;

        End(RowWeights weights) {
            this.weights = weights;
        }

        @Override
        public boolean isAfter(int row) {
            bytes += weights.of(row);
            if (bytes <= BatchSizer.MAX_BYTES) {
                return false;
            }
            lastRow = row;
            cursor.sawRecord(weights.longest(row));
            return true;
        }
    }

    /** To be called before a loop begins a batch. */
    void begin() {
        bytes = 0;
        lastRow = NONE;
    }

    /** How many of the listed rows the loop has taken since. */
    int taken(int[] rows, int count) {
        return lastRow == NONE ? count : Arrays.binarySearch(rows, 0, count, lastRow) + 1;
    }

    /** @param step has loops that stop at the {@linkplain #endOf ends} of this budget */
    BatchOperator around(Step step, BatchOperator next) {
        Column[] columns = results.columns();
        return new BatchSizer(results.shape()).around(columns, next, sized -> batch -> {
            for (int from = 0, count; from < batch.count(); from += count) {
                Batch rest = batch.part(from, batch.count());
                begin();
                Batch made = step.of(rest);
                count = taken(rest.rows(), rest.count());
                if (from == 0 && count < batch.count()) {
                    made.load();
                }
                sized.accept(made.part(0, count));
                if (lastRow != NONE) {
                    BatchSizer.forget(columns, rest.rows(), count);
                }
            }
        });
    }
}
