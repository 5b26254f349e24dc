package io.rondo.dfs.node.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.transfer.BulkSink;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.testing.disk.CrashSimulation;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import io.rondo.testing.disk.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After any crash a node keeps its promises to namespace leaders, and orders that it has reported as executed stay
 * executed. The namespace leader forgets such orders, so a chunk that came back after a loss of power would stay and be
 * copied to the slot's other owners.
 */
class OrderCrashTest {
    private static final Path ROOT = Path.of("/srv/storage");

    private final TreeMap<Long, ChunkId> ordered = new TreeMap<>();
    private long promised;
    private long executed;
    private String cluster = "";
    private CrashSimulation simulation = new CrashSimulation(this::recover);

    private void recover(MemoryDisk left) throws IOException {
        ChunkStore store = ChunkStore.open(List.of(ROOT), 0, left, true);
        OrderCheckpoint checkpoint = new OrderCheckpoint(List.of(ROOT), left, () -> List.of(ROOT));
        assertFalse(checkpoint.promise(promised - 1), "an earlier namespace leader is refused");
        assertTrue(checkpoint.deletedThrough() >= executed, "it does not forget orders that it has reported");
        assertTrue(cluster.isEmpty() || checkpoint.cluster().equals(cluster), "it stays in its cluster");
        List<ChunkId> found = store.list(owner -> true);
        ordered.headMap(checkpoint.deletedThrough(), true)
                .forEach(
                        (number, chunk) -> assertFalse(found.contains(chunk), () -> "order " + number + " was undone"));
    }

    private static void put(ChunkStore store, ChunkId id) throws IOException {
        BulkSink sink = store.put(id, () -> {});
        sink.accept(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        sink.finish();
    }

    private final class Node {
        final ChunkStore store;
        final OrderCheckpoint checkpoint;
        final DeleteOrderExecutor orders;

        Node(MemoryDisk disk) {
            store = ChunkStore.open(List.of(ROOT), 0, disk, true);
            checkpoint = new OrderCheckpoint(List.of(ROOT), disk, () -> List.of(ROOT));
            orders = new DeleteOrderExecutor(
                    checkpoint,
                    store,
                    new EndedTransactions(),
                    null,
                    null); // not called: no order has a manifest, and none was missed
        }

        void join() throws IOException {
            checkpoint.join("", "c1");
            cluster = "c1";
            simulation.promise();
        }

        /** Stores a chunk and executes an order to delete it. */
        void order(long epoch, long number, int slot) throws IOException {
            ChunkId chunk = new ChunkId("i" + number, 0, number, slot);
            put(store, chunk);
            obey(epoch, number, chunk);
        }

        void obey(long epoch, long number, ChunkId chunk) throws IOException {
            ordered.put(number, chunk);
            NamespaceReply.DeleteOrder deleteOrder =
                    new NamespaceReply.DeleteOrder(number, List.of(chunk), List.of(), "", List.of());
            orders.execute(new NamespaceReply.Orders(epoch, "c1", 0, 0, List.of(deleteOrder), 0));
            promised = epoch;
            executed = number;
            simulation.promise();
        }
    }

    @Test
    void executedOrdersStayExecuted() throws IOException {
        simulation.through(disk -> {
            Node node = new Node(disk);
            node.join();
            node.order(1, 1, 5);
            node.order(1, 2, 5);
            node.order(3, 3, 9_000);
        });
        System.out.println("orders: " + simulation.states() + " crash states, every promise kept");
        assertEquals(3, executed);
    }

    @Test
    void aChunkDroppedBeforeItsOrderStaysDeleted() throws IOException {
        simulation.through(disk -> {
            Node node = new Node(disk);
            node.join();
            ChunkId misplaced = new ChunkId("i1", 0, 1, 5);
            put(node.store, misplaced);
            node.store.delete(misplaced, () -> {});
            node.obey(1, 1, misplaced);
        });
        System.out.println("strays: " + simulation.states() + " crash states, every promise kept");
    }

    @Test
    @Tag("full")
    void aPromiseThatAKilledProcessLeftUnforcedIsKept() throws IOException {
        long states = 0;
        boolean killed = true;
        for (int steps = 0; killed; steps++) {
            ordered.clear();
            promised = 0;
            executed = 0;
            cluster = "";
            simulation = new CrashSimulation(this::recover);
            killed = simulation.killedAfter(steps, disk -> {
                Node node = new Node(disk);
                node.join();
                node.order(7, 1, 5);
            });
            simulation.through(disk -> {
                Node node = new Node(disk);
                node.join();
                assertTrue(node.checkpoint.promise(7));
                promised = 7;
                simulation.promise();
                node.obey(
                        7,
                        1,
                        new ChunkId("i1", 0, 1, 5)); // the namespace leader repeats an order until the node reports it
                node.order(7, 2, 5);
            });
            states += simulation.states();
        }
        System.out.println("killed before: " + states + " crash states, every promise kept");
        assertTrue(states > 0);
    }

    @Test
    void aPromiseThatCouldNotBeWrittenDoesNotCount() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        DiskFaults faults = new DiskFaults();
        disk.makeDirectoriesDurably(ROOT);
        List<Path> directories = List.of(ROOT);
        OrderCheckpoint checkpoint = new OrderCheckpoint(directories, new FaultyDisk(disk, faults), () -> directories);
        faults.fail(call -> call.kind().changes(), DiskFaults.FULL);
        assertThrows(IOException.class, () -> checkpoint.promise(5));
        assertThrows(IOException.class, () -> checkpoint.executed(3));
        assertEquals(0, checkpoint.deletedThrough());
        faults.heal();
        assertTrue(checkpoint.promise(5));
        assertFalse(new OrderCheckpoint(directories, disk, () -> directories).promise(4));
    }

    /** Deletions that the directory missed are then ordered again. */
    @Test
    void aDirectoryThatMissedOrdersMakesTheNodeRepeatThem() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        Path other = Path.of("/srv/other");
        disk.makeDirectoriesDurably(ROOT);
        disk.makeDirectoriesDurably(other);
        List<Path> both = List.of(ROOT, other);
        OrderCheckpoint checkpoint = new OrderCheckpoint(both, disk, () -> both);
        checkpoint.join("", "c1");
        checkpoint.promise(1);
        checkpoint.executed(7);
        OrderCheckpoint left = new OrderCheckpoint(both, disk, () -> List.of(other));
        assertEquals(7, left.deletedThrough());
        left.promise(2);
        left.executed(9);
        OrderCheckpoint back = new OrderCheckpoint(both, disk, () -> both);
        assertEquals(7, back.deletedThrough());
        assertFalse(back.promise(1));
        assertEquals("c1", back.cluster());
        Path fresh = Path.of("/srv/fresh");
        disk.makeDirectoriesDurably(fresh);
        List<Path> replaced = List.of(other, fresh);
        assertEquals(9, new OrderCheckpoint(replaced, disk, () -> replaced).deletedThrough());
        assertEquals(
                9,
                new OrderCheckpoint(List.of(fresh), disk, () -> List.of(fresh)).deletedThrough(),
                "the progress was copied to the new directory");
    }
}
