package io.rondo.engine.data.codec;

/** Adds something to the encodings of another codec, and keeps its order and its name. */
interface WrappingCodec<T> extends Codec<T> {
    Codec<?> codec();

    @Override
    default boolean ordered() {
        return codec().ordered();
    }

    @Override
    default String name() {
        return codec().name();
    }
}
