package io.rondo.engine.executed.task;

import io.rondo.api.Emitter;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.executed.operator.Unchecked;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Connects the operators of a task. */
public final class Emitters {
    private Emitters() {}

    /** Gives each record to a mapper. */
    static Emitter<Object, Object> through(Mapper<Object, Object, Object, Object> mapper, Emitter<Object, Object> out) {
        return (key, value) -> {
            try {
                mapper.map(key, value, out);
            } catch (Exception e) {
                throw Unchecked.rethrow(e);
            }
        };
    }

    /** Gives each record to all emitters, in their order. */
    static Emitter<Object, Object> toAll(List<Emitter<Object, Object>> all) {
        if (all.size() == 1) {
            return all.get(0);
        }
        return (key, value) -> {
            for (int i = 0; i < all.size(); i++) {
                all.get(i).emit(key, value);
            }
        };
    }

    /** Gives copies of mutable records. */
    public static Emitter<Object, Object> copying(StepTypes types, Emitter<Object, Object> out) {
        Optional<UnaryOperator<Object>> keys = copies(types.keys());
        Optional<UnaryOperator<Object>> values = copies(types.values());
        if (keys.isEmpty() && values.isEmpty()) {
            return out;
        }
        UnaryOperator<Object> copyKey = keys.orElse(UnaryOperator.identity());
        UnaryOperator<Object> copyValue = values.orElse(UnaryOperator.identity());
        return (key, value) -> out.emit(copyKey.apply(key), copyValue.apply(value));
    }

    /** Empty for a type that needs none. */
    static Optional<UnaryOperator<Object>> copies(Supplier<DataType> type) {
        try {
            if (type.get().isOpen()) {
                return Optional.of(UntypedCopies::of); // its elements may have no codec
            } else if (type.get().type() == Map.Entry.class) { // its codec would change its class
                UnaryOperator<Object> keys = copiesOfArgument(type.get(), 0);
                UnaryOperator<Object> values = copiesOfArgument(type.get(), 1);
                return Optional.of(pair -> UntypedCopies.ofPair((Map.Entry<?, ?>) pair, keys, values));
            }
            return Optional.of(type.get()).filter(Copies::needed).map(Copies::of);
        } catch (IllegalPlan | NoCodecException e) {
            return Optional.of(UntypedCopies::of); // within a stage, records need no codec
        }
    }

    private static UnaryOperator<Object> copiesOfArgument(DataType type, int index) {
        return type.arguments().isEmpty()
                ? UntypedCopies::of
                : copies(() -> type.arguments().get(index)).orElse(UnaryOperator.identity());
    }
}
