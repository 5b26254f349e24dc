package io.rondo.dfs.client;

import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.chunk.ChunkUpload;
import io.rondo.dfs.chunk.PendingChunk;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.SlotChooser;
import io.rondo.dfs.placement.SlotTable;
import java.util.List;
import java.util.function.Consumer;

/**
 * Cuts bytes into chunks. A chunk is sent to its replicas while it is being filled, and kept until they have
 * acknowledged it, so that it can be sent elsewhere if they fail.
 */
final class ChunkWriter implements AutoCloseable {
    private final ChunkClient chunks;
    private final String writerId;
    private final SlotChooser slots;
    private final long chunkSize;
    private final Consumer<ChunkRef> written;
    private final PendingChunk body = new PendingChunk();
    private int index;
    /** Null until the chunk is being sent. */
    private ChunkUpload upload;

    /** For a new file. The slot of its first chunk follows from the writer id and {@code firstIndex}. */
    ChunkWriter(ChunkClient chunks, String writerId, int firstIndex, long chunkSize, Consumer<ChunkRef> written) {
        this(chunks, writerId, firstIndex, slots(writerId, firstIndex, List.of()), chunkSize, written);
    }

    /** For a file that may already have chunks. */
    ChunkWriter(
            ChunkClient chunks, String writerId, List<ChunkRef> existing, long chunkSize, Consumer<ChunkRef> written) {
        this(chunks, writerId, existing.size(), slots(writerId, 0, existing), chunkSize, written);
    }

    private ChunkWriter(
            ChunkClient chunks,
            String writerId,
            int firstIndex,
            SlotChooser slots,
            long chunkSize,
            Consumer<ChunkRef> written) {
        this.chunks = chunks;
        this.writerId = writerId;
        this.slots = slots;
        this.index = firstIndex;
        this.chunkSize = chunkSize;
        this.written = written;
    }

    private static SlotChooser slots(String writerId, int firstIndex, List<ChunkRef> existing) {
        return new SlotChooser(
                SlotTable.slotOf(writerId, firstIndex),
                existing.stream().map(ChunkRef::slot).toList());
    }

    void write(byte[] source, int offset, int length) {
        int at = offset;
        int left = length;
        while (left > 0) {
            int part = (int) Math.min(left, chunkSize - body.length());
            body.add(source, at, part);
            at += part;
            left -= part;
            if (body.length() == chunkSize) {
                flush();
            } else if (upload == null && body.isReadyToSend() && chunks.mayBeginEarly()) {
                upload = chunks.begin(writerId, index, slots, body);
            }
        }
    }

    boolean isEmpty() {
        return body.length() == 0;
    }

    void flush() {
        if (body.length() > 0) {
            ChunkUpload begun = upload == null ? chunks.begin(writerId, index, slots, body) : upload;
            upload = null;
            ChunkRef chunk = chunks.finish(begun, writerId, index, body);
            // Marks the first slot as taken even if the chunk went to another one: otherwise the next chunks would be
            // sent to the same failing nodes first.
            slots.take(begun.slot());
            index++;
            body.clear(); // before the next step, which may fail
            written.accept(chunk);
        }
    }

    /** See {@link PendingChunk#strays}. */
    List<ChunkId> strays() {
        return body.strays();
    }

    /** Abandons the chunk that is not yet acknowledged. */
    @Override
    public void close() {
        body.abandon();
    }
}
