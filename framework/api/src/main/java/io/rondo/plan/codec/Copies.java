package io.rondo.plan.codec;

import java.util.function.UnaryOperator;

/** Copies values that user code could change while another step still needs them. */
public final class Copies {
    private Copies() {}

    /** Copies values of a type by its codec, or returns them as they are if they are immutable. For one thread. */
    public static UnaryOperator<Object> of(DataType type) {
        if (!needed(type)) {
            return UnaryOperator.identity();
        }
        Codec<Object> codec = Codecs.value(type);
        return value -> codec.decode(codec.encode(value));
    }

    /** Whether values of a type may change. */
    public static boolean needed(DataType type) {
        return !ImmutableTypes.isImmutableType(type.type());
    }
}
