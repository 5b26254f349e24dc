package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Aggregated;
import io.rondo.api.Combiner;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.ColumnFold;
import io.rondo.engine.data.loop.Shape;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An {@link Aggregation}, taken apart so that its states can be held in columns.
 *
 * @param partial makes the aggregation's partial result of the parts' states, and does not keep the array
 * @param result makes a group's result of its key and the parts' results, and does not keep the array; empty if it is
 *     the result of the only part
 * @param ranking of a top, which keeps whole values and has no parts
 */
public record Columnar(
        List<Part> parts,
        Function1<Object[], Object> partial,
        Optional<Function2<Object, Object[], Object>> result,
        Optional<Ranking> ranking) {
    public Columnar(
            List<Part> parts,
            Function1<Object[], Object> partial,
            Optional<Function2<Object, Object[], Object>> result) {
        this(parts, partial, result, Optional.empty());
    }

    /** A {@code result} that gives the key and an {@link Aggregated} to a function of the user's, and does nothing else. */
    public record ByName(Object function, Function2<Object, Object[], Object> result)
            implements Function2<Object, Object[], Object> {
        @Override
        public Object apply(Object key, Object[] all) throws Exception {
            return result.apply(key, all);
        }
    }

    /**
     * Keeps the values of each group that have the largest ranks.
     *
     * @param order of the ranks, ascending and with null first
     * @param ties of two values with equal ranks, it puts the one to keep first
     */
    public record Ranking(
            int count,
            Function1<Object, Object> rank,
            Shape ranks,
            Comparator<Object> order,
            Comparator<Object> ties) {}

    /** Merges whole values, which lie in columns of the given shape. */
    public static Columnar ofValues(Combiner<Object> merge, Shape states) {
        Function1<Object, Object> present = value -> Objects.requireNonNull(value, "a value to be folded is null");
        Part part = new Part(
                present, Statistic.SAME, merge, states, Statistic.SAME, DataType.of(states.type()), Optional.empty());
        return new Columnar(List.of(part), all -> all[0], Optional.empty());
    }

    /**
     * One aggregate. Its functions run in a loop of their own for each combination of their classes, so they are
     * quickest if they call no further function object.
     *
     * @param of the user's function of a value; results that are null are skipped
     * @param start makes the state of one such result
     * @param state quickest as a box or a record of primitives; mutable ones belong to the table
     * @param finish makes the result of a state, which is null if all values were skipped
     * @param type of the result
     * @param inPlace a quicker way to the same states, for results of {@code of} that lie in a column
     */
    public record Part(
            Function1<Object, Object> of,
            Function1<Object, Object> start,
            Combiner<Object> merge,
            Shape state,
            Function1<Object, Object> finish,
            DataType type,
            Optional<ColumnFold> inPlace) {}
}
