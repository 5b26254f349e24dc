package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the namespace stops growing before it fills the leader's heap. */
@Tag("slow")
class NamespaceMemoryTest {
    private static final int FILES = 4_000;

    /** As much for each file as the default heap has for each of a million. */
    private static final long HEAP = 490L * FILES;

    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000);
    private static final String DEEP = "/d".repeat(100);

    private NamespaceCore core = new NamespaceCore(1, SETTINGS, HEAP);
    private long now;

    private NamespaceReply ask(NamespaceRequest request) {
        now += 1_000;
        return NamespaceCores.ask(core, request, now, new ArrayList<>());
    }

    private String id() {
        return "request-" + now;
    }

    private void mkdirs(String path) {
        ask(new NamespaceRequest.MakeDirectories(id(), path, "me"));
    }

    private long create(String path) {
        return ((NamespaceReply.File) ask(new NamespaceRequest.Create(id(), path, false, "me", 3, 64L << 20)))
                .status()
                .inode();
    }

    private void finish(long inode) {
        ChunkRef chunk = new ChunkRef(new ChunkId("i" + inode, 0, Long.MAX_VALUE, 9_000), 1 << 25, -1);
        ask(new NamespaceRequest.AddChunks(id(), inode, 1, 0, List.of(chunk), true));
    }

    private static void assertFullWithin(int steps, IntConsumer step) {
        RondoException refusal = assertThrows(
                RondoException.class, () -> IntStream.range(0, steps).forEach(step));
        assertEquals("namespace-full", refusal.code());
        assertTrue(refusal.getMessage().contains("RONDO_HEAP_MB"), refusal::getMessage);
    }

    @Test
    void aFullNamespaceTakesNoNamesUntilSomeAreDeleted() {
        long open = create("/open");
        assertFullWithin(50, i -> mkdirs("/top/" + i + DEEP));
        NamespaceCore before = core;
        core = new NamespaceCore(2, SETTINGS, HEAP);
        NamespaceCores.restore(core, before);
        assertFullWithin(20, i -> mkdirs("/top/more-" + i + DEEP)); // restored directories share their attributes
        assertFullWithin(1, i -> create("/file"));
        finish(open);
        assertEquals(
                1,
                core.decide(new NamespaceRequest.Export(id(), "export"), now)
                        .records()
                        .size());
        ask(new NamespaceRequest.Delete(id(), "/top", true));
        mkdirs(DEEP);
    }

    @Test
    void whatOnlySnapshotsHoldCounts() {
        assertFullWithin(50, i -> {
            mkdirs(DEEP);
            ask(new NamespaceRequest.TakeSnapshot(id(), "/", "s" + i));
            ask(new NamespaceRequest.Delete(id(), "/d", true));
        });
        for (int i = 0; i < 10; i++) {
            ask(new NamespaceRequest.DropSnapshot(id(), "/", "s" + i));
        }
        mkdirs("/again");
    }

    @Test
    void longNamesCount() {
        assertFullWithin(FILES, i -> finish(create("/" + "n".repeat(240) + i)));
    }

    @Test
    void ordinaryFilesFitAndCountOnceWithSnapshots() {
        for (int i = 0; i < FILES; i++) {
            finish(create("/data/" + i / 1_000 + "/part-r-0" + i));
            if (i % 500 == 0) {
                ask(new NamespaceRequest.TakeSnapshot(id(), "/", "s" + i));
            }
        }
        assertTrue(NamespaceSize.of(core.state()) < HEAP / 2);
    }
}
