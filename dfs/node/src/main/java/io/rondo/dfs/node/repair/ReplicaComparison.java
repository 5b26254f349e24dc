package io.rondo.dfs.node.repair;

import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.SlotDigest;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The chunks that other nodes have of each slot, requested once for one slot table. */
final class ReplicaComparison {
    private static final int MAX_LISTED = 5_000;

    private final SlotTable table;
    private final String self;
    private final PeerNodes peers;
    private final Map<String, Map<Integer, SlotDigest>> digests = new HashMap<>();
    private final Map<String, NodeInfo> nodes = new HashMap<>();

    /** Asks all nodes of the table. Nodes that do not answer or know other owners are ignored. */
    ReplicaComparison(SlotTable table, String self, PeerNodes peers) {
        this.table = table;
        this.self = self;
        this.peers = peers;
        for (NodeInfo node : table.nodes()) {
            nodes.put(node.id(), node);
            if (!node.id().equals(self)) {
                peers.ask(node, new StorageRequest.GetDigests(), StorageReply.Digests.class)
                        .filter(reply -> reply.stateVersion().ownersVersion() == table.ownersVersion())
                        .ifPresent(reply -> digests.put(node.id(), SlotDigest.unpack(reply.digests())));
            }
        }
    }

    NodeInfo node(String id) {
        return nodes.get(id);
    }

    boolean answered(NodeInfo node) {
        return digests.containsKey(node.id());
    }

    boolean owned(int slot) {
        return table.owners(slot).stream().anyMatch(owner -> owner.id().equals(self));
    }

    /** The other owners and the former owners of a slot, which may have chunks that this node lacks. */
    List<NodeInfo> sources(int slot) {
        List<NodeInfo> sources = new ArrayList<>(table.owners(slot));
        sources.addAll(table.formerOwners(slot));
        sources.removeIf(node -> node.id().equals(self));
        return sources;
    }

    /** All other nodes that have answered, the slot's {@link #sources} first. A damaged replica may be on any node. */
    List<NodeInfo> answering(int slot) {
        return Stream.concat(sources(slot).stream(), table.nodes().stream())
                .distinct()
                .filter(this::answered)
                .toList();
    }

    List<NodeInfo> owners(int slot) {
        return table.owners(slot);
    }

    SlotDigest digest(NodeInfo node, int slot) {
        return digests.get(node.id()).getOrDefault(slot, SlotDigest.NOTHING);
    }

    /** The chunks of a node in some slots; empty if it does not answer. */
    Optional<List<ChunkId>> list(NodeInfo node, List<Integer> slots) {
        List<ChunkId> found = new ArrayList<>();
        int from = 0;
        while (from < slots.size()) {
            int to = from;
            int count = 0;
            while (to < slots.size()
                    && (to == from || count + digest(node, slots.get(to)).count() <= MAX_LISTED)) {
                count += digest(node, slots.get(to++)).count();
            }
            Optional<StorageReply.ChunkIds> page = peers.ask(
                            node, new StorageRequest.ListChunks(slots.subList(from, to)), StorageReply.ChunkIds.class)
                    .filter(reply -> reply.stateVersion().ownersVersion() == table.ownersVersion());
            if (page.isEmpty()) {
                return Optional.empty();
            }
            found.addAll(page.get().chunks());
            from = to;
        }
        return Optional.of(found);
    }

    /** The slots in which other nodes have different chunks than this node, by node id. */
    Map<String, List<Integer>> differences(Map<Integer, SlotDigest> here) {
        Map<String, List<Integer>> different = new TreeMap<>();
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            if (owned(slot)) {
                SlotDigest mine = here.getOrDefault(slot, SlotDigest.NOTHING);
                for (NodeInfo source : sources(slot)) {
                    if (answered(source)
                            && digest(source, slot).count() > 0
                            && !digest(source, slot).equals(mine)) {
                        different
                                .computeIfAbsent(source.id(), id -> new ArrayList<>())
                                .add(slot);
                    }
                }
            }
        }
        return different;
    }

    /** Whether all nodes answered that may have chunks of this node's slots. */
    boolean isComplete() {
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            if (owned(slot) && !sources(slot).stream().allMatch(this::answered)) {
                return false;
            }
        }
        return true;
    }
}
