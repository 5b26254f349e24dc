package io.rondo.dfs.node;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.RpcHandler;
import io.rondo.base.rpc.RpcServices;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.copy.NamespaceCopy;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Answers {@link PeerProtocol}. */
final class PeerService {
    private static final int MAX_BLOCKING_CALLS = 8;

    /** Separate from the administrators' calls, which may take minutes. */
    private final Executor threads = new DaemonThreads("node-peers").atMost(MAX_BLOCKING_CALLS);

    private final PeerProtocol.Incarnation self;
    private final ChunkStore store;
    private final OrderCheckpoint checkpoint;
    private final NamespaceCopy copy;

    PeerService(PeerProtocol.Incarnation self, ChunkStore store, OrderCheckpoint checkpoint, NamespaceCopy copy) {
        this.self = self;
        this.store = store;
        this.checkpoint = checkpoint;
        this.copy = copy;
    }

    RpcServices bind(RpcServices services) {
        return services.on(PeerProtocol.IDENTIFY, (request, caller) -> CompletableFuture.completedFuture(self))
                .on(PeerProtocol.SALVAGE, onDisk(store::salvage))
                .on(PeerProtocol.APPEND_COPY, onDisk(this::append))
                .on(PeerProtocol.DESCRIBE_COPY, onDisk(request -> describeCopy()))
                .on(PeerProtocol.READ_COPY, onDisk(request -> copy.read(request.offset())))
                .on(PeerProtocol.JOIN_CLUSTER, onDisk(this::join));
    }

    private PeerProtocol.CopyStatus describeCopy() {
        CopySegment.Mark end = copy.verify().orElse(null);
        boolean outdated = end != null && checkpoint.journaled() > end.position();
        return new PeerProtocol.CopyStatus(end, outdated ? checkpoint.writtenAt() : 0);
    }

    private synchronized PeerProtocol.Accepted append(CopySegment segment) throws IOException {
        String cluster = checkpoint.cluster();
        if (segment.mark() != null
                && !cluster.isEmpty()
                && !cluster.equals(segment.mark().cluster())) {
            throw new IOException("the node belongs to the cluster " + cluster);
        }
        copy.append(segment);
        return new PeerProtocol.Accepted();
    }

    private synchronized PeerProtocol.Accepted join(PeerProtocol.JoinCluster join) throws IOException {
        copy.discard(join.from());
        checkpoint.join(join.from(), join.to());
        return new PeerProtocol.Accepted();
    }

    private interface DiskWork<Q, A> {
        A answer(Q request) throws IOException;
    }

    private <Q, A> RpcHandler<Q, A> onDisk(DiskWork<Q, A> work) {
        return (request, caller) -> CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.answer(request);
                    } catch (IOException e) {
                        throw new RondoException(
                                ErrorKind.RETRYABLE,
                                "volume-failed",
                                "The storage node " + self.node() + " failed: " + e,
                                e);
                    }
                },
                threads);
    }
}
