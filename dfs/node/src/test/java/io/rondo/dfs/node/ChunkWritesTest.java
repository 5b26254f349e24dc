package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.chunk.SlotTableCache;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotPlanner;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.testing.Conditions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
