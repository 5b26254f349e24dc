package io.rondo.engine.data.codec;

import io.rondo.api.Function1;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * A function between rows whose classes are chosen at run time. It declares what the planner reads from the bytecode of
 * other functions.
 *
 * @param sources for each component of the result, the argument's component that it comes from, or {@link #NONE}. Empty
 *     if the function returns its argument.
 * @param converted the components of the result that are no plain copies of their sources
 * @param computation the user's function for a component without a source, or {@link Several}
 * @param maker makes the result of the argument and the computed value
 */
public record ColumnFunction(
        Class<?> result,
        List<Integer> sources,
        Set<Integer> converted,
        Optional<Function1<Object, Object>> computation,
        BinaryOperator<Object> maker)
        implements Function1<Object, Object> {
    public static final int NONE = -1;

    /**
     * The computation of merged projections. It holds the user's functions where the planner finds them.
     *
     * @param read the components of the argument that it may read
     */
    public record Several(List<Function1<Object, Object>> functions, Set<Integer> read, Caller caller)
            implements Function1<Object, Object> {
        /** Calls each function once, and lets none of them keep the row. */
        public interface Caller {
            Object call(List<Function1<Object, Object>> functions, Object row) throws Exception;
        }

        @Override
        public Object apply(Object row) throws Exception {
            return caller.call(functions, row);
        }
    }

    @Override
    public Object apply(Object row) throws Exception {
        return row == null
                ? null
                : maker.apply(row, computation.isPresent() ? computation.get().apply(row) : null);
    }
}
