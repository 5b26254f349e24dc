package io.rondo.dfs.protocol;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.dfs.model.ChunkId;
import java.util.List;
import java.util.Set;

/** The RPC methods that only storage nodes may call on each other. */
public final class PeerProtocol {
    private PeerProtocol() {}

    public static final RpcMethod<Identify, Incarnation> IDENTIFY =
            method("identify", Identify.class, Incarnation.class);
    public static final RpcMethod<Salvage, Salvaged> SALVAGE = method("salvage", Salvage.class, Salvaged.class);
    public static final RpcMethod<CopySegment, Accepted> APPEND_COPY =
            method("append-copy", CopySegment.class, Accepted.class);
    public static final RpcMethod<DescribeCopy, CopyStatus> DESCRIBE_COPY =
            method("describe-copy", DescribeCopy.class, CopyStatus.class);
    public static final RpcMethod<ReadCopy, CopyPage> READ_COPY = method("read-copy", ReadCopy.class, CopyPage.class);
    public static final RpcMethod<JoinCluster, Accepted> JOIN_CLUSTER =
            method("join-cluster", JoinCluster.class, Accepted.class);

    private static <Q, A> RpcMethod<Q, A> method(String name, Class<Q> request, Class<A> reply) {
        return new RpcMethod<>("storage/" + name, request, reply, Set.of(PeerRole.STORAGE));
    }

    public record Accepted() {}

    public record Identify() {}

    /**
     * One run of a node's process.
     *
     * @param started in ms since 1970
     * @param nonce tells apart processes that started at the same time
     */
    public record Incarnation(String node, long started, long nonce) {}

    /** Asks for what is intact of a chunk, in a whole replica or in a damaged one. */
    public sealed interface Salvage permits Salvage.Tail, Salvage.Block {
        ChunkId chunk();

        /** Asks for the checksums and the footer, as they follow the body in the chunk's file. */
        record Tail(ChunkId chunk) implements Salvage {}

        /** Asks for a block that has this checksum. A replica whose own checksums are damaged can supply it too. */
        record Block(ChunkId chunk, long offset, int length, int crc) implements Salvage {}
    }

    /** @param bytes null if the node does not have them intact */
    public record Salvaged(byte[] bytes) {}

    /** Makes the node verify its copy of the namespace. */
    public record DescribeCopy() {}

    /**
     * @param end the last mark up to which the copy is whole; null if the node has no copy
     * @param outdatedAt when the node last noted changes that its copy lacks, in ms since 1970; 0 if it knows of none
     */
    public record CopyStatus(CopySegment.Mark end, long outdatedAt) {}

    /** @param offset 0, or {@link CopyPage#next} */
    public record ReadCopy(long offset) {}

    /** @param segments empty at the end of the copy */
    public record CopyPage(List<CopySegment> segments, long next) {}

    /** Moves a node from the empty store that it founded after the loss of ZooKeeper's data to the restored store. */
    public record JoinCluster(String from, String to) {}
}
