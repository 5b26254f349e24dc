package io.rondo.api.codec;

import java.util.List;
import java.util.ServiceLoader;

/** Lets programs measure the encoded size of their values. */
public final class Codecs {
    private Codecs() {}

    /** The encoder that the engine uses for values of this type. Throws {@link NoCodecException} if there is none. */
    public static <T> Encoder<T> value(Class<T> type) {
        return find(Encoder.Finder.class).value(type);
    }

    /**
     * The codec that the engine uses for keys of this type.
     *
     * @deprecated see {@link Codec}
     */
    @Deprecated
    public static <T> Codec<T> key(Class<T> type) {
        return find(Codec.Finder.class).key(type);
    }

    /**
     * The codec of a record key that is grouped by its first components.
     *
     * @deprecated see {@link Codec}
     */
    @Deprecated
    public static <T> Codec<T> grouped(Codec<T> codec, List<String> components) {
        return find(Codec.Finder.class).grouped(codec, components);
    }

    private static <S> S find(Class<S> service) {
        return ServiceLoader.load(service, Codecs.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "Codecs needs Rondo's engine: add the artifact io.rondo:rondo-engine to the class path."));
    }
}
