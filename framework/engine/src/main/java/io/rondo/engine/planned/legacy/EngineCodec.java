package io.rondo.engine.planned.legacy;

import io.rondo.api.codec.ByteInput;
import io.rondo.api.codec.ByteOutput;
import io.rondo.api.codec.Codec;
import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.Codecs;
import java.util.List;

/** A codec of the engine behind the API's deprecated {@link Codec}. */
@SuppressWarnings("deprecation")
public final class EngineCodec<T> implements Codec<T> {
    private final io.rondo.engine.data.codec.Codec<T> codec;

    EngineCodec(io.rondo.engine.data.codec.Codec<T> codec) {
        this.codec = codec;
    }

    /** Serves the API's {@code Codecs}. */
    public static final class EngineFinder implements Codec.Finder {
        @Override
        public <T> Codec<T> key(Class<T> type) {
            return new EngineCodec<>(Codecs.exactKey(type));
        }

        @Override
        public <T> Codec<T> grouped(Codec<T> key, List<String> components) {
            if (!(key instanceof EngineCodec<T> own)) {
                throw new NoCodecException("Only the codec of a record can be grouped, not " + key.name() + ".");
            }
            return new EngineCodec<>(Codecs.grouped(own.codec, components));
        }
    }

    @Override
    public void write(T value, ByteOutput out) {
        byte[] bytes = codec.encode(value);
        out.write(bytes, 0, bytes.length);
    }

    @Override
    public T read(ByteInput in) {
        var cursor = new io.rondo.plan.bytes.ByteInput().reset(in.bytes, in.position, in.remaining());
        T value = codec.read(cursor);
        in.position = cursor.position;
        return value;
    }

    @Override
    public boolean ordered() {
        return codec.ordered();
    }

    @Override
    public String name() {
        return codec.name();
    }

    @Override
    public boolean plain() {
        return codec.plain();
    }

    @Override
    public int fixedLength() {
        return codec.fixedLength();
    }

    @Override
    public int groupLength(byte[] bytes, int offset, int length) {
        return codec.groupLength(bytes, offset, length);
    }
}
