package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.transfer.BulkSink;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.orders.DeleteOrderExecutor;
import io.rondo.dfs.node.orders.EndedTransactions;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.Conditions;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A delete order that cannot be carried out keeps a node from nothing else. */
class FailingOrdersTest {

    @TempDir
    Path directory;

    /** Such orders may be in journals of earlier versions. */
    @Test
    void namesThatNoChunkCanHaveAreSkipped() throws IOException {
        ChunkStore store = ChunkStore.open(directory, 0, false);
        OrderCheckpoint checkpoint =
                new OrderCheckpoint(List.of(directory), DiskOperations.REAL, () -> List.of(directory));
        DeleteOrderExecutor orders =
                new DeleteOrderExecutor(checkpoint, store, new EndedTransactions(), null, null); // no order needs them
        ChunkId chunk = new ChunkId("i7", 0, 1, 0);
        BulkSink sink = store.put(chunk, () -> {});
        sink.accept(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        sink.finish();
        NamespaceReply.DeleteOrder order = new NamespaceReply.DeleteOrder(
                1, List.of(new ChunkId("X", 0, 1, 0), new ChunkId("i7", 0, 1, -1), chunk), List.of(), "", List.of());
        orders.execute(new NamespaceReply.Orders(1, "c", 0, 0, List.of(order), 0));
        assertFalse(store.has(chunk));
        assertEquals(1, checkpoint.deletedThrough());
    }

    /** Otherwise the chunks of lost nodes would not be replicated again. */
    @Test
    @Tag("full")
    void theSlotTableIsFetchedThoughOrdersFail() {
        DiskFaults faults = new DiskFaults();
        faults.fail(call -> call.kind().changes() && call.file().toString().contains("orders"), DiskFaults.FULL);
        try (SingleNode node =
                new SingleNode(directory, new FaultyDisk(DiskOperations.REAL, faults), new MemoryService())) {
            Conditions.until("the node has a slot table", () -> repairedTable(node) != 0);
        }
    }

    /** The last slot table for which the node has all chunks; 0 if it has none. */
    private static long repairedTable(SingleNode node) {
        NamespaceReply.Ring ring = (NamespaceReply.Ring) node.ask(new NamespaceRequest.DescribeRing());
        return ring.nodes().stream()
                .mapToLong(NamespaceReply.RingNode::complete)
                .max()
                .orElse(0);
    }
}
