package io.rondo.dfs.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Checks a directory and its snapshots: asks the nodes once for each chunk whether they have it. Changes nothing and
 * does not read the chunks, as scrubbing does that. The result is approximate while the store is being written.
 */
public final class StoreCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_CHUNKS = 2_000;
    private static final int MAX_LOST = 10_000;

    private final NamespaceClient namespace;
    private final FileStore store;
    private final RpcNetwork rpc;
    private final SlotTable table;
    private final boolean onlyLost;
    private final Map<NodeInfo, Set<ChunkId>> held = new HashMap<>();
    private final Set<String> unresponsive = new HashSet<>();
    private final List<Finding> findings = new ArrayList<>();
    /** The chunks already checked, if snapshots may refer to them again. */
    private final Set<ChunkId> checked = new HashSet<>();

    private long snapshots;
    private long directories;
    private long files;
    private long chunks;
    private long bytes;

    /**
     * A chunk with fewer replicas than it should have.
     *
     * @param path the chunk's file, or the sealed directory if the chunk is part of its manifest
     * @param replicas how many owners of its slot have it
     * @param elsewhere how many other nodes have it
     */
    public record Finding(String path, ChunkId chunk, int replicas, int elsewhere) {}

    /**
     * The result. A chunk is missing if none of the nodes that answered has it. Directories, files and bytes are those
     * of the present state; chunks include those of snapshots.
     */
    public record Result(
            long snapshots,
            long directories,
            long files,
            long chunks,
            long bytes,
            int replication,
            List<Finding> findings,
            Set<String> silentNodes) {
        public long missing() {
            return findings.stream()
                    .filter(finding -> finding.replicas() + finding.elsewhere() == 0)
                    .count();
        }

        public boolean healthy() {
            return findings.isEmpty();
        }
    }

    private StoreCheck(NamespaceClient namespace, FileStore store, RpcNetwork rpc, boolean onlyLost) {
        this.onlyLost = onlyLost;
        this.namespace = namespace;
        this.store = store;
        this.rpc = rpc;
        NamespaceReply.Table known = (NamespaceReply.Table) namespace.call(new NamespaceRequest.GetTable(-1));
        this.table = known.table().orElse(SlotTable.EMPTY);
    }

    /** Checks everything below a path. */
    public static Result of(NamespaceClient namespace, FileStore store, RpcNetwork rpc, String path) {
        return run(new StoreCheck(namespace, store, rpc, false), path);
    }

    /**
     * Finds only the chunks that no node has, and at most 10,000 of them. It remembers no other chunk, so it fits into the
     * leader's heap, but it asks again for the chunks that a snapshot shares.
     */
    public static Result ofLostChunks(NamespaceClient namespace, FileStore store, RpcNetwork rpc) {
        return run(new StoreCheck(namespace, store, rpc, true), "/");
    }

    private static Result run(StoreCheck check, String path) {
        check.check(path);
        return new Result(
                check.snapshots,
                check.directories,
                check.files,
                check.chunks,
                check.bytes,
                check.table.replicas(),
                List.copyOf(check.findings),
                Set.copyOf(check.unresponsive));
    }

    private record Used(String path, ChunkRef chunk) {}

    private void check(String path) {
        PathStatus start = store.status(path).orElseThrow(() -> StorePath.missing(path));
        String within = start.path().endsWith("/") ? start.path() : start.path() + "/";
        List<String> taken = store.directoryAdmin().snapshots().stream()
                .filter(snapshot -> (snapshot.directory() + "/").startsWith(within) || within.equals("/"))
                .map(DirectoryAdmin.TakenSnapshot::path)
                .toList();
        walk(start.path(), !taken.isEmpty(), true);
        taken.forEach(snapshot -> walk(snapshot, true, false));
        snapshots = taken.size();
    }

    /**
     * @param shared whether snapshots may share chunks, so that the checked ones are remembered
     * @param now whether this is the present state and not a snapshot
     */
    private void walk(String top, boolean shared, boolean now) {
        Deque<String> open = new ArrayDeque<>(List.of(top));
        List<Used> used = new ArrayList<>();
        Consumer<Used> use = one -> {
            if (!shared || onlyLost || checked.add(one.chunk().id())) {
                used.add(one);
            }
            if (used.size() == MAX_CHUNKS) {
                check(used);
                used.clear();
            }
        };
        while (!open.isEmpty()) {
            directories += now ? 1 : 0;
            for (FileStore.ListedEntry entry : list(open.pop(), use)) {
                if (entry.status().directory()) {
                    open.push(entry.status().path());
                } else {
                    files += now ? 1 : 0;
                    bytes += now ? entry.status().length() : 0;
                    entry.chunks()
                            .forEach(chunk -> use.accept(new Used(entry.status().path(), chunk)));
                }
            }
        }
        if (!used.isEmpty()) {
            check(used);
        }
    }

    /**
     * Returns no entries for a directory that was removed meanwhile, or whose manifest is lost.
     *
     * @param manifest gets the chunks of a sealed directory's manifest
     */
    private List<FileStore.ListedEntry> list(String directory, Consumer<Used> manifest) {
        List<Used> parts = List.of();
        try {
            if (namespace.call(new NamespaceRequest.ListDirectory(directory, "", false))
                            instanceof NamespaceReply.Sealed sealed
                    && sealed.inside().isEmpty()) {
                parts = sealed.manifest().stream()
                        .map(chunk -> new Used(directory, chunk))
                        .toList();
            }
            List<FileStore.ListedEntry> entries = store.listWithChunks(directory);
            parts.forEach(manifest);
            return entries;
        } catch (RondoException e) {
            if (e.is(ErrorCode.CHUNK_LOST) && isAnyMissing(parts)) {
                parts.forEach(manifest);
            } else if (!e.is(ErrorCode.NO_SUCH_PATH)) {
                throw e;
            }
            return List.of();
        }
    }

    private boolean isAnyMissing(List<Used> used) {
        List<ChunkId> missing =
                new ArrayList<>(used.stream().map(use -> use.chunk().id()).toList());
        table.nodes().forEach(node -> missing.removeAll(present(node, List.copyOf(missing))));
        return !missing.isEmpty();
    }

    private void check(List<Used> used) {
        held.clear();
        List<ChunkId> asked = used.stream().map(use -> use.chunk().id()).toList();
        for (NodeInfo node : table.nodes()) {
            held.put(node, present(node, asked));
        }
        for (Used use : used) {
            chunks++;
            List<NodeInfo> owners = table.owners(use.chunk().slot());
            int replicas = 0;
            int elsewhere = 0;
            for (NodeInfo node : table.nodes()) {
                boolean has = held.get(node).contains(use.chunk().id());
                replicas += has && owners.contains(node) ? 1 : 0;
                elsewhere += has && !owners.contains(node) ? 1 : 0;
            }
            boolean found = onlyLost
                    ? replicas + elsewhere == 0
                            && findings.size() < MAX_LOST
                            && checked.add(use.chunk().id())
                    : replicas < owners.size() || owners.isEmpty();
            if (found) {
                findings.add(new Finding(use.path(), use.chunk().id(), replicas, elsewhere));
            }
        }
    }

    private Set<ChunkId> present(NodeInfo node, List<ChunkId> asked) {
        try {
            StorageReply.ChunksPresent reply = (StorageReply.ChunksPresent) rpc.client(Address.parse(node.rpc()))
                    .call(StorageProtocol.CALL, new StorageRequest.HasChunks(asked), TIMEOUT)
                    .join();
            Set<ChunkId> present = new HashSet<>();
            for (int i = 0; i < asked.size(); i++) {
                if (reply.present()[i] != 0) {
                    present.add(asked.get(i));
                }
            }
            return present;
        } catch (CompletionException e) {
            unresponsive.add(node.id());
            return Set.of();
        }
    }
}
