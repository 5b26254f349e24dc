package io.rondo.engine.planned.io;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.NoCodecException;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.base.integration.Integrations;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.EncodedSplit;
import io.rondo.engine.recorded.InputSplit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes the splits of a source on the client, and decodes them in tasks. */
public final class SourceSplits {
    /** The lengths of a million splits can be added without overflow. */
    private static final long MAX_LENGTH = 1L << 42;

    private SourceSplits() {}

    /**
     * The tasks' inputs. Without any split there is an empty one, so that the job still writes its outputs.
     *
     * @param input the source's place among the plan's inputs
     * @throws ConnectorFailure if the splits cannot travel
     */
    public static List<InputSplit> of(int input, Source<?, ?, ?> source, List<? extends Split> splits) {
        Map<Class<?>, Codec<Object>> codecs = new HashMap<>();
        List<InputSplit> all = new ArrayList<>();
        for (Split split : splits) {
            EncodedSplit encoded = ConnectorFailure.calling(
                    source.name(), () -> encode(split, codecs.computeIfAbsent(split.getClass(), SourceSplits::codec)));
            all.add(new InputSplit(input, List.of(), Optional.of(encoded)));
        }
        return all.isEmpty() ? List.of(new InputSplit(input, List.of())) : all;
    }

    private static EncodedSplit encode(Split split, Codec<Object> codec) {
        return new EncodedSplit(
                split.getClass().getName(),
                codec.encode(split),
                Math.max(0, Math.min(MAX_LENGTH, split.length())),
                List.copyOf(split.hosts()));
    }

    private static Codec<Object> codec(Class<?> type) {
        if (!type.isRecord()) {
            throw new IllegalPlan("Its splits are sent to tasks, so " + type.getName() + " must be a record.");
        }
        try {
            return Codecs.value(DataType.of(type));
        } catch (NoCodecException e) {
            throw new IllegalPlan("Its splits cannot be sent to tasks. " + e.getMessage(), e);
        }
    }

    public static Split decode(EncodedSplit split, Source<?, ?, ?> source) throws ClassNotFoundException {
        // A source of the engine's own class path may pass on the splits of an integration.
        ClassLoader loader = Integrations.installed().extend(source.getClass().getClassLoader());
        return (Split) codec(Class.forName(split.type(), false, loader)).decode(split.bytes());
    }
}
