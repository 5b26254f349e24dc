package io.rondo.worker;

import io.rondo.base.lifecycle.HostLoad;
import io.rondo.jobmaster.client.protocol.WorkerHealth;
import java.io.File;
import java.nio.file.Path;

/** Measures a worker's machine once a second at most, since a busy worker polls far more often. For one thread. */
final class MachineSampler {
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final File scratch;
    private WorkerHealth last;
    private long sampled;

    MachineSampler(Path scratch) {
        this.scratch = scratch.toFile();
    }

    WorkerHealth health() {
        if (last == null || System.nanoTime() - sampled > INTERVAL_NANOS) {
            last = new WorkerHealth(HostLoad.perProcessor(), scratch.getUsableSpace(), scratch.getTotalSpace());
            sampled = System.nanoTime();
        }
        return last;
    }
}
