package io.rondo.dfs.node.chunks;

import io.rondo.base.fault.FaultPoint;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.chunk.ChunkChecksums;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.protocol.ChunkRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Cuts the bytes of one write into chunks of one directory. Each is forced when it is complete. They are renamed only
 * when all have arrived, so a write that breaks off leaves none, and their directory is forced once.
 */
final class IncomingChunks implements BulkSink {
    private static final Wire<ChunkRequest.Stored> STORED = Wire.of(ChunkRequest.Stored.class);

    private final Volume volume;
    private final List<ChunkRequest.Part> parts;
    private final Beginning beginning;
    private final List<IncomingChunk> begun = new ArrayList<>();
    private final ChunkChecksums sums = new ChunkChecksums();

    /** The bytes that the last chunk of {@link #begun} lacks. */
    private int lacking;

    interface Beginning {
        IncomingChunk of(ChunkId id) throws IOException;
    }

    IncomingChunks(Volume volume, List<ChunkRequest.Part> parts, Beginning beginning) {
        this.volume = volume;
        this.parts = parts;
        this.beginning = beginning;
    }

    @Override
    public void accept(ByteBuffer bytes) throws IOException {
        sums.add(bytes);
        cut(bytes);
    }

    @Override
    public void accept(ByteBuffer bytes, int crc) throws IOException {
        sums.add(bytes, crc);
        cut(bytes);
    }

    private void cut(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (lacking == 0) {
                if (begun.size() == parts.size()) {
                    throw new IOException("the write has more bytes than its chunks");
                }
                ChunkRequest.Part next = parts.get(begun.size());
                begun.add(beginning.of(next.id()));
                lacking = next.length();
            }
            IncomingChunk chunk = begun.get(begun.size() - 1);
            int count = Math.min(lacking, bytes.remaining());
            chunk.accept(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            lacking -= count;
            if (lacking == 0) {
                chunk.force();
            }
        }
    }

    @Override
    public byte[] finish() throws IOException {
        if (lacking > 0 || begun.size() < parts.size()) {
            throw new IOException("the write has fewer bytes than its chunks");
        }
        for (IncomingChunk chunk : begun) {
            chunk.name();
        }
        volume.forceDirectoryOf(parts.get(0).id());
        FaultPoint.CHUNK_STORED.reached();
        sums.end();
        return STORED.encode(new ChunkRequest.Stored(sums.length(), sums.whole()));
    }

    @Override
    public void abort() {
        begun.forEach(IncomingChunk::abort);
    }
}
