package io.rondo.dfs.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.client.FileStore.StoreInput;
import io.rondo.dfs.client.FileStore.StoreOutput;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.disk.LiveFiles;
import io.rondo.testing.fault.InterceptedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Syncs files or appends to them many times, on a real node. */
@Tag("slow")
class SyncedFileTest {
    private static final String LINE = "a line of a log\n";

    @TempDir
    Path directory;

    private SingleNode node;
    private RondoFileStore store;

    @BeforeEach
    void start() {
        node = new SingleNode(directory, new MemoryService());
        store = node.files;
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static String read(StoreInput in) throws IOException {
        byte[] all = new byte[(int) in.length()];
        for (int at = 0; at < all.length; ) {
            at += in.read(at, all, at, all.length - at);
        }
        return new String(all, UTF_8);
    }

    private List<ChunkRef> listed(String path) {
        return store.listWithChunks(path).get(0).chunks();
    }

    private int chunks(String path) {
        return listed(path).size();
    }

    private static void write(StoreOutput out, String line, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            out.write(line.getBytes(UTF_8), 0, line.length());
            out.sync();
        }
    }

    /** Deletes the chunks that no file contains any more, as the delete orders would later. */
    private void deleteAllBut(List<ChunkRef> live) throws IOException {
        List<String> nonces = live.stream()
                .map(chunk -> "_" + Long.toHexString(chunk.id().nonce()) + "_")
                .toList();
        for (Path file : chunkFiles()) {
            if (nonces.stream().noneMatch(file.getFileName().toString()::contains)) {
                Files.deleteIfExists(file);
            }
        }
    }

    private List<Path> chunkFiles() throws IOException {
        return LiveFiles.below(directory)
                .filter(file -> file.getFileName().toString().matches("i\\d+_.*"))
                .toList();
    }

    @Test
    @Tag("full")
    void anOpenLogStaysReadableWhenItsChunksAreJoined() throws IOException {
        try (StoreOutput out = store.create("/log", false)) {
            write(out, LINE, 40);
            long inode = store.status("/log").orElseThrow().inode();
            List<StoreInput> open = List.of(
                    store.open("/log"),
                    store.open("/log", inode, 1),
                    store.open(inode, "").input(),
                    store.open(listed("/log")));
            for (int round = 0; round < 3; round++) {
                write(out, LINE, 400);
                deleteAllBut(listed("/log"));
                for (StoreInput early : open) {
                    assertEquals(LINE.repeat(40), read(early));
                }
            }
            try (StoreOutput next = store.append("/log")) {
                write(next, LINE, 400);
            }
            deleteAllBut(listed("/log"));
            for (StoreInput early : open) {
                assertEquals(LINE.repeat(40), read(early), "although another client writes to the file");
                early.close();
            }
        }
    }

    @Test
    void aRewrittenFileIsNotTakenForTheOpenedOne() throws IOException {
        try (StoreOutput out = store.create("/log", false)) {
            write(out, LINE, 40);
        }
        try (StoreInput early = store.open("/log")) {
            store.truncate("/log", 0);
            try (StoreOutput out = store.append("/log")) {
                write(out, LINE.toUpperCase(Locale.ROOT), 40);
            }
            deleteAllBut(listed("/log"));
            RondoException lost = assertThrows(RondoException.class, () -> read(early));
            assertEquals("chunk-lost", lost.code());
            store.delete("/log", false);
            assertEquals(
                    "chunk-lost",
                    assertThrows(RondoException.class, () -> read(early)).code());
        }
    }

    @Test
    @Tag("full")
    void aLogThatIsSyncedLineByLineHasFewChunksAndStaysReadable() throws IOException {
        int lines = Integer.getInteger("rondo.lines", 1_000);
        try (StoreOutput out = store.create("/log", false)) {
            for (int i = 0; i < 40; i++) {
                out.write(LINE.getBytes(UTF_8), 0, LINE.length());
                out.sync();
            }
            try (StoreInput early = store.open("/log")) {
                for (int i = 40; i < lines; i++) {
                    out.write(LINE.getBytes(UTF_8), 0, LINE.length());
                    out.sync();
                }
                assertEquals(LINE.repeat(40), read(early), "its chunks were joined and deleted");
            }
        }
        try (StoreInput whole = store.open("/log")) {
            assertEquals(LINE.repeat(lines), read(whole));
        }
        assertTrue(chunks("/log") < 60, "chunks: " + chunks("/log"));
    }

