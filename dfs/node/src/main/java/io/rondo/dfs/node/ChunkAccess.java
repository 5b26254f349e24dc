package io.rondo.dfs.node;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.security.AccessControl;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.namespace.ChunkTokenKeys;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.ChunkToken;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Passes on the requests for chunks that their caller may make, and records those that it refuses. */
final class ChunkAccess implements BulkHandler {
    private static final Wire<ChunkRequest> REQUEST = Wire.of(ChunkRequest.class);

    private final BulkHandler chunks;
    private final Predicate<ChunkId> stored;
    private final AccessControl control;
    private final ChunkTokenKeys keys;
    private final Supplier<List<ChunkToken.Key>> leadersKeys;

    /** @param leadersKeys asks the namespace leader */
    ChunkAccess(
            BulkHandler chunks,
            Predicate<ChunkId> stored,
            AccessControl control,
            ChunkTokenKeys keys,
            Supplier<List<ChunkToken.Key>> leadersKeys) {
        this.chunks = chunks;
        this.stored = stored;
        this.control = control;
        this.keys = keys;
        this.leadersKeys = leadersKeys;
    }

    @Override
    public BulkSource read(byte[] request, Caller caller) throws IOException {
        return chunks.read(allowed(request, caller, false), caller);
    }

    @Override
    public BulkSink write(byte[] request, Caller caller) throws IOException {
        return chunks.write(allowed(request, caller, true), caller);
    }

    /** Returns the request without its token. */
    private byte[] allowed(byte[] encoded, Caller caller, boolean write) {
        if (!caller.certified()) {
            return encoded;
        }
        ChunkRequest request = REQUEST.decode(encoded);
        String writerId = request.id().writerId();
        boolean hasToken = request instanceof ChunkRequest.WithToken with
                && !(with.request() instanceof ChunkRequest.PutSeveral)
                && verify(with.token(), caller, writerId, write);
        if (!hasToken && !needsNoToken(caller, writerId, write)) {
            RondoException refusal = RondoException.retryable(
                    ErrorCode.BAD_CHUNK_TOKEN,
                    "The " + caller.principal() + " has no valid token for the chunk " + request.id()
                            + ". Open its file again; if that does not help, check the clocks of the storage nodes.");
            control.audit().record(caller, write ? "WriteChunk" : "ReadChunk", List.of(writerId), refusal);
            throw refusal;
        }
        // Equal checksums are easy to forge, so a person never writes under a name that has a content.
        if (write
                && caller.role().actsForPeople()
                && (request.id().index() >= ChunkId.MANIFEST_INDEX || stored.test(request.id()))) {
            RondoException refusal = RondoException.user(
                    ErrorCode.ACCESS_DENIED, "Permission denied: the name " + request.id() + " is taken.");
            control.audit().record(caller, "WriteChunk", List.of(writerId), refusal);
            throw refusal;
        }
        return request instanceof ChunkRequest.WithToken with ? REQUEST.encode(with.request()) : encoded;
    }

    private boolean verify(ChunkToken token, Caller caller, String writerId, boolean write) {
        if (!keys.knows(token.key())) {
            try {
                keys.learn(leadersKeys.get());
            } catch (RondoException e) {
                return false; // the caller waits for the next leader, and comes with its token
            }
        }
        return keys.allows(token, caller.principal(), writerId, write);
    }

    /**
     * Workers read the manifests of tasks, and a sink's committer those of its own job. Administrators read exports and
     * check chunks that no file names.
     */
    private boolean needsNoToken(Caller caller, String writerId, boolean write) {
        return switch (caller.role()) {
            case STORAGE, MASTER -> true;
            case WORKER -> !write && writerId.startsWith("t");
            case CLIENT -> !write && control.isAdministrator(caller).join();
            case TASK -> !write && writerId.equals("t" + caller.job());
            case WEB -> false;
        };
    }
}
