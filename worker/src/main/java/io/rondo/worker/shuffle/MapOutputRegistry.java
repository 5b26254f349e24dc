package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import java.util.Optional;

/** The finished map outputs of this worker, for attempts in the worker's process or in its children. */
public interface MapOutputRegistry {
    /** Hands the output's file over to the worker, which serves it from now on. */
    void add(AttemptId map, MapOutput output);

    /** Removes an output that was added. */
    void drop(AttemptId map);

    /** The service that holds the outputs, if it runs in this process. */
    default Optional<MapOutputService> service() {
        return Optional.empty();
    }

    /** Empty if other processes may read the outputs, so that each must be one file. */
    default Optional<KeptOutputs> kept() {
        return Optional.empty();
    }
}
