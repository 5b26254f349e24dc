package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcServices;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.client.Batches;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client reaches the namespace leader through a relay, which counts its calls and can lose their replies. */
class BatchesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger batchCalls = new AtomicInteger();
    private volatile boolean losesEveryOtherReply;
    private SingleNode node;
    private FileStore files;

    @BeforeEach
    void start() throws IOException {
        node = new SingleNode(directory, new MemoryService());
        node.files.mkdirs("/led"); // until it leads, the node would send the client past the relay
        RpcClient leader = node.rpc.client(node.node.address());
        RpcServices relay = new RpcServices()
                .on(NamespaceProtocol.CALL, (request, caller) -> {
                    calls.incrementAndGet();
                    return leader.call(NamespaceProtocol.CALL, request, TIMEOUT, caller.stamp());
                })
                .on(
                        NamespaceProtocol.CALL_SEVERAL,
                        (several, caller) -> leader.call(NamespaceProtocol.CALL_SEVERAL, several, TIMEOUT)
                                .thenApply(answers -> {
                                    calls.incrementAndGet();
                                    if (batchCalls.incrementAndGet() % 2 == 1 && losesEveryOtherReply) {
                                        throw RondoException.retryable(ErrorCode.UNREACHABLE, "The reply is lost.");
                                    }
                                    return answers;
                                }));
        Address address =
                node.rpc.serve(new Address(Address.IN_PROCESS, 0), relay).address();
        files = RondoFileStore.connect(
                List.of(address), node.rpc, node.bulk, new StoreSettings(1, 1, 1 << 20, TIMEOUT));
        try (FileStore.StoreOutput first = files.create("/first", false)) { // brings the session and the slot table
            first.write(new byte[1], 0, 1);
        }
    }

    @AfterEach
    void stop() {
        files.close();
        node.close();
    }

    private static Batches.SmallFile file(String path, String content) {
        return new Batches.SmallFile(path, path + ".tmp", content.getBytes(StandardCharsets.UTF_8));
    }

    private String content(String path) {
        return new String(files.readAll(path), StandardCharsets.UTF_8);
    }

    private List<String> paths(String above) {
        return files.list(above).stream().map(PathStatus::path).toList();
    }

    /** Returns the number of calls. */
    private int writeAndCheck() {
        List<Batches.SmallFile> all = IntStream.range(0, Batches.MAX)
                .mapToObj(i -> file("/d/" + i, "x".repeat(i)))
                .toList();
        int before = calls.get();
        files.batches().write(all, false, 0640);
        int needed = calls.get() - before;
        assertEquals(Batches.MAX, paths("/d").size());
        for (int i = 0; i < all.size(); i++) {
            assertTrue(all.get(i).isWritten());
            assertEquals("x".repeat(i), content("/d/" + i));
            assertFalse(files.isBeingWritten("/d/" + i));
            assertEquals(0640, files.status("/d/" + i).orElseThrow().mode());
        }
        return needed;
    }

    @Test
    void manyFilesTakeThreeCalls() {
        assertEquals(3, writeAndCheck());
    }

    @Test
    void requestsWhoseRepliesAreLostTakeEffectOnce() {
        losesEveryOtherReply = true;
        assertTrue(writeAndCheck() > 3);
    }

    @Test
    void aRefusedFileLeavesNothingAndDoesNotStopTheOthers() {
        files.mkdirs("/d/full");
        files.directoryAdmin().setQuota("/d/full", -1, 1);
        files.batches().write(List.of(file("/d/taken", "old")), false, 0644);
        List<Batches.SmallFile> all = List.of(
                file("/d/taken", "new"),
                file("/d/full/a", "too long"),
                file("/first/b", "below a file"),
                file("/d/good", "good"));

        files.batches().write(all, false, 0644);

        assertEquals(
                List.of(false, false, false, true),
                all.stream().map(Batches.SmallFile::isWritten).toList());
        assertEquals(List.of("/d/full", "/d/good", "/d/taken"), paths("/d"));
        assertEquals(List.of(), paths("/d/full"));
        assertEquals("old", content("/d/taken"));
        Conditions.until("only the chunks of the three files are left", () -> chunkFiles() == 3);
    }

    private long chunkFiles() {
        try (Stream<Path> slots = Files.list(directory.resolve("chunks"))) {
            return slots.mapToLong(slot -> slot.toFile().list().length).sum();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void listingsThatDoNotFitIntoTheReplyAreLeftOut() {
        List<String> children = IntStream.range(0, 20)
                .mapToObj(i -> "/d/" + i + "x".repeat(900))
                .toList();
        assertEquals(Collections.nCopies(20, Optional.of(true)), files.batches().mkdirs(children, 0755));

        var listings = files.batches().list(Collections.nCopies(Batches.MAX, "/d"));

        assertEquals(Optional.of(files.listWithChunks("/d")), listings.get(0));
        assertEquals(Optional.empty(), listings.get(Batches.MAX - 1));
    }
}
