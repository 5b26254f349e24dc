package io.rondo.worker.host;

import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.worker.shuffle.MapOutputRegistry;
import java.nio.file.Path;

/**
 * The map outputs that a job's process may register and drop: those of its job, in its directory. The worker
 * reads them with its own rights, so any other file would be given away.
 */
record JobMapOutputs(String job, Path directory, MapOutputRegistry all) implements MapOutputRegistry {
    @Override
    public void add(AttemptId map, MapOutput output) {
        if (!map.job().equals(job) || !output.file().equals(directory.resolve(map.name()))) {
            throw new IllegalArgumentException(output.file() + " is not the output of " + map);
        }
        all.add(map, output);
    }

    @Override
    public void drop(AttemptId map) {
        if (map.job().equals(job)) {
            all.drop(map);
        }
    }
}
