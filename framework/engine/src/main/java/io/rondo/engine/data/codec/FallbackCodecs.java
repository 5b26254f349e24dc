package io.rondo.engine.data.codec;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import java.util.Optional;

/**
 * Provides codecs for types that are neither standard types nor records. Loaded with {@link java.util.ServiceLoader}.
 */
public interface FallbackCodecs {
    <T> Optional<Codec<T>> find(Class<T> type);

    /** Throws a refusal that such a codec's library has wrapped, so that it keeps its code. */
    static void throwRefusalIn(RuntimeException failure) {
        if (failure.getCause() instanceof RondoException refusal) {
            throw refusal;
        }
    }

    /** Refuses a value of which such a codec would not keep a part. */
    static void refuseLoss(String loss) {
        Warnings.refuse(
                Finding.CHANGED_VALUE,
                loss + ". Register a ValueCodec for the class, or mark a field that may be lost as transient.");
    }
}
