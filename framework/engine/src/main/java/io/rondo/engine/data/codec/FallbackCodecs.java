package io.rondo.engine.data.codec;

import java.util.Optional;

/**
 * Provides codecs for types that are neither standard types nor records. Loaded with {@link java.util.ServiceLoader}.
 */
public interface FallbackCodecs {
    <T> Optional<Codec<T>> find(Class<T> type);
}
