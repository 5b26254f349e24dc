package io.rondo.tests.simulation;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.ChangingRequests;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/**
 * The client of the store. It models {@code NamespaceClient}, {@code ChunkClient} and {@code ChunkReader} without
 * threads. A chunk is sent to all owners of its slot and is acknowledged when a quorum of replicas is durable;
 * otherwise another slot is tried. A read tries one replica after the other until one has the right bytes. In histories
 * where a node may be lost for good, no data is written before there are two nodes: the product would write to a single
 * node and replicate later, but until then the data could be lost.
 */
final class StoreClient {
    static final int QUORUM = 2;
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int CHUNK_MILLIS = 5_000;
    private static final int MAX_SLOTS = 4;
    private static final int ASK_AGAIN_MILLIS = 200;
    /** One of this many messages is encoded and decoded on its way; the others are passed as objects. */
    private static final int RECORDS_FOR_BYTES = 8;

    private static final Wire<NamespaceRequest> REQUESTS = Wire.of(NamespaceRequest.class);
    private static final Wire<NamespaceReply> REPLIES = Wire.of(NamespaceReply.class);

    private final SimulatedDaemon owner;
    private final SimulatedCluster world;
    private final SimulatedLeaderClient<StorageDaemon> namespace;
    private SlotTable table = SlotTable.EMPTY;

    StoreClient(SimulatedDaemon owner) {
        this.owner = owner;
        this.world = owner.world;
        this.namespace = new SimulatedLeaderClient<>(owner, world.nodes);
    }

    /** Calls the namespace leader. */
    CompletableFuture<NamespaceReply> ask(NamespaceRequest request) {
        boolean encoded = world.simulation.onceIn(RECORDS_FOR_BYTES);
        NamespaceRequest travelled = encoded ? REQUESTS.decode(REQUESTS.encode(request)) : request;
        CompletableFuture<NamespaceReply> answer = ChangingRequests.contains(request)
                ? namespace.change(TIMEOUT_MILLIS, (node, stamp) -> node.ask(travelled, stamp))
                : namespace.call(TIMEOUT_MILLIS, node -> node.ask(travelled));
        return answer.thenApply(reply -> encoded ? REPLIES.decode(REPLIES.encode(reply)) : reply);
    }

    private CompletableFuture<SlotTable> refreshed() {
        return ask(new NamespaceRequest.GetTable(table.version())).thenApply(reply -> {
            ((NamespaceReply.Table) reply)
                    .table()
                    .filter(newer -> newer.version() > table.version())
                    .ifPresent(newer -> table = newer);
            return table;
        });
    }

    private CompletableFuture<SlotTable> current() {
        return table.nodes().isEmpty() ? refreshed() : CompletableFuture.completedFuture(table);
    }

    /** Writes a chunk and returns its reference when it is durable. */
    CompletableFuture<ChunkRef> write(String writerId, int index, byte[] bytes) {
        return current().thenCompose(now -> write(writerId, index, bytes, SlotTable.slotOf(writerId, index), 0));
    }

    private CompletableFuture<ChunkRef> write(String writerId, int index, byte[] bytes, int slot, int attempts) {
        List<NodeInfo> owners = table.owners(slot);
        if (world.mayLoseANode() && owners.size() < QUORUM) {
            return pause(ASK_AGAIN_MILLIS)
                    .thenCompose(paused -> refreshed())
                    .thenCompose(newer -> write(writerId, index, bytes, slot, attempts));
        }
        ChunkId id = new ChunkId(writerId, index, world.nextNonce(), slot);
        long version = table.ownersVersion();
        Set<String> failed = new HashSet<>();
        List<CompletableFuture<?>> puts = new ArrayList<>();
        for (NodeInfo node : owners) {
            puts.add(put(node, id, version, bytes).handle((stored, failure) -> {
                if (failure != null && failed.add(node.id())) {
                    SimulatedFailures.of(failure);
                }
                return stored;
            }));
        }
        return CompletableFuture.allOf(puts.toArray(CompletableFuture[]::new)).thenCompose(all -> {
            int stored = owners.size() - failed.size();
            int wanted = Math.min(QUORUM, owners.size());
            if (stored > 0 && stored >= wanted) {
                ChunkRef reference = new ChunkRef(id, bytes.length, crc(bytes));
                world.invariants.acknowledged(reference, bytes);
                return CompletableFuture.completedFuture(reference);
            }
            if (attempts + 1 >= MAX_SLOTS) {
                return CompletableFuture.failedFuture(
                        RondoException.retryable(ErrorCode.STORE_UNREACHABLE, "too few nodes have " + id));
            }
            return pause(owners.isEmpty() ? ASK_AGAIN_MILLIS : 0)
                    .thenCompose(paused -> refreshed())
                    .thenCompose(newer -> write(writerId, index, bytes, slotBehind(slot, failed), attempts + 1));
        });
    }

    private CompletableFuture<ChunkRequest.Stored> put(NodeInfo node, ChunkId id, long version, byte[] bytes) {
        StorageDaemon to = world.node(node.id());
        return world.network.call(owner, to, CHUNK_MILLIS, () -> to.put(new ChunkRequest.Put(id, version), bytes));
    }

    private int slotBehind(int slot, Set<String> failed) {
        for (int i = 1; i < SlotTable.SLOTS; i++) {
            int candidate = (slot + i) % SlotTable.SLOTS;
            List<NodeInfo> owners = table.owners(candidate);
            long left =
                    owners.stream().filter(node -> !failed.contains(node.id())).count();
            if (left >= Math.min(QUORUM, owners.size())) {
                return candidate;
            }
        }
        return (slot + 1) % SlotTable.SLOTS;
    }

    private CompletableFuture<Void> pause(int millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        owner.after(millis, () -> over.complete(null));
        return over;
    }

    static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length);
        return (int) crc.getValue();
    }

    /** Returns the bytes of a chunk, or RETRYABLE {@code chunk-lost}. */
    CompletableFuture<byte[]> read(ChunkRef chunk) {
        return current()
                .thenCompose(now -> read(chunk, candidates(chunk), 0))
                .exceptionallyCompose(failure -> refreshed().thenCompose(newer -> read(chunk, candidates(chunk), 0)));
    }

    private List<NodeInfo> candidates(ChunkRef chunk) {
        List<NodeInfo> candidates = new ArrayList<>(table.owners(chunk.slot()));
        candidates.addAll(table.formerOwners(chunk.slot()));
        table.nodes().stream().filter(node -> !candidates.contains(node)).forEach(candidates::add);
        return candidates;
    }

    private CompletableFuture<byte[]> read(ChunkRef chunk, List<NodeInfo> candidates, int from) {
        if (from == candidates.size()) {
            return CompletableFuture.failedFuture(
                    RondoException.retryable(ErrorCode.CHUNK_LOST, "no node gives " + chunk.id()));
        }
        StorageDaemon node = world.node(candidates.get(from).id());
        return world.network
                .call(owner, node, CHUNK_MILLIS, () -> node.read(chunk))
                .thenApply(bytes -> {
                    if (crc(bytes) != chunk.crc()) {
                        throw RondoException.retryable("damaged", chunk + " from " + node);
                    }
                    return bytes;
                })
                .exceptionallyCompose(failure -> {
                    SimulatedFailures.of(failure);
                    return read(chunk, candidates, from + 1);
                });
    }
}
