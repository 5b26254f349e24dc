package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.command.ExitCode;
import io.rondo.coordination.zookeeper.EmbeddedZooKeeper;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.node.StorageCommand;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.worker.WorkerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How daemons treat the directories that they are given. */
class DataDirectoriesTest {
    private static final List<String> OF_DAEMONS = List.of("", "zookeeper", "storage-0", "scratch-0");
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    Path directory;

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static ExitCode storage(Path data, String zooKeeper) {
        return new StorageCommand()
                .execute(new String[] {"--data", data.toString(), "-D", "rondo.zookeeper=" + zooKeeper});
    }

    private static ExitCode worker(String scratch) {
        return new WorkerCommand().execute(new String[] {"--cluster", "127.0.0.1:1", "--scratch", scratch});
    }

    @Test
    void aSecondDaemonCannotUseTheSameDirectoryAndDeletesNothingInIt() throws IOException {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0)) {
            List<Path> before = files(directory);
            assertEquals(ExitCode.BAD_USE, storage(directory, server.connectString()));
            assertEquals(ExitCode.BAD_USE, worker(directory.toString()));
            assertEquals(ExitCode.BAD_USE, worker(directory.resolve("scratch").toString()));
            assertTrue(files(directory).containsAll(before));
        }
        assertEquals(ExitCode.BAD_USE, worker(directory.toString()), "even if the first daemon does not run");
        EmbeddedZooKeeper.start(directory, 0).close();
    }

    @Test
    void anEmptyNameDoesNotMeanTheCurrentDirectory() {
        assertEquals(ExitCode.BAD_USE, worker(""));
    }

    private MiniCluster cluster() {
        return MiniCluster.start(new MiniClusterSettings(directory, false, 1, 1, 1, Settings.of(Map.of())));
    }

    private void writeAndStop() throws IOException {
        try (MiniCluster cluster = cluster();
                FileStore.StoreOutput out = cluster.store().create("/file", false)) {
            out.write(CONTENT, 0, CONTENT.length);
        }
    }

    private String permissions(String daemon) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(daemon)));
    }

    /** Removes the markers and the restricted permissions, which earlier versions did not have. */
    private void makeOlder() throws IOException {
        for (Path file : files(directory)) {
            if (file.getFileName().toString().startsWith("rondo-folder")) {
                Files.delete(file);
            }
        }
        for (String daemon : OF_DAEMONS) {
            Files.setPosixFilePermissions(directory.resolve(daemon), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Test
    void dataOfAnEarlierVersionIsReadAndItsPermissionsAreRestricted() throws IOException {
        writeAndStop();
        makeOlder();
        Path left = Files.createDirectories(directory.resolve("scratch-0/j1-1")).resolve("map-0-0");
        Files.write(left, CONTENT);
        try (MiniCluster cluster = cluster()) {
            assertArrayEquals(CONTENT, cluster.store().readAll("/file"));
            assertFalse(Files.exists(left), "a job file of a killed worker");
            for (String daemon : OF_DAEMONS) {
                assertEquals("rwx------", permissions(daemon), daemon);
            }
        }
    }

    @Test
    void foreignFilesInTheScratchDirectoryAreNotDeleted() throws IOException {
        writeAndStop();
        Path foreign =
                Files.createDirectories(directory.resolve("scratch-0/j1-1")).resolve("map-0-0");
        Files.write(foreign, CONTENT);
        try (MiniCluster cluster = cluster()) {
            assertArrayEquals(CONTENT, cluster.store().readAll("/file"));
            assertTrue(Files.exists(foreign));
        }
        assertArrayEquals(CONTENT, Files.readAllBytes(foreign));
    }
}
