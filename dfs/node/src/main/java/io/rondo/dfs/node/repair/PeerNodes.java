package io.rondo.dfs.node.repair;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.PeerProtocol;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requests to other storage nodes. Blocking. */
public final class PeerNodes {
    private static final Logger LOG = LoggerFactory.getLogger(PeerNodes.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Wire<ChunkRequest> REQUEST = Wire.of(ChunkRequest.class);
    private static final Wire<ChunkRequest.Stored> STORED = Wire.of(ChunkRequest.Stored.class);
    private static final int MAX_STORED = 1_000;

    private final RpcNetwork rpc;
    private final BulkNetwork bulk;

    public PeerNodes(RpcNetwork rpc, BulkNetwork bulk) {
        this.rpc = rpc;
        this.bulk = bulk;
    }

    /** Returns empty if the node does not answer. */
    <R extends StorageReply> Optional<R> ask(NodeInfo node, StorageRequest request, Class<R> kind) {
        try {
            return Optional.of(kind.cast(rpc.client(Address.parse(node.rpc()))
                    .call(StorageProtocol.CALL, request, TIMEOUT)
                    .join()));
        } catch (CompletionException | RondoException e) {
            LOG.debug("the node {} does not answer {}: {}", node.id(), request, e.toString());
            return Optional.empty();
        }
    }

    /** Makes the node verify a chunk; returns its length and checksum. */
    ChunkRequest.Stored verify(NodeInfo node, ChunkId chunk) throws IOException {
        try (InputStream in =
                bulk.client(Address.parse(node.bulk())).read(REQUEST.encode(new ChunkRequest.Verify(chunk)))) {
            return STORED.decode(in.readNBytes(MAX_STORED));
        }
    }

    InputStream read(NodeInfo node, ChunkId chunk, long offset, long length) throws IOException {
        return bulk.client(Address.parse(node.bulk()))
                .read(REQUEST.encode(new ChunkRequest.Get(chunk, offset, length)));
    }

    /** Returns null if the node lacks the part, or does not answer. */
    byte[] salvage(NodeInfo node, PeerProtocol.Salvage part) {
        try {
            return rpc.client(Address.parse(node.rpc()))
                    .await(PeerProtocol.SALVAGE, part, TIMEOUT)
                    .bytes();
        } catch (RondoException e) {
            LOG.debug("the node {} does not answer {}: {}", node.id(), part, e.toString());
            return null;
        }
    }
}
