package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.disk.DiskOperations;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.orders.DeleteOrderExecutor;
import io.rondo.dfs.node.orders.EndedTransactions;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.Conditions;
import io.rondo.testing.disk.DiskCall;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** At the end of a job, nodes look for its leftovers among all their chunks. Large nodes need seconds for that. */
class EndedJobsTest {

    @TempDir
    Path directory;

    private static NamespaceReply.Orders ended(long first, long last) {
        return new NamespaceReply.Orders(
                1,
                "c",
                0,
                0,
                LongStream.rangeClosed(first, last)
                        .mapToObj(number ->
                                new NamespaceReply.DeleteOrder(number, List.of(), List.of(), "j" + number, List.of()))
                        .toList(),
                0);
    }

    private static long lists(DiskFaults calls) {
        return calls.calls().stream()
                .filter(call -> call.kind() == DiskCall.Kind.LIST)
                .count();
    }

    @Test
    void manyEndedJobsTakeOneListing() throws IOException {
        DiskFaults calls = new DiskFaults();
        DiskOperations disk = new FaultyDisk(DiskOperations.REAL, calls);
        ChunkStore store = ChunkStore.open(List.of(directory), 0, disk, false);
        for (int slot = 0; slot < store.directories(); slot++) { // 64 slots share a directory
            disk.makeDirectory(directory.resolve("chunks").resolve(String.format("%02x", slot)));
        }
        OrderCheckpoint checkpoint = new OrderCheckpoint(List.of(directory), disk, () -> List.of(directory));
        DeleteOrderExecutor orders =
                new DeleteOrderExecutor(checkpoint, store, new EndedTransactions(), null, null); // none has a manifest
        calls.calls();
        orders.execute(ended(1, 1));
        long one = lists(calls);
        assertEquals(store.directories() + 1, one, "each directory of chunks, and the quarantine");
        orders.execute(ended(2, 151));
        assertEquals(one, lists(calls));
        assertEquals(151, checkpoint.deletedThrough());
    }

    /** Otherwise the namespace leader would give up a node that is busy with deletions. */
    @Test
    @Tag("full")
    void aNodeReportsWhileItLooksForLeftovers() throws Exception {
        CountDownLatch listing = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        DiskOperations slow = (DiskOperations) Proxy.newProxyInstance(
                DiskOperations.class.getClassLoader(), new Class<?>[] {DiskOperations.class}, (proxy, method, args) -> {
                    if (method.getName().equals("list")
                            && Thread.currentThread().getName().startsWith("rondo-node-")
                            && ((Path) args[0]).getParent().endsWith("chunks")) {
                        listing.countDown();
                        released.await();
                    }
                    try {
                        return method.invoke(DiskOperations.REAL, args);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        try (SingleNode node = new SingleNode(directory, slow, new MemoryService())) {
            write(node, "/before");
            node.ask(new NamespaceRequest.Finish("j1"));
            node.ask(new NamespaceRequest.Reserve("j2", List.of()));
            node.ask(new NamespaceRequest.Finish("j2"));
            listing.await();
            long before = reportedChunks(node);
            write(node, "/after");
            Conditions.until("the node reports", () -> reportedChunks(node) > before);
        } finally {
            released.countDown();
        }
    }

    private static void write(SingleNode node, String path) throws IOException {
        try (var out = node.files.create(path, false)) {
            out.write(new byte[] {1, 2, 3}, 0, 3);
        }
    }

    private static long reportedChunks(SingleNode node) {
        NamespaceReply.Ring ring = (NamespaceReply.Ring) node.ask(new NamespaceRequest.DescribeRing());
        return ring.nodes().get(0).health().chunks();
    }
}
