package io.rondo.engine.data.codec;

import io.rondo.api.codec.FallbackCodecs;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** A user's codec that one of the API's deprecated {@link FallbackCodecs} provides. */
@SuppressWarnings("deprecation")
record ProvidedCodec<T>(io.rondo.api.codec.Codec<T> codec) implements Codec<T> {
    private static final List<FallbackCodecs> PROVIDERS =
            ServiceLoader.load(FallbackCodecs.class, ProvidedCodec.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    static <T> Optional<Codec<T>> of(Class<T> type) {
        return PROVIDERS.stream()
                .flatMap(provider -> provider.find(type).stream())
                .findFirst()
                .map(ProvidedCodec::new);
    }

    @Override
    public void write(T value, ByteOutput out) {
        var own = new io.rondo.api.codec.ByteOutput(32);
        codec.write(value, own);
        out.write(own.bytes, 0, own.position);
    }

    @Override
    public T read(ByteInput in) {
        var own = new io.rondo.api.codec.ByteInput().reset(in.bytes, in.position, in.remaining());
        T value = codec.read(own);
        in.position = own.position;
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
    public int fixedLength() {
        return codec.fixedLength();
    }
}
