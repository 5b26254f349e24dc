package io.rondo.engine.executed.operator;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.batch.DecimalFormula;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.MapLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import java.math.BigDecimal;

/** The results of a function that is a {@link DecimalFormula}. It is called only for a batch that the formula cannot take. */
final class DecimalResults {
    static final Shape SHAPE = Shape.of(BigDecimal.class);

    private final Function1<Object, Object> function;
    private final DecimalFormula formula;
    private final Shape values;
    private final Column[] compact = {Column.ofCompact(Compact.DECIMAL, Column.BATCH_ROWS)};

    // Made when they are first needed.
    private NarrowSteps.Results objects;
    private RowGetter getter;
    private MapLoop loop;

    DecimalResults(Function1<Object, Object> function, DecimalFormula formula, Shape values) {
        this.function = function;
        this.formula = formula;
        this.values = values;
    }

    Column[] of(Batch batch, Cursor cursor) throws Exception {
        Column[] columns = batch.values(values);
        if (values.nullsAmong(columns) == null && formula.evaluate(columns, batch.rows(), batch.count(), compact[0])) {
            return compact;
        }
        if (loop == null) {
            objects = NarrowSteps.Results.of(SHAPE);
            getter = values.getter();
            loop = MapLoop.of(function, getter, objects.setter());
        }
        getter.bind(columns);
        loop.run(batch.rows(), batch.count(), batch.enter(cursor));
        return objects.columns();
    }
}
