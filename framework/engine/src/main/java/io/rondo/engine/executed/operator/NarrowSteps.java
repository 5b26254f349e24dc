package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.BatchEnd;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.FilterLoop;
import io.rondo.engine.data.loop.MapLoop;
import io.rondo.engine.data.loop.MapperLoop;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.RowSetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.PassingColumns.Computation;
import io.rondo.engine.planned.analysis.NeededComponents;
import io.rondo.engine.planned.physical.Layout;
import java.util.List;

/**
 * The steps that work on one record after the other, and keep nothing.
 *
 * @param lent null unless the step's function may borrow cores
 */
record NarrowSteps(Cursor cursor, LentCalls lent) {
    NarrowSteps(Cursor cursor) {
        this(cursor, null);
    }

    private void run(
            Batch batch, RowGetter keys, RowGetter values, LentCalls.Loop loop, LentCalls.Results results, BatchEnd end)
            throws Exception {
        batch.enter(cursor);
        if (lent == null) {
            loop.run(batch.rows(), batch.count());
        } else {
            lent.run(batch, keys, values, loop, results, end);
        }
    }

    /** The rows of a batch that have passed a filter so far. */
    private static final class Kept implements LentCalls.Results {
        final int[] rows = new int[Column.BATCH_ROWS];
        int count;

        @Override
        public void set(int row, Object passes) {
            rows[count] = row;
            count += (Boolean) passes ? 1 : 0;
        }

        void addPassing(FilterLoop loop, int[] tested, int number, Cursor cursor) throws Exception {
            int[] target = count == 0 ? rows : new int[number];
            int passed = loop.run(tested, number, target, cursor);
            if (count > 0) {
                System.arraycopy(target, 0, rows, count, passed);
            }
            count += passed;
        }
    }

    /** Columns for a batch of results, with their setter. */
    record Results(Shape shape, Column[] columns, RowSetter setter) {
        static Results of(Shape shape) {
            return in(shape.allocate(Column.BATCH_ROWS), shape);
        }

        static Results in(Column[] columns, Shape shape) {
            RowSetter setter = shape.setter();
            setter.bind(columns, Column.BATCH_ROWS);
            return new Results(shape, columns, setter);
        }
    }

    BatchOperator filter(Function1<Object, Object> test, Shape values, BatchOperator next) {
        return filter(test, values, false, next);
    }

    /** @param stops whether a batch ends at its first row that does not pass */
    BatchOperator filter(Function1<Object, Object> test, Shape values, boolean stops, BatchOperator next) {
        Shape read = readUnlessThrown(test, values);
        RowGetter getter = read.getter();
        FilterLoop loop = FilterLoop.of(test, getter, stops);
        Kept kept = new Kept();
        LentCalls.Loop compiled = (rows, count) -> {
            kept.addPassing(loop, rows, count, cursor);
            return false;
        };
        return batch -> {
            getter.bind(batch.values(read));
            kept.count = 0;
            try {
                run(batch, null, getter, compiled, kept, null);
            } catch (Exception | Error e) {
                repeatWithWholeRow(test, values, batch);
                throw e;
            }
            if (kept.count > 0) {
                next.accept(batch.withRows(kept.rows, kept.count));
            }
        };
    }

    private static Shape readUnlessThrown(Function1<Object, Object> function, Shape values) {
        return values.isRecord() ? values.with(NeededComponents.readUnlessThrownBy(function, values.type())) : values;
    }

    /** Lets a function throw again, if its record has lacked components that the exception's message may show. */
    private void repeatWithWholeRow(Function1<Object, Object> function, Shape values, Batch batch) throws Exception {
        if (!readUnlessThrown(function, values)
                .components()
                .equals(Argument.of(function, values).shape().components())) {
            function.apply(batch.value(values, cursor.row));
        }
    }

    BatchOperator keyBy(Function1<Object, Object> function, Shape values, Shape keys, BatchOperator next) {
        return keyBy(function, values, keys, true, next);
    }

