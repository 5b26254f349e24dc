package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Combiner;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Connects the aggregates of a plan with the scratch files of the task that runs them. Whoever collects a whole group
 * lets its values spill once they outgrow a limit. That limit is fixed at submission, since it decides where a table is
 * cut, and thus the order of its groups.
 *
 * <p>Nothing spills until a task has been bound. For that task's thread: no aggregate runs on a lent one.
 */
public final class Spills {
    /** Fewer values are not worth a file, however small the task's buffers are. */
    public static final long MIN_BYTES = 64 << 10;

    private final List<SpilledValues> numbered = new ArrayList<>();
    private final Map<SpilledValues, Integer> numbers = new IdentityHashMap<>();

    /** Null until a task has been bound. */
    private Supplier<SpilledValues> scratch;

    private long maxBytes = Long.MAX_VALUE;

    /**
     * @param scratch makes empty multisets
     * @param maxBytes the memory for the values of a group that is in no table
     */
    public void bind(Supplier<SpilledValues> scratch, long maxBytes) {
        this.scratch = scratch;
        this.maxBytes = maxBytes;
    }

    /**
     * Spills a group's state if it has outgrown its part of the memory.
     *
     * @param states how many states of the group share that memory
     */
    public void limit(Object state, int states) {
        long bytes = Spillable.bytesOf(state);
        if (bytes > MIN_BYTES && bytes * states > maxBytes) {
            ((Spillable) state).spill(this);
        }
    }

    /** The same merge, with that limit on its result. A large state spills before it is added, which saves its copy. */
    Combiner<Object> limiting(Combiner<Object> merge) {
        return (left, right) -> {
            limit(right, 2);
            Object merged = merge.combine(left, right);
            limit(merged, 1);
            return merged;
        };
    }

    boolean isBound() {
        return scratch != null;
    }

    SpilledValues create() {
        return scratch.get();
    }

    /** Stands for the values in the encoding of their state. An attempt that runs again gives the same numbers. */
    int numberOf(SpilledValues values) {
        return numbers.computeIfAbsent(values, first -> {
            numbered.add(first);
            return numbered.size() - 1;
        });
    }

    SpilledValues withNumber(int number) {
        return numbered.get(number);
    }
}