    @Test
    void aFileWithManyAppendsHasFewChunks() throws IOException {
        store.create("/log", false).close();
        int times = 300;
        for (int i = 0; i < times; i++) {
            try (StoreOutput out = store.append("/log")) {
                out.write(LINE.getBytes(UTF_8), 0, LINE.length());
            }
        }
        try (StoreInput whole = store.open("/log")) {
            assertEquals(LINE.repeat(times), read(whole));
        }
        assertTrue(chunks("/log") < 60, "chunks: " + chunks("/log"));
    }

    /** Calls fail while it is cut. Some requests can be answered without the reply arriving. */
    private static final class CutNetwork implements InterceptedNetwork {
        private final RpcNetwork network;
        private volatile boolean cut;
        private volatile Predicate<Object> losesReply = request -> false;

        CutNetwork(RpcNetwork network) {
            this.network = network;
        }

        @Override
        public RpcNetwork network() {
            return network;
        }

        @Override
        public <A> CompletableFuture<A> intercept(
                RpcMethod<?, A> method, Object request, RequestStamp stamp, Supplier<CompletableFuture<A>> send) {
            CompletableFuture<A> failed =
                    CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.UNREACHABLE, "cut"));
            if (cut) {
                return failed;
            }
            CompletableFuture<A> reply = send.get();
            return losesReply.test(request) ? reply.thenCompose(lost -> failed) : reply;
        }

        @Override
        public void close() {
            // the node closes its network
        }
    }

    private static void put(StoreOutput out, String text) throws IOException {
        out.write(text.getBytes(UTF_8), 0, text.length());
    }

    private static boolean isJoin(Object request) {
        return request instanceof NamespaceRequest.AsUser as && as.request() instanceof NamespaceRequest.JoinChunks;
    }

    @Test
    void aWriterGoesOnAfterASyncWhoseReplyWasLost() throws IOException {
        store.create("/log", false).close(); // waits until the node is ready
        CutNetwork network = new CutNetwork(node.rpc);
        int failed = 0;
        try (RondoFileStore client = RondoFileStore.connect(
                List.of(node.node.address()),
                network,
                node.bulk,
                new StoreSettings(1, 1, 4096, Duration.ofMillis(1)))) {
            try (StoreOutput out = client.append("/log")) {
                for (int i = 0; i < 90; i++) {
                    boolean any = i % 9 == 0;
                    network.losesReply = request -> any || isJoin(request);
                    put(out, LINE);
                    try {
                        out.sync();
                    } catch (RondoException e) {
                        assertEquals("store-unreachable", e.code());
                        failed++;
                    }
                    network.losesReply = request -> false;
                }
            }
        }
        assertTrue(failed > 10, "joins lost their replies too: " + failed);
        assertEquals(LINE.repeat(90), read(store.open("/log")));
    }

    @Test
    void nothingIsLostOrDoubledWhenTheLeaderIsAwayForAWhile() throws IOException {
        store.create("/log", false).close(); // waits until the node is ready
        CutNetwork network = new CutNetwork(node.rpc);
        try (RondoFileStore client = RondoFileStore.connect(
                List.of(node.node.address()), network, node.bulk, new StoreSettings(1, 1, 4, Duration.ofMillis(20)))) {
            try (StoreOutput out = client.create("/synced", false)) {
                put(out, "one ");
                network.cut = true;
                assertThrows(RondoException.class, out::sync);
                put(out, "two");
                network.cut = false;
            }
            assertEquals("one two", read(store.open("/synced")));
            StoreOutput out = client.create("/written", false);
            network.cut = true;
            assertThrows(RondoException.class, () -> {
                while (true) { // after many chunks the leader must be told
                    put(out, "abcd");
                }
            });
            network.cut = false;
            assertEquals(
                    "write-failed",
                    assertThrows(RondoException.class, () -> put(out, "more")).code());
            out.close();
            assertTrue(store.status("/written").isPresent());
        }
    }
}
