package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.client.Rondo;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.StorePath;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded engine starts its store when something needs it, and not before. */
class EmbeddedStoreTest {
    private static final int MOST = EmbeddedStore.BYTES * 2 / 3;

    public static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(Text.values(args.get(1)));
        }
    }

    @Test
    void onlyAJobOnTheStoreStartsIt(@TempDir Path directory) throws Exception {
        String input = Files.writeString(directory.resolve("in"), "one\ntwo\n").toString();
        FutureTask<Void> jobs = new FutureTask<>(() -> {
            try (Rondo rondo = Rondo.embedded()) {
                rondo.run(Copy.class, input, directory + "/local");
                assertFalse(namespaceLeaderRuns());

                rondo.run(Copy.class, directory + "/local", "rondo:/kept");
                assertTrue(namespaceLeaderRuns());
                assertEquals(List.of("one", "two"), rondo.collect(plan -> plan.read(Text.lines("rondo:/kept"))));
            }
            return null;
        });
        new Thread(new ThreadGroup("engine"), jobs).start();
        jobs.get();
    }

    /** Among the threads of the caller's group. */
    private static boolean namespaceLeaderRuns() {
        Thread[] threads = new Thread[1_000];
        return Arrays.stream(threads, 0, Thread.enumerate(threads))
                .anyMatch(thread -> thread.getName().startsWith("rondo-keeper"));
    }

    @Test
    void theMastersChoresStartNothing() {
        StoreOnDemand late = new StoreOnDemand(() -> null);
        try (FileStore store = new EmbeddedStore(late)) {
            assertEquals(Optional.empty(), store.status(JobSubmission.FILES));
            assertFalse(store.delete(JobSubmission.fileOf("gone"), false));
            assertTrue(assertThrows(RondoException.class, () -> store.list(StorePath.ENGINE_DIRECTORY))
                    .is(ErrorCode.NO_SUCH_PATH));
            store.transactions().finish("j1-1");
            assertFalse(late.wasDemanded());
        }
    }

    @Test
    void jobFilesThatDoNotFitGoToTheStore() throws IOException {
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            StoreOnDemand late = new StoreOnDemand(() -> (RondoFileStore) cluster.store());
            FileStore store = new EmbeddedStore(late);
            write(store, "removed", bytes(0));
            assertTrue(store.delete(JobSubmission.fileOf("removed"), false));
            write(store, "first", bytes(1));
            assertFalse(late.wasDemanded());

            write(store, "second", bytes(2));
            assertArrayEquals(bytes(2), cluster.store().readAll(JobSubmission.fileOf("second")));
            assertArrayEquals(bytes(1), store.readAll(JobSubmission.fileOf("first")));
            assertArrayEquals(bytes(2), store.readAll(JobSubmission.fileOf("second")));
            assertTrue(store.delete(JobSubmission.fileOf("second"), false));
            assertEquals(List.of(), cluster.store().list(JobSubmission.FILES));
        }
    }

    private static void write(FileStore store, String submission, byte[] bytes) throws IOException {
        try (FileStore.StoreOutput out = store.create(JobSubmission.fileOf(submission), false)) {
            out.write(bytes, 0, 10);
            out.write(bytes, 10, bytes.length - 10);
        }
    }

    private static byte[] bytes(int seed) {
        byte[] bytes = new byte[MOST];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    @Test
    void manifestsThatDoNotFitGoToTheStore() {
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            StoreOnDemand late = new StoreOnDemand(() -> (RondoFileStore) cluster.store());
            FileStore store = new EmbeddedStore(late);
            OutputTransactions transactions = store.transactions();
            transactions.reserve("j1-1", "ann", List.of());
            transactions.writeObject("j1-1", bytes(0));
            transactions.finish("j1-1");
            transactions.reserve("j1-2", "ann", List.of());
            ChunkRef first = transactions.writeObject("j1-2", bytes(1));
            assertFalse(late.wasDemanded());

            ChunkRef second = transactions.writeObject("j1-2", bytes(2));
            assertArrayEquals(bytes(2), cluster.store().readChunk(second));
            assertArrayEquals(bytes(1), store.readChunk(first));
            assertArrayEquals(bytes(2), store.readChunk(second));
            transactions.finish("j1-2");
        }
    }

    @Test
    void aClosedStoreDoesNotStart() {
        StoreOnDemand late = new StoreOnDemand(() -> null);
        late.close();
        assertTrue(assertThrows(RondoException.class, late::get).is(ErrorCode.STORE_UNREACHABLE));
        assertFalse(late.wasDemanded());
    }

    @Test
    void aFailedStartHoldsUpNoJobOnOtherStorages() throws IOException {
        StoreOnDemand late = new StoreOnDemand(() -> {
            throw RondoException.user("no-space", "The disk is full.");
        });
        try (FileStore store = new EmbeddedStore(late)) {
            assertThrows(RondoException.class, () -> store.list("/"));

            write(store, "local", bytes(0));
            store.transactions().reserve("j1-1", "ann", List.of());
            assertArrayEquals(bytes(1), store.readChunk(store.transactions().writeObject("j1-1", bytes(1))));
            store.transactions().finish("j1-1");
            assertTrue(store.delete(JobSubmission.fileOf("local"), false));
            assertFalse(store.delete(JobSubmission.fileOf("local"), false));
        }
    }

    @Test
    void eachUserLearnsOfAFailedStart() {
        RondoException full = RondoException.user("no-space", "The disk is full.");
        try (StoreOnDemand late = new StoreOnDemand(() -> {
            throw full;
        })) {
            assertSame(full, assertThrows(RondoException.class, late::get));
            assertSame(full, assertThrows(RondoException.class, late::get));
        }
    }
}
