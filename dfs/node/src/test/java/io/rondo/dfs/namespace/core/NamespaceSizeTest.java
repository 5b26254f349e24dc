package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prints the memory and time that files need in the namespace leader, and asserts none of it. Use
 * {@code -Drondo.files=1000000} for meaningful numbers.
 */
class NamespaceSizeTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000);
    private static final int FILES = Integer.getInteger("rondo.files", 20_000);
    private static final int A_DIRECTORY = 1_000;
    /** Files made after the snapshot, which a successor finds in the journal. */
    private static final int FILES_IN_TAIL = 8_000;

    private final Random random = new Random(1);
    private NamespaceCore core = new NamespaceCore(1, SETTINGS);
    private final List<NamespaceRecord> tail = new ArrayList<>();

    private NamespaceReply ask(NamespaceRequest request) {
        CommandResult<NamespaceRecord, NamespaceEffect> decision = core.decide(request, 1_700_000_000_000L);
        decision.records().forEach(core::apply);
        core.commit();
        tail.addAll(decision.records());
        return (NamespaceReply) decision.reply();
    }

    private void make(int number) {
        String path = String.format("/data/set-%05d/part-r-%05d", number / A_DIRECTORY, number % A_DIRECTORY);
        NamespaceReply.File file = (NamespaceReply.File)
                ask(new NamespaceRequest.Create("request-" + number, path, false, "somebody", 3, 64L << 20));
        long inode = file.status().inode();
        ChunkRef chunk = new ChunkRef(
                new ChunkId("i" + inode, 0, random.nextLong(), random.nextInt(16_384)),
                random.nextInt(64 << 20),
                random.nextInt());
        ask(new NamespaceRequest.AddChunks(UUID.randomUUID().toString(), inode, 1, 0, List.of(chunk), true));
    }

    private static long used() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static void say(String what, long begun) {
        System.out.printf("%s: %.1f ms%n", what, (System.nanoTime() - begun) / 1e6);
    }

    @Test
    @Tag("full")
    void printsTheMemoryAndTimeThatFilesTake() {
        long before = used();
        long begun = System.nanoTime();
        for (int i = 0; i < FILES; i++) {
            make(i);
            tail.clear();
        }
        System.out.printf(
                "%d files of a chunk: %d bytes of heap each, made at %.0f a second%n",
                FILES, (used() - before) / FILES, FILES * 1e9 / (System.nanoTime() - begun));
        SnapshotPages captured = core.capture();
        for (int i = 0; i < 5; i++) {
            begun = System.nanoTime();
            captured = core.capture();
            say("taking a snapshot, during which the loop waits", begun);
        }
        List<byte[]> expected = NamespaceCores.pages(core);
        for (int i = 0; i < FILES_IN_TAIL; i++) {
            make(FILES + i);
        }
        begun = System.nanoTime();
        List<byte[]> written = new ArrayList<>();
        captured.writeTo(written::add);
        int bytes = written.stream().mapToInt(page -> page.length).sum();
        say("writing the snapshot on another thread, " + bytes / FILES + " bytes a file", begun);
        assertArrayEquals(expected.toArray(), written.toArray(), "later changes are not in the snapshot");
        expected.clear();
        NamespaceCore next = new NamespaceCore(2, SETTINGS);
        begun = System.nanoTime();
        next.restore(written.iterator());
        next.commit();
        say("restoring the snapshot", begun);
        begun = System.nanoTime();
        NamespaceCores.replay(next, tail);
        say("applying the records of " + FILES_IN_TAIL + " files made since", begun);
        core = next;
        assertEquals(
                FILES + FILES_IN_TAIL, ((NamespaceReply.Summary) ask(new NamespaceRequest.Summarize("/data"))).files());
        begun = System.nanoTime();
        ask(new NamespaceRequest.Rename("move", "/data", "/moved"));
        ask(new NamespaceRequest.TakeSnapshot("take", "/moved", "s"));
        say("renaming the top directory and taking a snapshot of it", begun);
        assertTrue(((NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory("/moved/.snapshot/s", "", false)))
                .entries()
                .get(0)
                .status()
                .path()
                .startsWith("/moved/.snapshot/s/set-"));
        begun = System.nanoTime();
        ask(new NamespaceRequest.MakeDirectories(UUID.randomUUID().toString(), "/moved/set-00000/new", "me"));
        say("the first change after that", begun);
    }
}
