package io.rondo.dfs.node.chunks;

import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.chunk.ChunkChecksums;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.protocol.ChunkRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * Writes a chunk to a volume: to a temporary file, which is forced and renamed; then the directory is forced and the
 * chunk acknowledged.
 */
final class IncomingChunk implements BulkSink {
    private static final Wire<ChunkRequest.Stored> STORED = Wire.of(ChunkRequest.Stored.class);

    private final Volume volume;
    private final ChunkId id;
    private final ChunkStore.Admission admission;
    private final Object lock;
    private final Runnable stored;
    private final Path temporary;
    private final FileChannel channel;
    private final ChunkChecksums sums = new ChunkChecksums();

    /**
     * @param lock held while the chunk becomes visible
     * @param stored called when the chunk is visible, while the lock is held
     */
    IncomingChunk(Volume volume, ChunkId id, ChunkStore.Admission admission, Object lock, Runnable stored)
            throws IOException {
        this.volume = volume;
        this.id = id;
        this.admission = admission;
        this.lock = lock;
        this.stored = stored;
        temporary = volume.incoming().resolve(ChunkPaths.of(id) + "." + UUID.randomUUID());
        FileChannel[] made = new FileChannel[1];
        volume.writing(
                () -> made[0] = volume.disk().open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        channel = made[0];
    }

    @Override
    public void accept(ByteBuffer bytes) throws IOException {
        sums.add(bytes);
        write(bytes);
    }

    @Override
    public void accept(ByteBuffer bytes, int crc) throws IOException {
        sums.add(bytes, crc);
        write(bytes);
    }

    private void write(ByteBuffer bytes) throws IOException {
        volume.writing(() -> {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        });
    }

    @Override
    public byte[] finish() throws IOException {
        force();
        name();
        volume.forceDirectoryOf(id);
        FaultPoint.CHUNK_STORED.reached();
        return STORED.encode(new ChunkRequest.Stored(sums.length(), sums.whole()));
    }

    /** Completes the temporary file, and closes it. */
    void force() throws IOException {
        sums.end();
        write(sums.tail(id));
        FaultPoint.CHUNK_WRITTEN.reached();
        if (volume.syncs()) {
            volume.forcingNewFile(() -> channel.force(true));
        }
        channel.close();
        FaultPoint.CHUNK_FORCED.reached();
    }

    /** Makes the chunk visible. It is durable once its directory is forced. */
    void name() throws IOException {
        Path target = volume.file(id);
        synchronized (lock) {
            admission.check();
            boolean present = volume.has(id);
            if (present && !hasSameContent(target)) {
                throw RondoException.user("chunk-exists", "Another chunk is stored under the name " + id + ".");
            }
            long oldSize = present ? volume.disk().size(target) : 0;
            long size = volume.disk().size(temporary);
            volume.writing(() -> volume.disk().rename(temporary, target));
            if (present) {
                volume.index().remove(id, oldSize);
            }
            volume.index().add(id, size);
            volume.reveal(id);
            stored.run();
        }
        FaultPoint.CHUNK_NAMED.reached();
    }

    private boolean hasSameContent(Path target) throws IOException {
        try (FileChannel present = volume.disk().open(target, StandardOpenOption.READ)) {
            ChunkFile.Footer footer = ChunkFile.open(present, id);
            return footer.length() == sums.length() && footer.crc() == sums.whole();
        } catch (ChunkFile.CorruptChunk e) {
            return true; // the damaged file of the same chunk, which this one replaces
        }
    }

    @Override
    public void abort() {
        try {
            channel.close();
            volume.disk().deleteIfExists(temporary);
        } catch (IOException e) {
            volume.markFailed("a half-written chunk could not be removed: " + e.getMessage());
        }
    }
}
