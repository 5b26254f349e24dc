package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.client.FileStore.StoreOutput;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Disk;
import io.rondo.testing.Conditions;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The space that the store has, and that failed writes give back. */
class StoreSpaceTest {
    private static final byte[] CHUNK = new byte[1 << 20];

    @TempDir
    Path directory;

    private static void awaitChunks(SingleNode node, long chunks) {
        Conditions.until(
                "the node has " + chunks + " chunks",
                () -> ((NamespaceReply.Ring) node.ask(new NamespaceRequest.DescribeRing()))
                                .nodes()
                                .getFirst()
                                .health()
                                .chunks()
                        == chunks);
    }

    /** Returns a stream with one synced chunk and two that only the node knows. */
    private static StoreOutput begin(SingleNode node, String path) throws IOException {
        StoreOutput out = node.files.create(path, false);
        out.write(CHUNK, 0, CHUNK.length);
        out.sync();
        out.write(CHUNK, 0, CHUNK.length);
        out.write(CHUNK, 0, CHUNK.length);
        return out;
    }

    @Test
    @Tag("slow")
    void writesThatFailOrAreGivenUpKeepOnlyWhatWasSynced() throws IOException {
        FaultyDisk disk = new FaultyDisk(DiskOperations.REAL, new DiskFaults());
        try (SingleNode node = new SingleNode(directory, disk, new MemoryService(), 100 << 20)) {
            StoreOutput full = begin(node, "/full");
            StoreOutput overQuota = begin(node, "/limited/f");
            StoreOutput removed = begin(node, "/removed");
            StoreOutput removedByOther = begin(node, "/removed-by-other");
            StoreOutput fenced = begin(node, "/fenced");
            awaitChunks(node, 15);

            disk.leave(50 << 20);
            assertEquals(
                    "no-space",
                    assertThrows(RondoException.class, () -> full.write(CHUNK, 0, CHUNK.length))
                            .code());
            full.close();
            node.ask(new NamespaceRequest.SetQuota("/limited", -1, 2 << 20, "quota"));
            assertThrows(RondoException.class, overQuota::close);
            node.files.delete("/removed", false);
            removed.close();
            node.ask(new NamespaceRequest.Delete("delete", "/removed-by-other", false));
            assertThrows(RondoException.class, removedByOther::close);
            node.ask(new NamespaceRequest.Append("append", "/fenced"));
            assertThrows(RondoException.class, fenced::close);

            awaitChunks(node, 3);
            for (String path : List.of("/full", "/limited/f", "/fenced")) {
                assertEquals(CHUNK.length, node.files.readAll(path).length, path);
            }
        }
    }

    private static NamespaceReply.RingNode node(long free, Disk... disks) {
        return new NamespaceReply.RingNode(
                new NodeInfo("n", "n:1", "n:2", "same-name", "rack", 1),
                NamespaceReply.NodeState.UP,
                0,
                0,
                new NamespaceRequest.NodeHealth(0, 0, free, 0, 0, "", null, "", null, 0, List.of(disks)));
    }

    @Test
    void freeSpaceCountsEachDiskOnce() {
        Disk shared = new Disk("boot-a:1", 1, 9, false);
        List<NamespaceReply.RingNode> nodes = List.of(
                node(1, shared),
                node(11, shared, new Disk("boot-a:2", 10, 90, false)),
                node(100, new Disk("boot-b:1", 100, 900, false)),
                node(1_000));

        assertEquals(1_111, new NamespaceReply.Ring("c", SlotTable.EMPTY, nodes, Optional.empty(), 0, "").freeBytes());
    }

    @Test
    void volumesAndNodesOnOneDiskNameItAlike() {
        List<Disk> ofTwo = ChunkStore.open(
                        List.of(directory.resolve("a"), directory.resolve("b")), 0, DiskOperations.REAL, false)
                .disks("host");
        List<Disk> ofOther = ChunkStore.open(directory.resolve("c"), 0, false).disks("host");

        assertEquals(
                List.of(ofOther.getFirst().id()), ofTwo.stream().map(Disk::id).toList());
    }
}
