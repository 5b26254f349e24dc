package io.rondo.minicluster.command;

import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import java.util.Optional;

/** Whether the process of a minicluster's daemon is alive. The process serves its other metrics itself. */
record DaemonProcessHealth(String name, Process process) implements Monitored {
    @Override
    public void read(Readings out) {
        out.flag("rondo_minicluster_process_alive", "Whether the daemon's process runs.", process.isAlive());
    }

    @Override
    public Optional<String> problem() {
        return process.isAlive()
                ? Optional.empty()
                : Optional.of("The process of " + name + " has ended with exit code " + process.exitValue() + ".");
    }
}
