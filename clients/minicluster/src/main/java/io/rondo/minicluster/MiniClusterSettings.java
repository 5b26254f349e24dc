package io.rondo.minicluster;

import io.rondo.api.Internal;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.DataDirectory;
import io.rondo.base.disk.DirectoryKind;
import io.rondo.base.disk.ScratchDirectories;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The number of daemons in a minicluster, their directory and their settings.
 *
 * @param data the directory for all data of the cluster
 * @param temporary whether {@code data} is deleted when the cluster is closed
 * @param zooKeepers number of ZooKeeper servers; more than one only if daemons are processes
 * @param export a file from {@code bin/ring export}, to restore the namespace after ZooKeeper's data was lost
 * @param restore whether to restore the namespace from the storage nodes' copies instead
 */
public record MiniClusterSettings(
        Path data,
        boolean temporary,
        int masters,
        int nodes,
        int workers,
        Settings settings,
        int zooKeepers,
        Optional<Path> export,
        boolean restore) {
    private static final DirectoryKind KIND = DirectoryKind.of(
            DirectoryKind.MINICLUSTER,
            "zookeeper(-\\d+)?|storage-\\d+|scratch-\\d+|ports\\.properties",
            "secrets|logs|scratch");

    /** Settings without a restore from the nodes' copies. */
    public MiniClusterSettings(
            Path data,
            boolean temporary,
            int masters,
            int nodes,
            int workers,
            Settings settings,
            int zooKeepers,
            Optional<Path> export) {
        this(data, temporary, masters, nodes, workers, settings, zooKeepers, export, false);
    }

    /** Settings with one ZooKeeper server. */
    public MiniClusterSettings(Path data, boolean temporary, int masters, int nodes, int workers, Settings settings) {
        this(data, temporary, masters, nodes, workers, settings, 1, Optional.empty());
    }

    /** Settings without an export. */
    public MiniClusterSettings(
            Path data, boolean temporary, int masters, int nodes, int workers, Settings settings, int zooKeepers) {
        this(data, temporary, masters, nodes, workers, settings, zooKeepers, Optional.empty());
    }

    /** One daemon of each kind, in a temporary directory on a real disk. */
    public static MiniClusterSettings small() {
        return new MiniClusterSettings(ScratchDirectories.make("minicluster"), true, 1, 1, 1, Settings.of(Map.of()));
    }

    public MiniClusterSettings with(int newMasters, int newNodes, int newWorkers) {
        return new MiniClusterSettings(
                data, temporary, newMasters, newNodes, newWorkers, settings, zooKeepers, export, restore);
    }

    public MiniClusterSettings with(Settings newSettings) {
        return new MiniClusterSettings(
                data, temporary, masters, nodes, workers, newSettings, zooKeepers, export, restore);
    }

    /** The same cluster in a directory that is kept. */
    public MiniClusterSettings in(Path directory) {
        return new MiniClusterSettings(
                directory, false, masters, nodes, workers, settings, zooKeepers, export, restore);
    }

    public MiniClusterSettings withZooKeepers(int servers) {
        return new MiniClusterSettings(data, temporary, masters, nodes, workers, settings, servers, export, restore);
    }

    /** The same cluster, which restores the namespace from this file before it starts. */
    public MiniClusterSettings importing(Path file) {
        return new MiniClusterSettings(
                data, temporary, masters, nodes, workers, settings, zooKeepers, Optional.of(file));
    }

    /** The same cluster, which restores the namespace from its storage nodes' copies before it starts. */
    @Internal
    public MiniClusterSettings restoring() {
        return new MiniClusterSettings(
                data, temporary, masters, nodes, workers, settings, zooKeepers, Optional.empty(), true);
    }

    boolean replacesJournal() {
        return restore || export.isPresent();
    }

    /** Locks {@code data} for one cluster. Called before anything is written there. */
    DataDirectory takeDirectory() {
        return DataDirectory.take(data, KIND);
    }
}
