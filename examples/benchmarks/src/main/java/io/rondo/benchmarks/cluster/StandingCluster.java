package io.rondo.benchmarks.cluster;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import java.nio.file.Path;
import java.util.Map;

/** A cluster of child processes with two workers, for many commands. It starts when it is first asked for. */
public final class StandingCluster implements AutoCloseable {
    private static final int WORKERS = 2;

    private final Path directory;
    private ProcessCluster cluster;

    public StandingCluster(Path directory) {
        this.directory = directory;
    }

    public String addresses() {
        if (cluster == null) {
            Settings settings = Settings.of(Map.of(SettingKey.REPLICATION.key(), "1"));
            cluster = ProcessCluster.start(new MiniClusterSettings(directory, true, 1, 1, WORKERS, settings));
        }
        return cluster.addresses();
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
