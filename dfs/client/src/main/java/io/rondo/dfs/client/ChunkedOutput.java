package io.rondo.dfs.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.client.FileStore.StoreOutput;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a file in chunks. Each chunk is durable before it is recorded in the namespace. Small chunks that syncs and
 * appends have left at the end are joined; see {@link ChunkCompaction}.
 */
final class ChunkedOutput implements StoreOutput {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkedOutput.class);
    /** How many chunks one request records, so that requests stay small. */
    private static final int MAX_UNRECORDED = 100;

    private final NamespaceClient namespace;
    private final PathStatus file;
    private final ChunkWriter buffer;
    private final List<ChunkRef> unrecorded = new ArrayList<>();
    private final ChunkClient chunks;
    private final OpenFiles openFiles;
    /** The chunks that the namespace has recorded for the file. */
    private final List<ChunkRef> recorded;

    /** The last change, until it is answered. The next one builds on it, so this one is repeated first. */
    private Optional<Change> unanswered = Optional.empty();

    /** Whether a write failed. It is not known which of its bytes were taken, so no more can follow. */
    private boolean broken;

    private boolean closed;

    /** A request that changes the file's chunks, and what notes the change here. */
    private record Change(NamespaceRequest request, Runnable whenAnswered) {}

    ChunkedOutput(
            NamespaceClient namespace,
            ChunkClient chunks,
            OpenFiles openFiles,
            PathStatus file,
            List<ChunkRef> before) {
        this.openFiles = openFiles;
        this.namespace = namespace;
        this.file = file;
        this.chunks = chunks;
        this.recorded = new ArrayList<>(before);
        this.buffer = new ChunkWriter(chunks, "i" + file.inode(), before, file.chunkSize(), this::written);
        openFiles.add(file);
    }

    private void written(ChunkRef chunk) {
        unrecorded.add(chunk);
        if (unrecorded.size() >= MAX_UNRECORDED) {
            record(false);
        }
    }

    private void change(NamespaceRequest request, Runnable whenAnswered) {
        unanswered = Optional.of(new Change(request, whenAnswered));
        callUnanswered();
    }

    private void callUnanswered() {
        if (unanswered.isPresent()) {
            namespace.call(unanswered.get().request());
            unanswered.get().whenAnswered().run();
            unanswered = Optional.empty();
        }
    }

    private void record(boolean last) {
        callUnanswered();
        if (!unrecorded.isEmpty()) {
            List<ChunkRef> more = List.copyOf(unrecorded);
            change(
                    new NamespaceRequest.AddChunks(
                            UUID.randomUUID().toString(), file.inode(), file.generation(), recorded.size(), more, last),
                    () -> {
                        recorded.addAll(more);
                        unrecorded.subList(0, more.size()).clear();
                    });
        } else if (last) {
            namespace.call(endOfWriting());
        }
    }

    /** Frees the file, whichever chunks it has. */
    private NamespaceRequest endOfWriting() {
        return new NamespaceRequest.AddChunks(
                UUID.randomUUID().toString(), file.inode(), file.generation(), 0, List.of(), true);
    }

    /** The file as it was opened. */
    PathStatus file() {
        return file;
    }

    static boolean isFenced(RondoException refusal) {
        return refusal.code().equals("writer-replaced");
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        requireUnbroken();
        boolean done = false;
        try {
            buffer.write(bytes, offset, length);
            done = true;
        } finally {
            broken |= !done;
        }
    }

    void requireUnbroken() {
        if (broken) {
            throw RondoException.user(
                    "write-failed", "An earlier write to " + file.path() + " failed, so nothing can follow it.");
        }
    }

    /** If this fails, no byte is lost: the next sync or the end of the file writes them. */
    @Override
    public void sync() {
        requireUnbroken();
        buffer.flush();
        record(false);
        joinSmall();
    }

    private void joinSmall() {
        int count = ChunkCompaction.toJoin(recorded, file.chunkSize());
        if (count == 0) {
            return;
        }
        int from = recorded.size() - count;
        List<ChunkRef> small = recorded.subList(from, recorded.size());
        Optional<ChunkRef> joined = join(small, from);
        if (joined.isPresent()) {
            change(
                    new NamespaceRequest.JoinChunks(
                            UUID.randomUUID().toString(), file.inode(), file.generation(), from, joined.get()),
                    () -> {
                        small.clear();
                        recorded.add(joined.get());
                    });
        }
    }

    /** Returns empty if the join fails: the small chunks remain valid. */
    private Optional<ChunkRef> join(List<ChunkRef> small, int index) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            small.forEach(chunk -> bytes.writeBytes(readBack(chunk)));
            return Optional.of(chunks.tryWrite("i" + file.inode(), index, bytes.toByteArray(), bytes.size()));
        } catch (RondoException e) {
            LOG.debug("joining small chunks of {} failed, and they stay as they are", file.path(), e);
            return Optional.empty();
        }
    }

    private byte[] readBack(ChunkRef chunk) {
        try {
            return chunks.readAll(chunk);
        } catch (RondoException e) {
            if (!e.is(ErrorCode.BAD_CHUNK_TOKEN)) {
                throw e;
            }
            namespace.call(
                    new NamespaceRequest.OpenInode(file.inode(), "", recorded.lastIndexOf(chunk))); // brings a token
            return chunks.readAll(chunk);
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        boolean ended = false;
        try {
            if (!broken) {
                end();
                ended = true;
            }
        } catch (RondoException e) {
            if (e.is(ErrorCode.NO_SUCH_PATH)) {
                throw new RondoException(
                        e.kind(),
                        e.code(),
                        "The file " + file.path() + " was removed or replaced while it was being written.",
                        e);
            }
            // A fenced writer keeps what it has synced. It is denied access if it may no longer see its file.
            if (!isSynced() || !(isFenced(e) || e.is(ErrorCode.ACCESS_DENIED))) {
                throw e;
            }
        } finally {
            stop();
            if (!ended) { // only one try, since the store may not answer
                namespace.tryOnce(endOfWriting());
                discardUnrecorded();
            }
        }
    }

    /** Drops the bytes that are not synced, of a file that is gone. */
    void abandon() {
        stop();
        discardUnrecorded();
    }

    private void stop() {
        closed = true;
        openFiles.remove(file);
        buffer.close();
    }

    /** Frees the space of the chunks that no file has. Otherwise they would be orphans for a day or two. */
    private void discardUnrecorded() {
        List<ChunkId> unused = new ArrayList<>(buffer.strays());
        unrecorded.forEach(chunk -> unused.add(chunk.id()));
        if (unanswered.isPresent() && unanswered.get().request() instanceof NamespaceRequest.JoinChunks join) {
            unused.add(join.joined().id());
        }
        if (!unused.isEmpty()) {
            namespace.tryOnce(new NamespaceRequest.DiscardChunks(file.inode(), file.generation(), unused));
        }
    }

    private void end() {
        buffer.flush();
        List<ChunkRef> all = new ArrayList<>(recorded);
        all.addAll(unrecorded);
        if (ChunkCompaction.toJoin(all, file.chunkSize()) > 0) { // otherwise one request is enough
            record(false);
            joinSmall();
        }
        record(true);
    }

    boolean isSynced() {
        return buffer.isEmpty() && unrecorded.isEmpty();
    }

    boolean isBroken() {
        return broken;
    }
}
