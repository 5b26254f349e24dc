package io.rondo.formats.table;

import io.rondo.api.Function1;
import io.rondo.engine.data.codec.ColumnFunction;
import io.rondo.engine.planned.analysis.AskedColumns;
import io.rondo.engine.planned.analysis.Effects;
import io.rondo.engine.planned.analysis.Effects.Effect;
import io.rondo.engine.recorded.Projection;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A step of {@link Rows} that copies or converts columns, and may compute one. It makes no class for its rows until asked. */
final class RowProjection implements Projection {
    final Schema from;
    final Schema to;
    final int[] sources;
    final int computed;
    final Optional<Function1<Object, Object>> computation;

    /**
     * @param sources for each column of the result, that of the argument; or -1
     * @param computed the column that gets the computed value; or -1
     * @throws io.rondo.api.IllegalPlan if the rows do not fit
     */
    RowProjection(
            Schema from, Schema to, int[] sources, int computed, Optional<Function1<Object, Object>> computation) {
        this.from = from;
        this.to = to;
        this.sources = sources;
        this.computed = computed;
        this.computation = computation;
        GeneratedRows.checkWidth(to);
        for (int column = 0; column < sources.length; column++) {
            if (column != computed && !keepsShape(column)) {
                check(column);
            }
        }
    }

    private void check(int column) {
        typeOf(to, column); // refuses a pattern that does not suit the type
        try {
            if (sources[column] >= 0) {
                converter(column);
            }
        } catch (BadValue e) {
            throw from.refusal("The rows do not fit the schema: "
                    + e.in(to.members().get(column).name()).getMessage());
        }
    }

    boolean keepsShape(int column) {
        return sources[column] >= 0
                && to.members()
                        .get(column)
                        .shape()
                        .equals(from.members().get(sources[column]).shape());
    }

    /** Whether a column with a source gets the very same scalar. */
    boolean copies(int column) {
        return to.members().get(column).shape() instanceof Shape.Scalar
                && (keepsShape(column) || RowConversion.isSame(typeOf(from, sources[column]), typeOf(to, column)));
    }

    /** For the values of a column with a source. */
    UnaryOperator<Object> converter(int column) {
        return RowConversion.converter(typeOf(from, sources[column]), typeOf(to, column));
    }

    /** From a class with this column alone. Columns share it unless they have a pattern, whose refusal names them. */
    private static ColumnType typeOf(Schema schema, int column) {
        Member member = schema.members().get(column);
        String name = Shapes.innermost(member.shape()).pattern().isEmpty() ? "value" : member.name();
        Schema alone = Shapes.withMembers(schema, List.of(new Member(name, member.shape())));
        return RowType.of(alone.rowClass()).fields().get(0).type();
    }

    @Override
    public Class<?> result() {
        return to.rowClass();
    }

    @Override
    public boolean canMerge() {
        return computation.isEmpty() || AskedColumns.by(computation.get()).isPresent();
    }

    @Override
    public boolean hasEffects() {
        if (computation.isEmpty()) {
            return false;
        }
        Effects effects = Effects.of(List.of(computation.get()));
        return effects.shared().isPresent()
                || effects.useOfTask().isPresent()
                || Stream.of(Effect.READ_COUNTER, Effect.HOLD_BUFFER, Effect.COMPARE_REFERENCES, Effect.ASK_FOR_INPUT)
                        .anyMatch(effects::may);
    }

    @Override
    public ColumnFunction after(List<Projection> earlier) {
        if (earlier.isEmpty()) {
            return new RowConversion(RowType.of(from.rowClass()), RowType.of(to.rowClass()), sources, computed)
                    .asFunction(computation);
        }
        return MergedProjections.of(Stream.concat(earlier.stream(), Stream.of(this))
                .map(RowProjection.class::cast)
                .toList());
    }
}
