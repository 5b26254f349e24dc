package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Aggregate;
import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Keeps a state of another aggregate for each column that has had a value. For one thread. */
final class Pivot {
    private static final String VERB = "pivot";

    private final List<?> columns;
    private final Statistic inner;
    private final Delimited<Object> codec;

    /** What the other aggregate has extracted from a value, and the position of the value's column. */
    private record Cell(int column, Object extracted) {}

    private static final class States extends Spillable {
        /** The bytes of an entry with a small state. */
        private static final int ENTRY = 80;

        private final Map<Integer, Object> byColumn = new TreeMap<>();
        private long grown;
        private long spillable;

        void put(int column, Object state) {
            byColumn.put(column, state);
            weigh(state, 1);
        }

        /** @param sign -1 before a state changes, and 1 after */
        void weigh(Object state, int sign) {
            grown += sign * memoryOf(state);
            spillable += sign * Spillable.bytesOf(state);
        }

        @Override
        public long spillableBytes() {
            return spillable;
        }

        @Override
        public void spill(Spills spills) {
            for (Object state : byColumn.values()) {
                if (state instanceof Spillable values) {
                    weigh(values, -1);
                    values.spill(spills);
                    weigh(values, 1);
                }
            }
        }

        static long memoryOf(Object state) {
            return state instanceof Accumulator growing ? growing.memory() : 0;
        }

        @Override
        public long memory() {
            return OVERHEAD + (long) ENTRY * byColumn.size() + grown;
        }
    }

    private Pivot(Aggregate<?, ?> pivot, Spills spills) {
        this.columns = columnsOf(pivot);
        this.inner = Statistic.of(Extractions.inner(pivot), spills);
        this.codec = new Delimited<>(inner.states());
    }

    private static List<?> columnsOf(Aggregate<?, ?> pivot) {
        return (List<?>) pivot.arguments().get(1);
    }

    static Function1<Object, Object> extraction(
            Aggregate<?, ?> pivot, Function1<Object, Object> column, Function1<Object, Object> of) {
        Map<Object, Integer> positions = positions(ResultTypes.of(column, VERB), columnsOf(pivot));
        return value -> {
            Integer position = positions.get(column.apply(value));
            Object extracted = position == null ? null : of.apply(value);
            return extracted == null ? null : new Cell(position, extracted);
        };
    }

    private static Map<Object, Integer> positions(DataType type, List<?> columns) {
        if (columns.isEmpty()) {
            throw new IllegalPlan(
                    "pivot is given no columns. List the results of its function that are to be columns.");
        }
        // For an int and a long, the compiler infers their common superclass, and accepts the program.
        if (type.type() == Number.class
                || !columns.stream().allMatch(one -> one == null || type.type().isInstance(one))) {
            throw new IllegalPlan("The columns " + columns + " of pivot have another type than the results of its"
                    + " function. Write them in that type, such as 1L for a long.");
        }
        Map<Object, Integer> positions = new TreeMap<>(Orders.comparator(type, VERB));
        for (Object column : columns) {
            if (positions.put(column, positions.size()) != null) {
                throw new IllegalPlan("pivot is given the column " + column + " twice. Leave out one of the two.");
            }
        }
        return positions;
    }

    static Statistic statistic(Aggregate<?, ?> aggregate, Spills spills) {
        Pivot pivot = new Pivot(aggregate, spills);
        return Statistic.ofStates(
                pivot::start,
                pivot::merge,
                new FunctionCodec<>(
                        pivot.columns.size() + " of " + pivot.codec.name(), false, pivot::write, pivot::read),
                pivot::finish,
                () -> pivot.finish(new States()),
                new DataType(Map.class, List.of(ResultTypes.of(aggregate.of(), VERB), pivot.inner.type())));
    }

    private Object start(Object extracted) throws Exception {
        Cell cell = (Cell) extracted;
        States states = new States();
        states.put(cell.column, inner.start().apply(cell.extracted));
        return states;
    }

    private States merge(States states, States others) {
        others.byColumn.forEach((column, other) -> {
            Object own = states.byColumn.get(column);
            states.weigh(own, -1);
            Object merged = own == null ? other : inner.merge().combine(own, other);
            states.put(column, Objects.requireNonNull(merged, "a fold has returned null"));
        });
        return states;
    }

    private Object finish(States states) throws Exception {
        Map<Object, Object> results = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            results.put(columns.get(i), inner.result(states.byColumn.get(i)));
        }
        return results;
    }

    private void write(States states, ByteOutput out) {
        states.byColumn.forEach((column, state) -> {
            out.writeLength(column);
            codec.write(state, out);
        });
    }

    private States read(ByteInput in) {
        States states = new States();
        while (in.remaining() > 0) {
            states.put(in.readLength(), codec.read(in));
        }
        return states;
    }
}
