package io.rondo.dfs.chunk;

import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Stores the snapshots of leaders as chunks that belong to no file. The head of a leader's journal keeps the reference
 * to them.
 */
public final class ChunkSnapshotStore implements SnapshotStore {
    /** The prefix of these chunks' writer ids. */
    public static final String WRITER_ID = "s";

    private static final int CHUNK = 16 << 20;
    /**
     * The first chunk is small. It shows whether enough nodes take chunks, and what a failed snapshot leaves on the
     * others would fill their disks if it were tried again and again with large ones.
     */
    private static final int FIRST_CHUNK = 1_000;

    private static final Wire<Reference> REFERENCE = Wire.of(Reference.class);

    private final Supplier<ChunkClient> writer;
    private final ChunkClient reader;
    private final Consumer<List<ChunkId>> discard;

    record Reference(List<ChunkRef> chunks) {}

    /** For a leader that needs the namespace leader to read and write chunks. */
    public ChunkSnapshotStore(ChunkClient chunks, Consumer<List<ChunkId>> discard) {
        this(() -> chunks, chunks, discard);
    }

    /**
     * @param writer writes the chunks of a snapshot; called for each snapshot, as without a namespace leader the
     *     owners of slots may be unknown
     * @param reader reads chunks even if there is no namespace leader, whose own snapshot must be found too
     * @param discard deletes chunks by an order of the namespace leader
     */
    public ChunkSnapshotStore(Supplier<ChunkClient> writer, ChunkClient reader, Consumer<List<ChunkId>> discard) {
        this.writer = writer;
        this.reader = reader;
        this.discard = discard;
    }

    @Override
    public Output create(String role, long epoch) {
        return new ChunkOutput(new SnapshotWriterId(role, epoch).name());
    }

    /** Keeps one chunk in memory. The chunks of an unfinished output are orphans, which sweeps delete. */
    private final class ChunkOutput extends Output {
        private final ChunkClient chunks = writer.get();
        private final String writerId;
        private final List<ChunkRef> written = new ArrayList<>();
        private byte[] chunk = new byte[FIRST_CHUNK];
        private int filled;

        ChunkOutput(String writerId) {
            this.writerId = writerId;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            for (int done = 0; done < length; ) {
                int size = written.isEmpty() ? FIRST_CHUNK : CHUNK;
                int part = Math.min(length - done, size - filled);
                if (filled + part > chunk.length) { // most snapshots are far smaller than a chunk
                    chunk = Arrays.copyOf(chunk, Math.min(CHUNK, 2 * (filled + part)));
                }
                System.arraycopy(bytes, offset + done, chunk, filled, part);
                filled += part;
                done += part;
                if (filled == size) {
                    flushChunk();
                }
            }
        }

        private void flushChunk() {
            written.add(chunks.write(writerId, written.size(), chunk, filled));
            filled = 0;
        }

        @Override
        public byte[] finish() {
            if (filled > 0) {
                flushChunk();
            }
            return REFERENCE.encode(new Reference(written));
        }
    }

    /** The chunks of a stored snapshot. */
    public static List<ChunkId> chunks(byte[] reference) {
        return REFERENCE.decode(reference).chunks().stream().map(ChunkRef::id).toList();
    }

    /** Keeps one chunk in memory. */
    @Override
    public InputStream open(byte[] reference) {
        Iterator<ChunkRef> remaining = REFERENCE.decode(reference).chunks().iterator();
        return new SequenceInputStream(new Enumeration<InputStream>() {
            @Override
            public boolean hasMoreElements() {
                return remaining.hasNext();
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream(reader.readAll(remaining.next()));
            }
        });
    }

    @Override
    public void discard(byte[] reference) {
        discard.accept(chunksOf(reference));
    }

    /** The chunks of a snapshot. */
    public static List<ChunkId> chunksOf(byte[] reference) {
        return REFERENCE.decode(reference).chunks().stream().map(ChunkRef::id).toList();
    }
}
