package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.chunk.SlotTableCache;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotPlanner;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes chunks while nodes are dead. Two of three replicas must be acknowledged. */
class ChunkWritesTest {
    private static final int REPLICATION = 3;
    private static final int QUORUM = 2;

    @TempDir
    Path directory;

    private final InProcessBulkNetwork network = new InProcessBulkNetwork();
    private final List<BulkServer> servers = new ArrayList<>();
    private volatile SlotTable planned;
    private ChunkClient chunks;

    /** Starts a node, at a new address each time, as after a restart. */
    private BulkServer serve(int node) {
        ChunkStore store = ChunkStore.open(directory.resolve("n" + node), 0, false);
        return network.serve(
                new Address(Address.IN_PROCESS, 0), new ChunkService(store, (chunk, version) -> {}, chunk -> {}));
    }

    private NodeInfo info(int node) {
        return new NodeInfo(
                "n" + node, "rpc:" + node, servers.get(node).address().toString(), "host" + node, "r", 1);
    }

    private void start(int nodes) {
        List<NodeInfo> infos = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            servers.add(serve(i));
            infos.add(info(i));
        }
        SlotTable table = SlotTable.EMPTY;
        for (int i = 1; i <= nodes; i++) {
            table = SlotPlanner.plan(table, infos.subList(0, i), REPLICATION);
        }
        planned = table;
        chunks = new ChunkClient(new SlotTableCache(known -> planned), network, QUORUM);
    }

    @AfterEach
    void stop() {
        chunks.close();
        servers.forEach(BulkServer::close);
        network.close();
    }

    private void writesAndReads(int count) {
        for (int i = 0; i < count; i++) {
            byte[] content = {(byte) i, 2, 3};
            ChunkRef chunk = chunks.write("i1", i, content, content.length);
            assertArrayEquals(content, chunks.readAll(chunk));
        }
    }

    @Test
    void oneDeadNodeOfThreeDoesNotStopWrites() {
        start(3);
        servers.get(1).close();
        writesAndReads(30);
    }

    @Test
    void withTooFewNodesNothingIsAcknowledged() {
        start(3);
        servers.get(0).close();
        servers.get(1).close();
        RondoException failure = assertThrows(RondoException.class, () -> chunks.write("i1", 0, new byte[] {1}, 1));
        assertEquals("store-unreachable", failure.code());
        assertEquals(ErrorKind.RETRYABLE, failure.kind());
    }

    @Test
    void aWriteWaitsForNodesThatAreBeingRestarted() {
        start(3);
        servers.get(0).close();
        servers.get(1).close();
        AtomicInteger asked = new AtomicInteger();
        SlotTableCache tables = new SlotTableCache(known -> {
            if (asked.incrementAndGet() == 10) {
                servers.set(0, serve(0));
                planned = SlotPlanner.plan(planned, List.of(info(0), info(1), info(2)), REPLICATION);
            }
            return planned;
        });
        try (ChunkClient client = new ChunkClient(tables, network, QUORUM, Duration.ofSeconds(30))) {
            byte[] content = {1, 2, 3};
            assertArrayEquals(content, client.readAll(client.write("i1", 0, content, content.length)));
        }
    }

    @Test
    void aWriterFindsANodeAtItsNewAddressThoughTheOthersMakeAQuorum() {
        start(3);
        writesAndReads(1);
        servers.get(0).close();
        ChunkStore moved = ChunkStore.open(directory.resolve("moved"), 0, false);
        servers.set(
                0,
                network.serve(
                        new Address(Address.IN_PROCESS, 0),
                        new ChunkService(moved, (chunk, version) -> {}, chunk -> {})));
        planned = SlotPlanner.plan(planned, List.of(info(0), info(1), info(2)), REPLICATION);
        Conditions.until(
                "the node gets chunks again",
                () -> moved.has(chunks.write("i1", 0, new byte[1], 1).id()));
    }

    @Test
    void smallChunksGoTogetherToASlotWithEnoughLiveNodes() {
        start(5);
        servers.get(0).close();
        servers.get(2).close();
        servers.get(4).close();
        Random random = new Random(1);
        for (int write = 0; write < 10; write++) {
            List<ChunkClient.Small> small = new ArrayList<>();
            for (int length : new int[] {1, 65_535, 65_536, 70_000, 3}) {
                byte[] bytes = new byte[length];
                random.nextBytes(bytes);
                small.add(new ChunkClient.Small("i" + write + small.size(), bytes));
            }
            List<ChunkRef> stored = chunks.tryWrite(small, new ArrayList<>());
            for (int i = 0; i < small.size(); i++) {
                assertEquals(small.get(i).writerId(), stored.get(i).id().writerId());
                assertArrayEquals(small.get(i).bytes(), chunks.readAll(stored.get(i)));
            }
        }
    }

    @Test
    void withTooFewNodesSmallChunksAreNotAcknowledgedAndAllAreNamedAsStrays() throws IOException {
        start(3);
        servers.get(0).close();
        servers.get(1).close();
        List<ChunkClient.Small> small =
                List.of(new ChunkClient.Small("i1", new byte[1]), new ChunkClient.Small("i2", new byte[1]));
        Set<ChunkId> strays = new HashSet<>();
        assertThrows(RondoException.class, () -> chunks.tryWrite(small, strays));
        assertEquals(
                Set.copyOf(ChunkStore.open(directory.resolve("n2"), 0, false).list(writer -> true)), strays);
    }

    @Test
    void aWriteOfSeveralChunksWithTooFewOrTooManyBytesLeavesNone() throws IOException {
        ChunkStore store = ChunkStore.open(directory, 0, false);
        start(0);
        ChunkRequest.PutSeveral both = new ChunkRequest.PutSeveral(
                List.of(
                        new ChunkRequest.Part(new ChunkId("i1", 0, 1, 7), 2),
                        new ChunkRequest.Part(new ChunkId("i2", 0, 2, 7), 2)),
                1);
        for (int length : new int[] {0, 2, 3, 5}) {
            BulkSink sink = store.put(both, id -> () -> {});
            assertThrows(IOException.class, () -> {
                sink.accept(ByteBuffer.allocate(length));
                sink.finish();
            });
            sink.abort();
            assertEquals(0, store.chunks());
            assertArrayEquals(
                    new String[0], directory.resolve("incoming").toFile().list());
        }
    }

    /** Seven of ten slots have only one live owner here; the writer must find the others. */
    @Test
    void aSlotWithEnoughLiveNodesIsFound() {
        start(5);
        servers.get(0).close();
        servers.get(2).close();
        servers.get(4).close();
        writesAndReads(100);
    }
}
