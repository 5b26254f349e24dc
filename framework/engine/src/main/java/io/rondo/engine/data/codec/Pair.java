package io.rondo.engine.data.codec;

import io.rondo.api.Emitter;

/** A whole record as the value of another, while it is sorted or held under a key that is not its own. */
public record Pair(Object key, Object value) {
    /** The codec of pairs. Not ordered. */
    public static Codec<Object> codec(Codec<Object> keys, Codec<Object> values) {
        Delimited<Object> delimited = new Delimited<>(keys);
        return new FunctionCodec<>(
                "pair(" + keys.name() + "," + values.name() + ")",
                false,
                (pair, out) -> {
                    delimited.write(((Pair) pair).key, out);
                    values.write(((Pair) pair).value, out);
                },
                in -> new Pair(delimited.read(in), values.read(in)));
    }

    /** A mapper that emits the record in a pair. */
    public static void unpack(Object key, Object pair, Emitter<Object, Object> out) {
        out.emit(((Pair) pair).key, ((Pair) pair).value);
    }
}
