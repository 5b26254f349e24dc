package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node asks which of its chunks are live. */
class LiveChunkSearchTest {
    /** Their names do not fit into a message. */
    private static final int CHUNKS = 400_000;

    private static final int CHUNKS_IN_REQUEST = 100_000;
    private static final long MAX_MESSAGE = 8 << 20;

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, new NamespaceSettings(3, 10_000));

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, 1_000, journal);
    }

    private static ChunkId chunk(long inode, int index) {
        return new ChunkId("i" + inode, index, index * 0x9E3779B97F4A7C15L, index % 16_384);
    }

    @Test
    @Tag("full")
    void theAnswerAboutALargeFileIsNotLargerThanTheQuestion() {
        NamespaceReply.File file =
                (NamespaceReply.File) ask(new NamespaceRequest.Create("c", "/large", false, "me", 3, 64));
        long inode = file.status().inode();
        for (int from = 0; from < CHUNKS; from += CHUNKS_IN_REQUEST) {
            List<ChunkRef> more = new ArrayList<>();
            for (int i = from; i < from + CHUNKS_IN_REQUEST; i++) {
                more.add(new ChunkRef(chunk(inode, i), 1, 1));
            }
            boolean last = from + CHUNKS_IN_REQUEST == CHUNKS;
            ask(new NamespaceRequest.AddChunks("a" + from, inode, 1, from, more, last));
        }
        List<String> writerIds = List.of("i" + inode);
        NamespaceRequest unbounded = new NamespaceRequest.FenceIdleWriters(writerIds, 0, List.of());
        assertTrue(Wire.of(NamespaceReply.class).encode(ask(unbounded)).length > MAX_MESSAGE, "as it was before");
        ChunkId live = chunk(inode, 7);
        List<ChunkId> asked = List.of(live, new ChunkId("i" + inode, 7, 5, 3));
        NamespaceReply.LiveChunks answer =
                (NamespaceReply.LiveChunks) ask(new NamespaceRequest.FenceIdleWriters(writerIds, 0, asked));
        assertEquals(List.of(live), answer.writerIds().get(0).chunks());
    }
}