    /** @param cuts whether a batch of large keys may go on in parts */
    BatchOperator keyBy(
            Function1<Object, Object> function, Shape values, Shape keys, boolean cuts, BatchOperator next) {
        Argument argument = Argument.of(function, values);
        // Only a setter gives all NaNs the same bits, as keys need them.
        boolean asIs = argument.resultsAsColumn() == keys && keys.type() != Double.class && keys.type() != Float.class;
        if (asIs) {
            return batch -> next.accept(batch.withKeys(argument.results(batch, cursor)));
        }
        Results results = Results.of(keys);
        ResultBudget budget = cuts ? new ResultBudget(results, cursor) : null;
        Computation computation = computation(function, argument.shape(), results, budget);
        ResultBudget.Step keying =
                batch -> batch.withKeys(batch.withValues(computation.of(batch)).values(keys));
        return cuts ? budget.around(keying, next) : batch -> next.accept(keying.of(batch));
    }

    BatchOperator map(Function1<Object, Object> function, Shape values, Shape mapped, BatchOperator next) {
        Results results = Results.of(mapped);
        ResultBudget budget = new ResultBudget(results, cursor);
        Computation computation = computation(function, values, results, budget);
        return budget.around(batch -> batch.withValues(computation.of(batch)), next);
    }

    /**
     * The components that the function only copies pass it by.
     *
     * @param budget null to take each batch whole
     */
    private Computation computation(
            Function1<Object, Object> function, Shape values, Results results, ResultBudget budget) {
        return PassingColumns.around(
                function,
                List.of(values),
                results,
                (read, stored) -> apply(function, read, stored.setter, budget == null ? null : budget.endOf(stored)));
    }

    private BatchOperator apply(Function1<Object, Object> function, Shape values, RowSetter results, BatchEnd end) {
        Shape read = readUnlessThrown(function, values);
        RowGetter getter = read.getter();
        MapLoop loop = MapLoop.of(function, getter, results).until(end);
        return batch -> {
            getter.bind(batch.values(read));
            try {
                run(batch, null, getter, (rows, count) -> loop.run(rows, count, cursor), results::set, end);
            } catch (Exception | Error e) {
                repeatWithWholeRow(function, values, batch);
                throw e;
            }
        };
    }

    BatchOperator mapWithKey(Function2<Object, Object, Object> function, Layout in, Shape mapped, BatchOperator next) {
        RowGetter keys = in.keys().getter();
        RowGetter values = in.values().getter();
        Results results = Results.of(mapped);
        ResultBudget budget = new ResultBudget(results, cursor);
        BatchEnd end = budget.endOf(results);
        PairLoop loop = PairLoop.of(function, keys, values, results.setter).until(end);
        ResultBudget.Step mapping = batch -> {
            keys.bind(batch.keys(in.keys()));
            values.bind(batch.values(in.values()));
            run(
                    batch,
                    keys,
                    values,
                    (rows, count) -> loop.run(rows, rows, rows, count, cursor),
                    results.setter::set,
                    end);
            return batch.withValues(results.columns);
        };
        return budget.around(mapping, next);
    }

    /** Gives single records to a mapper. */
    BatchOperator through(Mapper<Object, Object, Object, Object> mapper, Layout in, Emitter<Object, Object> out) {
        RowGetter keys = in.keys().getter();
        RowGetter values = in.values().getter();
        MapperLoop loop = MapperLoop.of(mapper, keys, values, out);
        return batch -> {
            keys.bind(batch.keys(in.keys()));
            values.bind(batch.values(in.values()));
            loop.run(batch.rows(), batch.count(), batch.enter(cursor));
        };
    }

    /** Gives single records to an emitter. */
    BatchOperator into(Layout in, Emitter<Object, Object> out) {
        return through((key, value, emitter) -> emitter.emit(key, value), in, out);
    }
}
