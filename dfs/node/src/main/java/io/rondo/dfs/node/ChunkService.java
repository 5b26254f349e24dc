package io.rondo.dfs.node;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.protocol.ChunkRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Serves and stores chunks over bulk transfer. */
final class ChunkService implements BulkHandler {
    private static final Wire<ChunkRequest> REQUEST = Wire.of(ChunkRequest.class);
    private static final Wire<ChunkRequest.Stored> STORED = Wire.of(ChunkRequest.Stored.class);
    /** Clients read much less at a time. */
    private static final long MAX_READ = 256L << 20;

    private final ChunkStore store;
    private final Admission admission;
    private final Consumer<ChunkId> unreadable;

    /** Refuses chunks that writers must not store any more. */
    interface Admission {
        /** @param ownersVersion that of the slot table by which the writer chose this node */
        void check(ChunkId chunk, long ownersVersion);
    }

    /**
     * @param admission called at the beginning of a write, and again just before the chunk becomes visible
     * @param unreadable called with each chunk that could not be read; a damaged one is already in quarantine
     */
    ChunkService(ChunkStore store, Admission admission, Consumer<ChunkId> unreadable) {
        this.store = store;
        this.admission = admission;
        this.unreadable = unreadable;
    }

    @Override
    public BulkSource read(byte[] request, Caller caller) throws IOException {
        ChunkRequest decoded = REQUEST.decode(request);
        if (decoded instanceof ChunkRequest.Get get && get.length() <= MAX_READ) {
            return toSend(get);
        }
        if (decoded instanceof ChunkRequest.Verify verify) {
            return new BulkSource.Memory(ByteBuffer.wrap(STORED.encode(verify(verify.id()))));
        }
        if (decoded instanceof ChunkRequest.Locate locate) {
            return new BulkSource.Memory(
                    StandardCharsets.UTF_8.encode(store.pathOf(locate.id()).toString()));
        }
        throw RondoException.user("bad-request", "A storage node cannot answer this request as a read.");
    }

    private BulkSource toSend(ChunkRequest.Get get) throws IOException {
        ChunkId id = get.id();
        try {
            return store.toSend(id, get.offset(), (int) get.length(), () -> unreadable.accept(id));
        } catch (IOException e) {
            unreadable.accept(id);
            throw e;
        }
    }

    private ChunkRequest.Stored verify(ChunkId id) throws IOException {
        try {
            return store.verify(id);
        } catch (IOException e) {
            unreadable.accept(id);
            throw e;
        }
    }

    @Override
    public BulkSink write(byte[] request, Caller caller) throws IOException {
        ChunkRequest decoded = REQUEST.decode(request);
        if (decoded instanceof ChunkRequest.PutSeveral put) {
            admission.check(put.id(), put.ownersVersion());
            return store.put(put, id -> () -> admission.check(id, put.ownersVersion()));
        }
        if (decoded instanceof ChunkRequest.Put put) {
            admission.check(put.id(), put.ownersVersion());
            return store.put(put.id(), () -> admission.check(put.id(), put.ownersVersion()));
        }
        throw RondoException.user("bad-request", "A storage node cannot answer this request as a write.");
    }
}
