package io.rondo.formats.table;

import io.rondo.api.Function1;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.engine.data.codec.ColumnFunction;
import io.rondo.engine.planned.analysis.AskedColumns;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Carries out neighbouring projections without the rows between them. Each value that one of them computes or converts
 * gets an element in an array. A <em>place</em> says where a column's value lies: the first places are the columns of the
 * argument, and the further ones are those elements. -1 stands for null.
 */
final class MergedProjections implements ColumnFunction.Several.Caller, BinaryOperator<Object>, Stateless {
    private interface Value {
        Object of(Row row, Object[] earlier, List<Function1<Object, Object>> functions) throws Exception;
    }

    private final int width;
    private final RowType<Row> result;
    private final List<Value> values = new ArrayList<>();

    /** Of the columns after the projections that have been added. */
    private int[] places;

    private MergedProjections(Schema from, Schema to) {
        this.width = from.members().size();
        this.result = RowType.of(to.rowClass());
        this.places = IntStream.range(0, width).toArray();
    }

    static ColumnFunction of(List<RowProjection> run) {
        var merged = new MergedProjections(run.get(0).from, run.get(run.size() - 1).to);
        List<Function1<Object, Object>> functions = new ArrayList<>();
        Set<Integer> read = new HashSet<>();
        for (RowProjection step : run) {
            merged.add(step, functions, read);
        }
        return new ColumnFunction(
                merged.result.javaClass(),
                Arrays.stream(merged.places)
                        .mapToObj(place -> merged.isOfArgument(place) ? place : ColumnFunction.NONE)
                        .toList(),
                Set.of(),
                Optional.of(new ColumnFunction.Several(List.copyOf(functions), Set.copyOf(read), merged)),
                merged);
    }

    /** @param read gets the columns of the argument that the step needs as objects */
    private void add(RowProjection step, List<Function1<Object, Object>> functions, Set<Integer> read) {
        int[] next = new int[step.sources.length];
        Arrays.setAll(next, column -> step.sources[column] < 0 ? -1 : places[step.sources[column]]);
        if (step.computation.isPresent()) {
            Optional<AskedColumns> asked = AskedColumns.by(step.computation.get());
            for (int column = 0; column < places.length; column++) {
                String name = step.from.members().get(column).name();
                if (isOfArgument(places[column])
                        && (asked.isEmpty() || asked.get().mayInclude(name))) {
                    read.add(places[column]);
                }
            }
            next[step.computed] = placeOf(computed(step, functions.size()));
            functions.add(step.computation.get());
        }
        for (int column = 0; column < next.length; column++) {
            int place = next[column];
            if (column == step.computed || place < 0 || step.copies(column)) {
                continue;
            } else if (isOfArgument(place)) {
                read.add(place);
            } else if (step.keepsShape(column)) {
                continue; // only the nested rows of the argument may have other classes, those of a reader
            }
            next[column] = placeOf(converted(step, column, place));
        }
        places = next;
    }

    private int placeOf(Value value) {
        values.add(value);
        return width + values.size() - 1;
    }

    private Value computed(RowProjection step, int function) {
        int[] visible = places;
        Class<?> type = Shapes.classOf(step.to.members().get(step.computed).shape());
        return (row, earlier, functions) -> {
            Object value = functions.get(function).apply(new View(step.from, visible, this, row, earlier));
            if (value != null && !type.isInstance(value)) {
                refuse(step, value);
            }
            return value;
        };
    }

    /** Lets the class of the step's rows say what is wrong with a computed value. */
    private static void refuse(RowProjection step, Object value) {
        Object[] columns = new Object[step.sources.length];
        columns[step.computed] = value;
        try {
            RowType.of(step.to.rowClass()).create(columns);
        } catch (BadValue e) {
            throw misfit(step, e);
        }
    }

    private Value converted(RowProjection step, int column, int place) {
        UnaryOperator<Object> converter = step.converter(column);
        return (row, earlier, functions) -> {
            Object value = at(place, row, earlier);
            try {
                return value == null ? null : converter.apply(value);
            } catch (BadValue e) {
                throw misfit(step, e.in(step.to.members().get(column).name()));
            }
        };
    }

    private static RuntimeException misfit(RowProjection step, BadValue cause) {
        return RowConversion.misfit(step.from, RowType.of(step.to.rowClass()), cause);
    }

    private boolean isOfArgument(int place) {
        return place >= 0 && place < width;
    }

    private Object at(int place, Row row, Object[] made) {
        return place < 0 ? null : place < width ? row.get(place) : made[place - width];
    }

    @Override
    public Object call(List<Function1<Object, Object>> functions, Object row) throws Exception {
        Object[] made = new Object[values.size()];
        for (int i = 0; i < made.length; i++) {
            made[i] = values.get(i).of((Row) row, made, functions);
        }
        return made;
    }

    @Override
    public Object apply(Object row, Object made) {
        Object[] columns = new Object[places.length];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = at(places[i], (Row) row, (Object[]) made);
        }
        return result.create(columns);
    }

    /** The row that a function gets. It never changes, since each element is set once. */
    @SuppressWarnings("ArrayRecordComponent") // no function that gets one compares it
    private record View(Schema schema, int[] places, MergedProjections merged, Row row, Object[] made) implements Row {
        @Override
        public Object get(int position) {
            if (position < 0 || position >= places.length) {
                throw new IndexOutOfBoundsException(position);
            }
            return merged.at(places[position], row, made);
        }
    }
}
