package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;

/** One left record of a join and its matches, whether a table or a merge has found them. */
abstract class Matches {
    private final JoinType type;
    private final Function2<Object, Object, Object> function;
    private final Emitter<Object, Object> out;

    Matches(Action.Join join, Emitter<Object, Object> out) {
        this.type = join.type();
        this.function = join.function();
        this.out = out;
    }

    abstract Object key();

    /** The left value, as no earlier call of the function has changed it. */
    abstract Object left();

    abstract boolean hasNext();

    abstract Object next();

    /** Emits the results of the left record. */
    final void emit(boolean hasMatch) throws Exception {
        switch (type.ofLeft(hasMatch)) {
            case NOTHING -> {}
            case ITSELF -> out.emit(key(), left());
            case PAIR_WITH_NULL -> out.emit(key(), function.apply(left(), null));
            case PAIRS -> {
                while (hasNext()) {
                    Object match = next();
                    out.emit(key(), function.apply(left(), match));
                }
            }
            case GROUPS -> throw new IllegalStateException("a cogroup has no result for a single record");
        }
    }
}
