package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal.Outcome;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.RecordingCandidate;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts a ZooKeeper server. */
@Tag("slow")
class ServerRestartTest {
    private static final Guard NONE = new Guard(List.of());

    @TempDir
    Path directory;

    private static Coordination connect(EmbeddedZooKeeper server) {
        return ZooKeeperCoordination.connect(ZooKeeperSettings.open(server.connectString(), Duration.ofSeconds(4)));
    }

    @Test
    void anAppendDuringARestartIsWrittenOnce() throws Exception {
        EmbeddedZooKeeper before = EmbeddedZooKeeper.start(directory, 0);
        int port = Integer.parseInt(before.connectString().split(":")[1]);
        try (Coordination session = connect(before)) {
            RecordingCandidate candidate =
                    RecordingCandidate.campaign(session, Role.NAMESPACE, "a:1", new MemorySnapshots());
            Term term = candidate.awaitGranted();
            term.journal().recover();
            before.close();
            CompletableFuture<Outcome> pending = term.journal().append(new byte[] {1}, NONE);
            try (EmbeddedZooKeeper after = EmbeddedZooKeeper.start(directory, port)) {
                try {
                    assertEquals(Outcome.DURABLE, pending.get());
                    assertEquals(1, term.journal().tailLength());
                } catch (ExecutionException e) {
                    // The session has expired during the restart. Then the append may be missing, but must not be
                    // there twice.
                    Term next = candidate.awaitGranted();
                    assertTrue(next.journal().recover().batches().size() <= 1, after.connectString());
                }
            }
        } finally {
            before.close();
        }
    }

    @Test
    void oldSnapshotsAndLogsArePurged() throws Exception {
        for (int round = 0; round < 7; round++) {
            try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0);
                    ZooKeeperCoordination session = (ZooKeeperCoordination) connect(server)) {
                session.session().ensure("/round-" + round, new byte[0]);
            }
        }
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0)) {
            // Three are kept, and one is created during the purge.
            Conditions.until("snapshots are purged at " + server.connectString(), () -> count("snapshot.") <= 4);
        }
    }

    /** Counts by name, as files may be purged meanwhile. */
    private long count(String prefix) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("version-2"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .count();
        }
    }
}
