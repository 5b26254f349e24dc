package io.rondo.worker.host;

import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.worker.shuffle.MapOutputRegistry;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The map outputs that a job's process may register, find and drop: those of its job, in its directory. The worker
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

    @Override
    public Optional<MapOutput> find(AttemptId map) {
        return map.job().equals(job) ? all.find(map) : Optional.empty();
    }
}
