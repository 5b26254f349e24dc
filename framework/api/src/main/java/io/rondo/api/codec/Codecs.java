package io.rondo.api.codec;

import java.util.ServiceLoader;

/** Lets programs measure the encoded size of their values. */
public final class Codecs {
    private Codecs() {}

    /** The encoder that the engine uses for values of this type. Throws {@link NoCodecException} if there is none. */
    public static <T> Encoder<T> value(Class<T> type) {
        return ServiceLoader.load(Encoder.Finder.class, Codecs.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "Codecs needs Rondo's engine: add the artifact io.rondo:rondo-engine to the class path."))
                .value(type);
    }
}
