package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.function.Predicate;

/**
 * Stands in for one of Kryo's serializers that changes some objects. In an {@linkplain Encoding exact} value, a boolean
 * before each object tells which of the two has written it.
 */
final class ExactForm<T> extends Serializer<T> {
    private final Encoding encoding;
    private final Serializer<T> usual;
    private final Serializer<T> exact;
    private final Predicate<T> needed;

    /** @param needed whether an object needs the exact serializer */
    ExactForm(Encoding encoding, Serializer<T> usual, Serializer<T> exact, Predicate<T> needed) {
        this.encoding = encoding;
        this.usual = usual;
        this.exact = exact;
        this.needed = needed;
    }

    @Override
    public void write(Kryo kryo, Output output, T object) {
        boolean isNeeded = needed.test(object);
        if (encoding.isExact()) {
            output.writeBoolean(isNeeded);
            (isNeeded ? exact : usual).write(kryo, output, object);
        } else if (isNeeded) {
            encoding.requireExact();
        } else {
            usual.write(kryo, output, object);
        }
    }

    @Override
    public T read(Kryo kryo, Input input, Class<? extends T> type) {
        return (encoding.isExact() && input.readBoolean() ? exact : usual).read(kryo, input, type);
    }
}
