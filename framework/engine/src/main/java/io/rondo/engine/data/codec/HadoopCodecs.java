package io.rondo.engine.data.codec;

import io.rondo.base.integration.Integrations;
import java.util.Optional;

/** Provides codecs for Hadoop's Writables. It is a service of its own, so that no other type has Hadoop loaded. */
public interface HadoopCodecs extends FallbackCodecs {
    /** Empty if the type is no Writable of the Hadoop that Rondo has. */
    static <T> Optional<Codec<T>> of(Class<T> type) {
        if (!DataType.inherits(type, "org.apache.hadoop.io.Writable")) {
            return Optional.empty();
        }
        return Integrations.installed().provider(HadoopCodecs.class).flatMap(codecs -> codecs.find(type));
    }
}
