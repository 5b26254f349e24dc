package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The namespace leader's memory depends on what the namespace contains, not on how many requests were made.
 * {@code -Drondo.appends=1000000} makes as many appends as a year may have.
 */
class NamespaceGrowthTest {
    private static final int APPENDS = Integer.getInteger("rondo.appends", 20_000);
    /** The number of small chunks after which clients join them. */
    private static final int SMALL = 16;

    private static final NodeInfo NODE = new NodeInfo("n", "n:1", "n:2", "n", "r", 1);

    private final NamespaceCore core = new NamespaceCore(1, new NamespaceSettings(3, 60_000));
    private final List<NamespaceRecord> journal = new ArrayList<>();
    private int requests;
    private long executed;
    private long now = 1_700_000_000_000L;

    private NamespaceReply ask(NamespaceRequest request) {
        journal.clear();
        return NamespaceCores.ask(core, request, now, journal);
    }

    private String request() {
        return "request-" + ++requests;
    }

    private int snapshotBytes() {
        return NamespaceCores.snapshot(core).length;
    }

    /** Appends one line with a new writer, which joins small chunks as clients do. */
    private void append(String path, int number) {
        NamespaceReply.File file = (NamespaceReply.File) ask(new NamespaceRequest.Append(request(), path));
        long inode = file.status().inode();
        long generation = file.status().generation();
        int count = file.chunks().size();
        ChunkRef chunk = new ChunkRef(new ChunkId("i" + inode, count, number, 1), 100, 1);
        ask(new NamespaceRequest.AddChunks(request(), inode, generation, count, List.of(chunk), count < SMALL));
        if (count >= SMALL) {
            long bytes = file.status().length() + chunk.length();
            ChunkRef joined = new ChunkRef(new ChunkId("i" + inode, 0, number, 2), bytes, 1);
            ask(new NamespaceRequest.JoinChunks(request(), inode, generation, 0, joined));
            ask(new NamespaceRequest.AddChunks(request(), inode, generation, 1, List.of(), true));
        }
    }

    /** Carries out all delete orders at once, as the only node. */
    private void carryOutDeletions() {
        List<NamespaceReply.DeleteOrder> orders;
        do {
            NamespaceRequest.NodeHealth health = new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, "");
            orders = ((NamespaceReply.Orders)
                            ask(new NamespaceRequest.NodeReport(NODE, "c", false, executed, 0, List.of(), health, 0)))
                    .orders();
            executed =
                    orders.isEmpty() ? executed : orders.get(orders.size() - 1).number();
        } while (!orders.isEmpty());
    }

    @Test
    void aShortMemoryIsFullAfterAFewJobs() {
        NamespaceCore small = new NamespaceCore(1, new NamespaceSettings(1, 60_000).remembering(5));
        List<Integer> bytes = new ArrayList<>();
        long done = 0;
        for (int job = 1_000; job < 1_400; job++) {
            NamespaceCores.ask(small, new NamespaceRequest.MakeDirectories("m" + job, "/d", "me"), now, journal);
            NamespaceCores.ask(small, new NamespaceRequest.Delete("d" + job, "/d", false), now, journal);
            NamespaceCores.ask(small, new NamespaceRequest.Finish("j" + job), now, journal);
            NamespaceRequest.NodeHealth health = new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, "");
            NamespaceRequest report = new NamespaceRequest.NodeReport(NODE, "c", false, done, 0, List.of(), health, 0);
            for (NamespaceReply.DeleteOrder order :
                    ((NamespaceReply.Orders) NamespaceCores.ask(small, report, now, journal)).orders()) {
                done = order.number();
            }
            bytes.add(NamespaceCores.snapshot(small).length);
        }
        assertEquals(bytes.get(200), bytes.get(399));
    }

    @Test
    @Tag("full")
    void theStateDoesNotGrowWithTheNumberOfAppends() {
        ask(new NamespaceRequest.Create(request(), "/log", false, "me", 3, 64 << 20));
        int early = 0;
        for (int i = 1; i <= APPENDS; i++) {
            now += 60_000;
            append("/log", i);
            if (i % 1_000 == 0) {
                carryOutDeletions();
            }
            if (i == APPENDS / 2) {
                early = snapshotBytes();
            }
        }
        int late = snapshotBytes();
        System.out.printf(
                "snapshot after %d appends: %d bytes, after %d: %d bytes%n", APPENDS / 2, early, APPENDS, late);
        assertTrue(late < early + 50_000, "it has grown from " + early + " to " + late + " bytes");
    }
}
