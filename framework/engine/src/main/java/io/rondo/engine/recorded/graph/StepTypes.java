package io.rondo.engine.recorded.graph;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Pair;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The types of a step's records. They are found only when a codec or a schema needs them, since Java does not keep all.
 * A supplier throws an {@link IllegalPlan} that says how to make its type known.
 *
 * @param positions whether the keys say only where a record stood in its source
 */
public record StepTypes(Supplier<DataType> keys, Supplier<DataType> values, boolean positions) {
    public static StepTypes of(DataType keys, DataType values) {
        return new StepTypes(() -> keys, () -> values, false);
    }

    /** Types that cannot be found, for the reason that the message gives. */
    public static StepTypes unknown(String message) {
        Supplier<DataType> refusal = () -> {
            throw new IllegalPlan(message);
        };
        return new StepTypes(refusal, refusal, false);
    }

    public StepTypes withValues(Supplier<DataType> others) {
        return new StepTypes(keys, others, positions);
    }

    /** Empty if the type cannot be found, or not its type arguments. */
    public static Optional<DataType> known(Supplier<DataType> type) {
        try {
            DataType found = type.get();
            return found.isOpen() ? Optional.empty() : Optional.of(found);
        } catch (IllegalPlan unknown) {
            return Optional.empty();
        }
    }

    /** False too if the type of the keys is not known. */
    public boolean hasNoKeys() {
        return known(keys).filter(found -> found.type() == Void.class).isPresent();
    }

    /** False only if keys and values are known to be immutable. */
    public boolean mayChange() {
        try {
            return known(keys).map(Copies::needed).orElse(true)
                    || known(values).map(Copies::needed).orElse(true);
        } catch (NoCodecException unknown) {
            return true;
        }
    }

    /** Encodes whole records as {@link Pair}s. */
    public Codec<Object> pairs() {
        return Pair.codec(Codecs.value(keys.get()), Codecs.value(values.get()));
    }

    /** The class of the values, even if its type arguments are not known; Object if the program does not show it. */
    public Class<?> rawValueClass() {
        try {
            DataType found = values.get();
            return found.isOpen() && found.arguments().isEmpty() ? Object.class : found.type();
        } catch (IllegalPlan unknown) {
            return Object.class;
        }
    }

    /** The class of the values; Object if the program does not show it. */
    public Class<?> valueClass() {
        return known(values).orElse(DataType.of(Object.class)).type();
    }
}
