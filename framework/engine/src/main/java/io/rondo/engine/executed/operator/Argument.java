package io.rondo.engine.executed.operator;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.usage.Accessors;
import io.rondo.engine.planned.usage.NeededComponents;
import java.util.OptionalInt;

/**
 * What a function of one parameter needs of a batch's values.
 *
 * @param shape has only the components that it reads, so that the others are decoded for fewer rows
 * @param component the one that it returns, if it does nothing else
 */
record Argument(Function1<Object, Object> function, Shape shape, OptionalInt component) {
    static Argument of(Function1<Object, Object> function, Shape values) {
        return values.isRecord()
                ? new Argument(
                        function,
                        values.with(NeededComponents.readBy(function, 0, values.type())),
                        Accessors.componentOf(function, values.type()))
                : new Argument(function, values, OptionalInt.empty());
    }

    /** The shape of the function's results, if these are a component's column. Null otherwise. */
    Shape resultsAsColumn() {
        if (component.isEmpty()) {
            return null;
        }
        Shape results =
                Shape.of(DataType.of(shape.columns().get(component.getAsInt())).type());
        return results.isRecord() || results.width() == 0 ? null : results;
    }

    /** That column. The function is called only for a value that is null, to fail as it would. */
    Column[] results(Batch batch, Cursor cursor) throws Exception {
        Column[] columns = batch.values(shape);
        Column nulls = shape.nullsAmong(columns);
        for (int i = 0; nulls != null && i < batch.count(); i++) {
            if (shape.isNull(nulls, batch.rows()[i])) {
                batch.enter(cursor).row = batch.rows()[i];
                function.apply(null);
            }
        }
        return new Column[] {columns[component.getAsInt()]};
    }
}
