package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.leader.Guard;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.OrphanCheck;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.testing.Conditions;
import io.rondo.testing.disk.LiveFiles;
import io.rondo.testing.leader.SmallSnapshots;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Leaders die after they have stored a snapshot and before their journal refers to it. With a real storage node as
 * namespace leader.
 */
@Tag("slow")
class OrphanedSnapshotTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int LARGE = 100_000;
    /** A snapshot of this length has a short first chunk and another. */
    private static final int CHUNKS = 2;

    @TempDir
    Path directory;

    private final MemoryService service = new MemoryService();
    private SingleNode node;
    private RondoFileStore store;

    /** Fails after it has stored a snapshot, as if the leader had died. */
    private record DyingAfterPut(SnapshotStore inner) implements SnapshotStore {
        static final class Died extends RuntimeException {}

        @Override
        public Output create(String role, long epoch) {
            Output out = inner.create(role, epoch);
            return new Output() {
                @Override
                public void write(int b) throws IOException {
                    out.write(b);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    out.write(bytes, offset, length);
                }

                @Override
                public byte[] finish() throws IOException {
                    out.finish();
                    throw new Died();
                }
            };
        }

        @Override
        public InputStream open(byte[] reference) throws IOException {
            return inner.open(reference);
        }

        @Override
        public void discard(byte[] reference) {
            throw new Died();
        }
    }

    @BeforeEach
    void start() {
        node = new SingleNode(directory, service);
        store = node.files;
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** A jobmaster during its term. */
    private final class Master implements AutoCloseable {
        private final Coordination session = service.connect();
        private final BlockingQueue<Term> granted = new LinkedBlockingQueue<>();
        private final Term term;
        private final byte[] recovered;

        Master(SnapshotStore snapshots) throws InterruptedException {
            session.campaign(Role.JOBMASTER, "master", snapshots, new Coordination.TermListener() {
                @Override
                public void granted(Term begun) {
                    granted.add(begun);
                }

                @Override
                public void ended(Term over) {}
            });
            term = granted.take();
            recovered = SmallSnapshots.of(term.journal().recover());
        }

        void compact(byte[] snapshot) {
            term.journal().append(new byte[] {1}, new Guard(List.of())).join();
            term.journal().compact(SmallSnapshots.of(snapshot), term.journal().end());
        }

        /** Ends the session, so that another master can be elected. */
        @Override
        public void close() {
            session.close();
        }
    }

    private static byte[] snapshot(int seed) {
        byte[] bytes = new byte[LARGE];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    /** The writer ids of the snapshots' chunks on the node's disk. */
    private Set<String> stored() {
        return LiveFiles.below(directory)
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("s[a-z]+.*_.*_.*_.*"))
                .map(name -> name.substring(0, name.indexOf('_')))
                .collect(Collectors.toSet());
    }

    private long sweep() {
        StorageReply.OrphansSwept swept = (StorageReply.OrphansSwept) node.rpc
                .client(node.node.address())
                .call(StorageProtocol.CALL, new StorageRequest.SweepOrphans(0), TIMEOUT)
                .join();
        return swept.chunks();
    }

    private void awaitStored(Set<String> writerIds) {
        Conditions.until(() -> "there are " + writerIds + " and not " + stored(), () -> stored().equals(writerIds));
    }

    private OrphanCheck.Result check() {
        return OrphanCheck.of(new NamespaceClient(List.of(node.node.address()), node.rpc, TIMEOUT), store, node.rpc);
    }

    @Test
    void theSnapshotOfADeadLeaderIsSweptAndThatOfALiveOneIsNot() throws Exception {
        try (Master first = new Master(store.snapshots())) {
            first.compact(snapshot(1));
        }
        try (Master second = new Master(new DyingAfterPut(store.snapshots()))) {
            assertArrayEquals(snapshot(1), second.recovered);
            assertThrows(DyingAfterPut.Died.class, () -> second.compact(snapshot(2)));
            assertEquals(0, sweep(), "the leader may still be about to update the journal's head");
        }
        assertEquals(0, sweep(), "there was no later leader, so the last one may still live");
        try (Master third = new Master(store.snapshots())) {
            assertArrayEquals(snapshot(1), third.recovered);
            byte[] beingStored = SmallSnapshots.put(store.snapshots(), "jobmaster", third.term.epoch(), snapshot(3));
            assertEquals(Set.of("sjobmaster-1", "sjobmaster-2", "sjobmaster-3"), stored());
            assertEquals(
                    Collections.nCopies(CHUNKS, "sjobmaster-2"),
                    check().orphans().stream().map(chunk -> chunk.writerId()).toList());
            assertEquals(CHUNKS, sweep());
            awaitStored(Set.of("sjobmaster-1", "sjobmaster-3"));
            assertEquals(0, sweep());
            assertEquals(List.of(), check().orphans());
            assertEquals(2 * CHUNKS, check().leaders());
            assertArrayEquals(snapshot(3), SmallSnapshots.get(store.snapshots(), beingStored));
        }
        try (Master fourth = new Master(store.snapshots())) {
            assertArrayEquals(snapshot(1), fourth.recovered);
        }
    }

    /** The deposed leader's process was stopped for a while and stores its snapshot during the next term. */
    @Test
    void theSnapshotsOfADeposedLeaderAreSwept() throws Exception {
        try (Master first = new Master(store.snapshots())) {
            first.compact(snapshot(1));
        }
        try (Master second = new Master(store.snapshots())) {
            SmallSnapshots.put(store.snapshots(), "jobmaster", 1, snapshot(2));
            assertEquals(CHUNKS, sweep());
            second.compact(snapshot(3));
            SmallSnapshots.put(store.snapshots(), "jobmaster", 1, snapshot(4));
            SmallSnapshots.put(store.snapshots(), "keeper", 0, snapshot(5));
            SmallSnapshots.put(store.snapshots(), "keeper", 1, snapshot(6));
            sweep();
            awaitStored(Set.of("sjobmaster-2", "skeeper-1"));
        }
        try (Master third = new Master(store.snapshots())) {
            assertArrayEquals(snapshot(3), third.recovered);
        }
    }
}
