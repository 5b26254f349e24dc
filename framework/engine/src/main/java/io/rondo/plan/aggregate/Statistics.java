package io.rondo.plan.aggregate;

import io.rondo.api.Aggregate;
import io.rondo.api.Function1;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.codec.DataType;
import io.rondo.plan.codec.Delimited;
import io.rondo.plan.codec.ValueCodec;
import java.util.ArrayList;
import java.util.List;

/** Computes several aggregates in one pass. */
public final class Statistics {
    private final List<Column> columns = new ArrayList<>();
    private final StringBuilder name = new StringBuilder("aggregate");

    private record Column(Function1<Object, Object> of, Statistic statistic, Delimited<Object> codec) {}

    /** A state for each aggregate; null while it has seen nothing but nulls. */
    private static final class Row implements Accumulator {
        private final Object[] states;

        Row(int columns) {
            states = new Object[columns];
        }
    }

    /** @throws io.rondo.api.IllegalPlan if the results of a function cannot be aggregated so */
    @SuppressWarnings("unchecked")
    public Statistics(List<? extends Aggregate<?, ?>> aggregates) {
        for (Aggregate<?, ?> aggregate : aggregates) {
            Statistic statistic = Statistic.of(aggregate);
            columns.add(new Column(
                    (Function1<Object, Object>) aggregate.of(), statistic, new Delimited<>(statistic.states())));
            name.append(' ').append(aggregate.kind()).append(' ').append(statistic.type());
        }
    }

    /** The type of an aggregate's results. */
    public static DataType typeOf(Aggregate<?, ?> aggregate) {
        return Statistic.of(aggregate).type();
    }

    /** @param result makes a group's result of those of its aggregates */
    public Aggregation aggregation(Function1<Object[], Object> result) {
        return new Aggregation(
                this::start,
                this::merge,
                new ValueCodec<>(name.toString(), this::write, this::read),
                (key, row, out) -> out.emit(key, result.apply(finish((Row) row))));
    }

    private Object start(Object value) throws Exception {
        Row row = new Row(columns.size());
        for (int i = 0; i < row.states.length; i++) {
            Object found = columns.get(i).of.apply(value);
            row.states[i] =
                    found == null ? null : columns.get(i).statistic.start().apply(found);
        }
        return row;
    }

    private Object merge(Object left, Object right) {
        Object[] states = ((Row) left).states;
        for (int i = 0; i < states.length; i++) {
            Object other = ((Row) right).states[i];
            if (other != null) {
                states[i] = states[i] == null
                        ? other
                        : columns.get(i).statistic.merge().apply(states[i], other);
            }
        }
        return left;
    }

    private Object[] finish(Row row) {
        Object[] results = new Object[columns.size()];
        for (int i = 0; i < results.length; i++) {
            Statistic statistic = columns.get(i).statistic;
            results[i] = row.states[i] == null
                    ? statistic.ofNothing()
                    : statistic.finish().apply(row.states[i]);
        }
        return results;
    }

    private void write(Object row, ByteOutput out) {
        for (int i = 0; i < columns.size(); i++) {
            columns.get(i).codec.write(((Row) row).states[i], out);
        }
    }

    private Object read(ByteInput in) {
        Row row = new Row(columns.size());
        for (int i = 0; i < row.states.length; i++) {
            row.states[i] = columns.get(i).codec.read(in);
        }
        return row;
    }
}
