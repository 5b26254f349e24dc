package io.rondo.engine.data.codec;

import io.rondo.api.codec.Encoder;
import io.rondo.plan.bytes.ByteOutput;

/** Makes the engine's codecs available through the public API. */
public final class Encoders implements Encoder.Finder {
    @Override
    public <T> Encoder<T> value(Class<T> type) {
        Codec<T> codec = Codecs.value(type);
        return (value, out) -> {
            ByteOutput own = new ByteOutput(64);
            codec.write(value, own);
            out.write(own.bytes, 0, own.position);
        };
    }
}
