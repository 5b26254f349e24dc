package io.rondo.api.codec;

import java.util.Optional;

/**
 * Provides codecs for types that Rondo does not know. It is found by {@link java.util.ServiceLoader} on Rondo's own class
 * path, and not in a job's jars. Equal values must have equal encodings.
 *
 * @deprecated register a {@link ValueCodec}, which may be in the job's jar
 */
@Deprecated
public interface FallbackCodecs {
    <T> Optional<Codec<T>> find(Class<T> type);
}
