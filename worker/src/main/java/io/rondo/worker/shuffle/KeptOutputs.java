package io.rondo.worker.shuffle;

import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.jobmaster.client.protocol.AttemptId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The map outputs of a worker that is the only one and runs its tasks as threads. No other process reads them, so they stay
 * as their tasks have left them: in memory if there was room. Thread-safe.
 */
public final class KeptOutputs {
    /** The list of an output's chunks for one bucket takes some 250 bytes, and all may take an eighth of a task's memory. */
    public static final int MEMORY_PER_BUCKET = 2 << 10;

    private final Map<AttemptId, MapOutputBuilder.Finished> outputs = new ConcurrentHashMap<>();

    public void add(AttemptId map, MapOutputBuilder.Finished output) {
        outputs.put(map, output);
    }

    Optional<SegmentSource> find(AttemptId map, int segment) {
        return Optional.ofNullable(outputs.get(map))
                .map(output -> output.segments().get(segment).source());
    }

    /** Frees the output's memory and deletes its file, if it is kept here. */
    public void drop(AttemptId map) {
        try (Closer closer = new Closer()) {
            Optional.ofNullable(outputs.remove(map)).ifPresent(closer::add);
        }
    }

    void forget(String job) {
        outputs.keySet().stream().filter(map -> map.job().equals(job)).forEach(this::drop);
    }
}
