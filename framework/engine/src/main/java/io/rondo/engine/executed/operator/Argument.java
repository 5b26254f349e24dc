package io.rondo.engine.executed.operator;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.DecimalFormula;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.analysis.Accessors;
import io.rondo.engine.planned.analysis.FormulaTracer;
import io.rondo.engine.planned.analysis.NeededComponents;
import io.rondo.engine.recorded.graph.Form;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a function of one parameter needs of a batch's values.
 *
 * @param shape has only the components that it reads, so that the others are decoded for fewer rows
 * @param component the one that it returns, if it does nothing else
 * @param decimals null unless it is decimal arithmetic on components
 */
record Argument(Function1<Object, Object> function, Shape shape, OptionalInt component, DecimalResults decimals) {
    static Argument of(Function1<Object, Object> function, Shape values) {
        if (!values.isRecord()) {
            return new Argument(function, values, OptionalInt.empty(), null);
        }
        Shape read = values.with(NeededComponents.readBy(function, 0, values.type()));
        OptionalInt component = Accessors.componentOf(function, values.type());
        Optional<DecimalFormula> formula =
                component.isPresent() ? Optional.empty() : FormulaTracer.of(function, values.type());
        return new Argument(
                function,
                read,
                component,
                formula.isPresent() ? new DecimalResults(function, formula.get(), read) : null);
    }

    /** The shape of the function's results, if these are a component's column or a formula's. Null otherwise. */
    Shape resultsAsColumn() {
        if (component.isEmpty()) {
            return decimals == null ? null : DecimalResults.SHAPE;
        }
        Shape results =
                Shape.of(DataType.of(shape.columns().get(component.getAsInt())).type());
        return results.isRecord() || results.width() == 0 ? null : results;
    }

    /** That column. The function is called only for a value that is null, to fail as it would. */
    Column[] results(Batch batch, Cursor cursor) throws Exception {
        if (decimals != null) {
            return decimals.of(batch, cursor);
        }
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

    /** The values with only the components that some functions read. */
    static Shape readBy(List<Form.Reader> readers, Shape values) {
        return values.isRecord() ? values.with(NeededComponents.readByAll(readers, values.type())) : values;
    }
}
