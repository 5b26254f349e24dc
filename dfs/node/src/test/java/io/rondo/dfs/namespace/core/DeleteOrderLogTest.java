package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.undo.UndoLog;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.DeleteOrder;
import io.rondo.dfs.protocol.NamespaceReply.ManifestRef;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Delete orders are kept for the slowest node, up to a limit. */
class DeleteOrderLogTest {
    private final UndoLog log = new UndoLog();
    private final DeleteOrderLog deleteOrders = new DeleteOrderLog(log, 10);

    private static List<Long> numbers(List<DeleteOrder> orders) {
        return orders.stream().map(DeleteOrder::number).toList();
    }

    private void order(int chunk) {
        deleteOrders.addChunks(List.of(new ChunkId("i7", chunk, chunk, 0)));
    }

    @Test
    void aNodeThatLagsTooFarBehindIsNotWaitedFor() {
        deleteOrders.join("quick");
        deleteOrders.join("stuck");
        for (int i = 0; i < 5; i++) {
            order(i);
        }
        assertEquals(List.of(), deleteOrders.executed("quick", 5, node -> true));
        assertEquals(List.of(), deleteOrders.purgeOldest());
        log.commit();
        order(6);
        assertEquals(List.of(1L), numbers(deleteOrders.purgeOldest()));
        assertEquals(1, deleteOrders.lastPurged(), "so the node will ask for live chunks");
        log.rollback();
        assertEquals(0, deleteOrders.lastPurged());
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), numbers(deleteOrders.executed("stuck", 5, node -> true)));
    }

    /** It reports, but can delete nothing. */
    @Test
    void aNodeWithoutWritableVolumesIsNotWaitedFor() {
        deleteOrders.join("quick");
        deleteOrders.join("read-only");
        order(1);
        assertEquals(List.of(1L), numbers(deleteOrders.executed("quick", 1, node -> !node.equals("read-only"))));
        assertEquals(1, deleteOrders.lastPurged(), "so the other will ask for live chunks when it can delete again");
    }

    /** A leader has half a gigabyte of heap, and so have its successors. */
    @Test
    @Tag("full")
    void ordersForAStuckNodeFitIntoTheHeap() {
        DeleteOrderLog usual = new DeleteOrderLog(log);
        usual.join("stuck");
        usual.addChunks(Collections.nCopies(5_000_000, new ChunkId("i7", 1, 1, 0)));
        usual.purgeOldest();
        long[] kept = new long[1];
        usual.all().forEach(order -> kept[0] += order.size());
        assertTrue(kept[0] * 100 < 256L << 20, () -> kept[0] + " chunks of a hundred bytes");
    }

    /** Requests of earlier versions could contain any text as a name, also one of many kilobytes. */
    @Test
    void namesThatNoChunkCanHaveAreLeftOut() {
        ChunkId valid = new ChunkId("i7", 1, 1, 0);
        List<ChunkId> chunks = new ArrayList<>(Collections.nCopies(200, new ChunkId("x".repeat(45_000), 0, 1, 0)));
        chunks.add(valid);
        deleteOrders.addChunks(chunks);
        assertEquals(List.of(valid), deleteOrders.after(0).get(0).chunks());
        DeleteOrder journaled = new DeleteOrder(1, chunks, List.of(), "", List.of());
        deleteOrders.restore(List.of(journaled), Map.of(), 2, 0);
        assertEquals(List.of(valid), deleteOrders.after(0).get(0).chunks());
    }

    @Test
    @Tag("full")
    void theOrdersOfOneReplyFitIntoAMessage() {
        List<ChunkRef> manifest = Collections.nCopies(1_000, new ChunkRef(new ChunkId("tj1", 0, 1, 0), 1, 1));
        for (int i = 0; i < 1_000; i++) {
            deleteOrders.transactionOver("j" + i, List.of(new ManifestRef(manifest)));
            deleteOrders.addSealed(manifest);
        }
        int sent = 0;
        while (sent < 2_000) {
            List<DeleteOrder> orders = deleteOrders.after(sent);
            NamespaceReply reply = new NamespaceReply.Orders(1, "c", 1, 0, orders, 0);
            assertTrue(Wire.of(NamespaceReply.class).encode(reply).length < 1 << 20);
            sent += orders.size();
        }
    }
}
