package io.rondo.engine.data.codec;

import io.rondo.base.log.Warnings;
import java.util.Optional;

/**
 * Provides codecs for types that are neither standard types nor records. Loaded with {@link java.util.ServiceLoader}.
 */
public interface FallbackCodecs {
    <T> Optional<Codec<T>> find(Class<T> type);

    /** Tells the job's author what such a codec does not keep. */
    static void noticeLoss(String loss) {
        Warnings.notice(loss + ". To keep it in a shuffle or a join, register a ValueCodec for the class.");
    }
}
