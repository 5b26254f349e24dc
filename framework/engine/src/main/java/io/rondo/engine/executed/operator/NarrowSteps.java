package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.engine.data.batch.Column;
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

    private void run(Batch batch, RowGetter keys, RowGetter values, LentCalls.Loop loop, LentCalls.Results results)
            throws Exception {
        batch.enter(cursor);
        if (lent == null) {
            loop.run(batch.rows(), batch.count());
        } else {
            lent.run(batch, keys, values, loop, results);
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
    record Results(Column[] columns, RowSetter setter) {
        static Results of(Shape shape) {
            Results results = new Results(shape.allocate(Column.BATCH_ROWS), shape.setter());
            results.setter.bind(results.columns, Column.BATCH_ROWS);
            return results;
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
        LentCalls.Loop compiled = (rows, count) -> kept.addPassing(loop, rows, count, cursor);
        return batch -> {
            getter.bind(batch.values(read));
            kept.count = 0;
            try {
                run(batch, null, getter, compiled, kept);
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
        Argument argument = Argument.of(function, values);
        // Only a setter gives all NaNs the same bits, as keys need them.
        boolean asIs = argument.resultsAsColumn() == keys && keys.type() != Double.class && keys.type() != Float.class;
        if (asIs) {
            return batch -> next.accept(batch.withKeys(argument.results(batch, cursor)));
        }
        Computation computation = computation(function, argument.shape(), keys, Results.of(keys));
        return batch -> next.accept(
                batch.withKeys(batch.withValues(computation.of(batch)).values(keys)));
    }

    BatchOperator map(Function1<Object, Object> function, Shape values, Shape mapped, BatchOperator next) {
        Results results = Results.of(mapped);
        Computation computation = computation(function, values, mapped, results);
        return new BatchSizer(mapped)
                .around(results.columns, next, sized -> batch -> sized.accept(batch.withValues(computation.of(batch))));
    }

    /** The components that the function only copies pass it by. */
    private Computation computation(Function1<Object, Object> function, Shape values, Shape shape, Results results) {
        return PassingColumns.around(
                function, List.of(values), shape, results, (read, setter) -> apply(function, read, setter));
    }

    private BatchOperator apply(Function1<Object, Object> function, Shape values, RowSetter results) {
        Shape read = readUnlessThrown(function, values);
        RowGetter getter = read.getter();
        MapLoop loop = MapLoop.of(function, getter, results);
        return batch -> {
            getter.bind(batch.values(read));
            try {
                run(batch, null, getter, (rows, count) -> loop.run(rows, count, cursor), results::set);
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
        PairLoop loop = PairLoop.of(function, keys, values, results.setter);
        return new BatchSizer(mapped).around(results.columns, next, sized -> batch -> {
            keys.bind(batch.keys(in.keys()));
            values.bind(batch.values(in.values()));
            run(batch, keys, values, (rows, count) -> loop.run(rows, rows, rows, count, cursor), results.setter::set);
            sized.accept(batch.withValues(results.columns));
        });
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
