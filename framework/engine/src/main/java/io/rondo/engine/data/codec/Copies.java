package io.rondo.engine.data.codec;

import io.rondo.api.codec.ByteView;
import java.util.function.UnaryOperator;

/** Copies values that user code could change while another step still needs them. */
public final class Copies {
    private Copies() {}

    /** Copies values of a type by its codec, or returns them as they are if they are immutable. For one thread. */
    public static UnaryOperator<Object> of(DataType type) {
        return of(type, false);
    }

    /** The same, but throws NoCodecException if the type admits objects without a codec, as a list of Object does. */
    public static UnaryOperator<Object> ofDeclared(DataType type) {
        return of(type, true);
    }

    private static UnaryOperator<Object> of(DataType type, boolean declared) {
        if (!needed(type)) {
            return UnaryOperator.identity();
        }
        if (type.type() == ByteView.class) {
            return Copies::detached;
        }
        Codec<Object> codec = declared ? Codecs.declaredValue(type) : Codecs.value(type);
        return value -> of(value, codec);
    }

    public static Object of(Object value, Codec<Object> codec) {
        return value == null || ImmutableTypes.isImmutable(value) ? value : codec.copy(value);
    }

    /** Whether values of a type may change. */
    public static boolean needed(DataType type) {
        return !ImmutableTypes.isImmutableType(type.type());
    }

    /** Gives a view bytes of its own, and returns any other value as it is. */
    public static Object detached(Object value) {
        return value instanceof ByteView view ? new ByteView(view.copy()) : value;
    }
}
