package io.rondo.engine.executed.operator;

import io.rondo.api.Function2;
import io.rondo.engine.data.loop.BatchEnd;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.RowSetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.PassingColumns.Computation;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.engine.recorded.graph.Form;
import java.io.IOException;
import java.util.List;

/**
 * Calls a function for the values of sorted rows, and for what a window or an as-of join has found for each.
 *
 * @param found gives the function's second argument for a row of the present batch
 */
record RowResults(
        Function2<Object, Object, Object> function, Shape values, RowGetter found, Cursor cursor, Naming naming) {
    /** Names the row at which the function has failed. */
    interface Naming {
        FailedAt failedAt(Batch batch, int row) throws IOException;
    }

    /** The components that the function only copies pass it by. */
    BatchOperator toColumns(Shape shape, BatchOperator next) {
        Shape read = Argument.readBy(List.of(new Form.Reader(function, 0)), values);
        NarrowSteps.Results results = NarrowSteps.Results.of(shape);
        ResultBudget budget = new ResultBudget(results, cursor);
        Computation computation = PassingColumns.around(
                function,
                List.of(read, Shape.of(Object.class)),
                results,
                (some, stored) -> loop(some, stored.setter(), budget.endOf(stored)));
        return budget.around(batch -> batch.withValues(computation.of(batch)), next);
    }

    private BatchOperator loop(Shape read, RowSetter results, BatchEnd end) {
        RowGetter getter = read.getter();
        PairLoop loop = PairLoop.of(function, getter, found, results).until(end);
        return batch -> {
            getter.bind(batch.values(read));
            try {
                loop.run(batch.rows(), batch.rows(), batch.rows(), batch.count(), batch.enter(cursor));
            } catch (Exception | Error e) {
                e.addSuppressed(naming.failedAt(batch, cursor.row));
                throw e;
            }
        };
    }
}
