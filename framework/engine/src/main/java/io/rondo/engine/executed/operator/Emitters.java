package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.BranchCopies;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.UntypedCopies;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Connects the operators of a task. */
public final class Emitters {
    private Emitters() {}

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
        return copying(types, UntypedCopies::of, out);
    }

    /** The same for one of several consumers, which must not change what has no copy. */
    static Emitter<Object, Object> copyingForBranch(StepTypes types, Emitter<Object, Object> out) {
        BranchCopies copies = new BranchCopies();
        Emitter<Object, Object> copying = copying(types, copies, out);
        return (key, value) -> {
            copying.emit(key, value);
            copies.requireUnchanged();
        };
    }

    /** @param untyped copies what has no codec */
    private static Emitter<Object, Object> copying(
            StepTypes types, UnaryOperator<Object> untyped, Emitter<Object, Object> out) {
        Optional<UnaryOperator<Object>> keys = copies(types.keys(), untyped);
        Optional<UnaryOperator<Object>> values = copies(types.values(), untyped);
        if (keys.isEmpty() && values.isEmpty()) {
            return out;
        }
        UnaryOperator<Object> copyKey = keys.orElse(UnaryOperator.identity());
        UnaryOperator<Object> copyValue = values.orElse(UnaryOperator.identity());
        return (key, value) -> out.emit(copyKey.apply(key), copyValue.apply(value));
    }

    /** Empty for a type that needs none. */
    static Optional<UnaryOperator<Object>> copies(Supplier<DataType> type) {
        return copies(type, UntypedCopies::of);
    }

    private static Optional<UnaryOperator<Object>> copies(Supplier<DataType> type, UnaryOperator<Object> untyped) {
        try {
            if (type.get().isOpen()) {
                return Optional.of(untyped); // its elements may have no codec
            } else if (type.get().type() == Map.Entry.class) { // its codec would change its class
                UnaryOperator<Object> keys = copiesOfArgument(type.get(), 0, untyped);
                UnaryOperator<Object> values = copiesOfArgument(type.get(), 1, untyped);
                return Optional.of(pair -> UntypedCopies.ofPair((Map.Entry<?, ?>) pair, keys, values));
            }
            return Optional.of(type.get()).filter(Copies::needed).map(Copies::ofDeclared);
        } catch (IllegalPlan | NoCodecException e) {
            return Optional.of(untyped); // within a stage, records need no codec
        }
    }

    private static UnaryOperator<Object> copiesOfArgument(DataType type, int index, UnaryOperator<Object> untyped) {
        return type.arguments().isEmpty()
                ? untyped
                : copies(() -> type.arguments().get(index), untyped).orElse(UnaryOperator.identity());
    }
}
