package io.rondo.dfs.namespace;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.PagedSnapshot;
import io.rondo.base.log.Warnings;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.StoredSnapshot;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.chunk.ChunkSnapshotStore;
import io.rondo.dfs.chunk.SlotTableCache;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.NamespaceExport;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.namespace.core.ExportedNamespace;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.PeerProtocol;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Replaces a lost or outdated journal by an exported namespace while the storage nodes run. The next elected namespace
 * leader continues from the export. Until the last step only epochs change, so an interrupted import can be repeated.
 */
public final class NamespaceImport {
    /** The code of the refusal of an export whose data is gone. */
    public static final String INCOMPLETE = "export-incomplete";

    /** The timeout for a node's answer, which needs a look at the names of all its chunks. */
    private static final Duration NODE_TIMEOUT = Duration.ofMinutes(5);
    /** The time for a namespace leader to be elected, or to report why it cannot lead. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** The time for a namespace leader to load a large namespace. */
    private static final Duration RECOVERY = Duration.ofMinutes(5);
    /**
     * Nodes report every second. If a node knows more than the journal, the namespace leader shows that in
     * {@code lostJournal}.
     */
    private static final long REPORTS_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Not every term of a jobmaster leaves a chunk with its epoch. Running workers know the last one, and ignore
     * masters with a lower epoch.
     */
    private static final int UNSEEN_TERMS = 1_000;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Coordination coordination;
    private final RpcNetwork rpc;
    private final BulkNetwork bulk;
    private final int quorum;
    private final Duration timeout;

    /**
     * @param without ids of nodes that are gone for good
     * @param replace whether a namespace that is being served may be replaced
     * @param incomplete whether files of the export may have lost their data
     */
    public record Options(Path file, Set<String> without, boolean replace, boolean incomplete) {
        public Options {
            without = Set.copyOf(without);
        }
    }

    /**
     * @param quorum replicas that must be written of each chunk
     * @param timeout how long to wait for missing storage nodes, which come back by themselves after an outage of
     *     ZooKeeper
     */
    public NamespaceImport(Coordination coordination, RpcNetwork rpc, BulkNetwork bulk, int quorum, Duration timeout) {
        this.coordination = coordination;
        this.rpc = rpc;
        this.bulk = bulk;
        this.quorum = quorum;
        this.timeout = timeout;
    }

    /**
     * Runs the import and returns the number of files as soon as a namespace leader serves them. Throws a USER error,
     * with nothing changed, if the import is refused.
     */
    public long run(Options options) {
        return run(options, TIMEOUT);
    }

    /** @param election how long the journal gets to prove readable */
    long run(Options options, Duration election) {
        ExportedNamespace exported = read(options.file());
        exported.dropEarlierExports();
        install(exported, options.without(), options.replace(), election, nodes -> {
            requireData(exported, nodes, options);
            exported.takeSnapshot(NamespaceExport.nameSnapshot(), System.currentTimeMillis());
        });
        return exported.files();
    }

    /** Otherwise the import would give up files that can be read for files that cannot. */
    private void requireData(ExportedNamespace exported, List<NodeInfo> nodes, Options options) {
        // An export that was made a moment ago may have doomed chunks that the nodes still have.
        long end = System.nanoTime() + 2 * REPORTS_NANOS;
        while (options.replace()
                && System.nanoTime() - end < 0
                && servedRing().filter(NamespaceReply.Ring::deleting).isPresent()) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        SlotTable table = exported.table();
        Optional<String> missing;
        try (ChunkClient chunks = new ChunkClient(new SlotTableCache(known -> table), bulk, quorum)) {
            missing = MissingData.of(exported, asked -> absent(asked, nodes), chunks::readAll);
        }
        if (missing.isPresent() && !options.incomplete()) {
            throw RondoException.user(
                    INCOMPLETE,
                    missing.get() + " The store keeps the data of its latest export only. Import that one, or run"
                            + " bin/ring restore if ZooKeeper's data is lost. To import this one with files that cannot"
                            + " be read, add --accept " + INCOMPLETE + ". Nothing was changed.");
        }
        missing.ifPresent(what -> Warnings.give(what + " bin/ring fsck names the files that cannot be read."));
    }

    /** @param lastStep gets the nodes that answer, and may change the namespace or refuse it before anything is stored */
    void install(
            ExportedNamespace exported,
            Set<String> without,
            boolean replace,
            Duration election,
            Consumer<List<NodeInfo>> lastStep) {
        Map<String, StorageReply.HighWaterMarks> marks = highWaterMarks(exported, without);
        Optional<String> emptyStore = emptyStoreOtherThan(exported.cluster());
        marks.forEach((node, nodeMarks) -> {
            if (!emptyStore.equals(Optional.of(nodeMarks.cluster()))) {
                requireSameCluster(node, nodeMarks, exported.cluster());
            }
        });
        requireAll(exported.table().nodes(), marks.keySet(), without);
        List<NodeInfo> nodes = BootstrapSlotTables.nodes(coordination);
        List<NodeInfo> answering =
                nodes.stream().filter(node -> marks.containsKey(node.id())).toList();
        exported.continueAbove(
                highest(marks, StorageReply.HighWaterMarks::inode),
                highest(marks, StorageReply.HighWaterMarks::order),
                highest(marks, StorageReply.HighWaterMarks::journaled),
                answering);
        lastStep.accept(answering);
        List<Address> addresses =
                nodes.stream().map(node -> Address.parse(node.rpc())).toList();
        if (emptyStore.isPresent()) {
            PeerProtocol.JoinCluster join = new PeerProtocol.JoinCluster(emptyStore.get(), exported.cluster());
            for (NodeInfo node : nodes) {
                if (marks.containsKey(node.id())
                        && marks.get(node.id()).cluster().equals(join.from())) {
                    rpc.client(Address.parse(node.rpc())).await(PeerProtocol.JOIN_CLUSTER, join, NODE_TIMEOUT);
                }
            }
        } else if (!replace) {
            requireLost(new NamespaceClient(addresses, rpc, election));
        }
        coordination.raiseEpoch(Role.JOBMASTER, highest(marks, StorageReply.HighWaterMarks::master) + UNSEEN_TERMS);
        long epoch = coordination.raiseEpoch(Role.NAMESPACE, highest(marks, StorageReply.HighWaterMarks::namespace));
        StoredSnapshot stored = store(exported, epoch);
        // The jobmaster's journal is replaced first: the jobs of an older copy cannot continue. If the import is
        // interrupted here, the namespace's journal still shows that an import is needed.
        coordination.replaceJournal(Role.JOBMASTER, StoredSnapshot.NONE);
        coordination.replaceJournal(Role.NAMESPACE, stored);
        awaitServed(
                new NamespaceClient(addresses, rpc, RECOVERY), exported.table().version());
    }

    private NamespaceClient leader() {
        return new NamespaceClient(
                BootstrapSlotTables.nodes(coordination).stream()
                        .map(node -> Address.parse(node.rpc()))
                        .toList(),
                rpc,
                Duration.ofNanos(REPORTS_NANOS));
    }

    /** The store as ZooKeeper's present journal has it; empty if no leader serves that journal. */
    Optional<NamespaceReply.Ring> servedRing() {
        try {
            return BootstrapSlotTables.nodes(coordination).isEmpty()
                    ? Optional.empty()
                    : Optional.of(describe(leader()));
        } catch (RondoException e) {
            return Optional.empty();
        }
    }

    /**
     * A node with a new disk founds a new store if it is the first to reach an empty ZooKeeper. Returns the id of that
     * store as long as it has no file, so that nothing is lost with it.
     */
    private Optional<String> emptyStoreOtherThan(String cluster) {
        return servedRing()
                .filter(ring -> !ring.cluster().isEmpty()
                        && !ring.cluster().equals(cluster)
                        && ring.lostJournal().isEmpty())
                .filter(ring ->
                        ((NamespaceReply.Summary) leader().call(new NamespaceRequest.Summarize("/"))).files() == 0)
                .map(NamespaceReply.Ring::cluster);
    }

    /** Whether a node answers at its address. A dead node stays registered for a while, and another may have its address. */
    boolean runs(NodeInfo node) {
        try {
            return rpc.client(Address.parse(node.rpc()))
                    .await(PeerProtocol.IDENTIFY, new PeerProtocol.Identify(), TIMEOUT)
                    .node()
                    .equals(node.id());
        } catch (RondoException e) {
            return e.kind() != ErrorKind.RETRYABLE; // a refusal that the next call reports
        }
    }

    private static ExportedNamespace read(Path file) {
        try {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                PagedSnapshot.requireWhole(in);
            }
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                NamespaceCore core = new NamespaceCore(0, new NamespaceSettings(1, Long.MAX_VALUE));
                PagedSnapshot.restore(core, in);
                core.commit();
                return new ExportedNamespace(core);
            }
        } catch (IOException | RuntimeException e) {
            if (e instanceof RondoException later && later.is(ErrorCode.WRONG_VERSION)) {
                throw later;
            }
            throw new RondoException(
                    ErrorKind.USER,
                    "bad-export",
                    file + " is not an export made by bin/ring export, or it is damaged: " + e,
                    e);
        }
    }

    /**
     * Asks the storage nodes for their high water marks. Waits up to the timeout for the nodes that have data of the
     * export.
     */
    Map<String, StorageReply.HighWaterMarks> highWaterMarks(ExportedNamespace exported, Set<String> without) {
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            Map<String, StorageReply.HighWaterMarks> marks = highWaterMarks(BootstrapSlotTables.nodes(coordination));
            marks.values().stream()
                    .filter(nodeMarks -> nodeMarks.cluster().equals(exported.cluster()))
                    .forEach(nodeMarks -> exported.updateTable(nodeMarks.table()));
            boolean all = !marks.isEmpty()
                    && missing(exported.table().nodes(), marks.keySet(), without)
                            .isEmpty();
            if (all || System.nanoTime() - end >= 0) {
                return marks;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static List<NodeInfo> missing(List<NodeInfo> owners, Set<String> answered, Set<String> without) {
        return owners.stream()
                .filter(node -> !answered.contains(node.id()) && !without.contains(node.id()))
                .toList();
    }

    private Map<String, StorageReply.HighWaterMarks> highWaterMarks(List<NodeInfo> nodes) {
        Map<String, StorageReply.HighWaterMarks> marks = new TreeMap<>();
        for (NodeInfo node : nodes.stream().filter(this::runs).toList()) {
            try {
                marks.put(node.id(), (StorageReply.HighWaterMarks) rpc.client(Address.parse(node.rpc()))
                        .await(StorageProtocol.CALL, new StorageRequest.GetHighWaterMarks(), NODE_TIMEOUT));
            } catch (RondoException e) {
                if (e.kind() != ErrorKind.RETRYABLE) {
                    throw e;
                }
            }
        }
        return marks;
    }

    private static long highest(
            Map<String, StorageReply.HighWaterMarks> marks, ToLongFunction<StorageReply.HighWaterMarks> number) {
        return marks.values().stream().mapToLong(number).max().orElse(0);
    }

    private static void requireSameCluster(String node, StorageReply.HighWaterMarks nodeMarks, String cluster) {
        if (!nodeMarks.cluster().isEmpty() && !nodeMarks.cluster().equals(cluster)) {
            throw RondoException.user(
                    ErrorCode.WRONG_CLUSTER,
                    "The namespace to restore is of the cluster " + cluster + ", and the storage node " + node
                            + " belongs to " + nodeMarks.cluster()
                            + ". Stop the nodes of the cluster that you do not want. Nothing was changed.");
        }
    }

    private static void requireAll(List<NodeInfo> owners, Set<String> answered, Set<String> without) {
        for (String node : without) {
            if (answered.contains(node)) {
                throw RondoException.user(
                        "node-answers",
                        "The storage node " + node + " is running. Leave out only nodes that are gone for good.");
            }
        }
        List<NodeInfo> silent = missing(owners, answered, without);
        if (!silent.isEmpty()) {
            throw RondoException.user(
                    "node-silent",
                    "These storage nodes have data of the namespace and do not answer: " + described(silent)
                            + ". Start them and try again; leave out a node that is gone for good with --without NODE."
                            + " Nothing was changed.");
        }
        if (answered.isEmpty()) {
            throw RondoException.user(
                    "node-silent", "No storage node is registered in this ZooKeeper. Start the storage nodes first.");
        }
    }

    private static String described(Collection<NodeInfo> nodes) {
        return nodes.stream().map(node -> node.id() + " (" + node.rpc() + ")").collect(Collectors.joining(", "));
    }

    private static NamespaceReply.Ring describe(NamespaceClient namespace) {
        return (NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing());
    }

    /** Refuses the import if the served journal may be the one that the nodes know. */
    private void requireLost(NamespaceClient namespace) {
        long end = System.nanoTime() + REPORTS_NANOS;
        NamespaceReply.Ring ring;
        do {
            try {
                ring = describe(namespace);
            } catch (RondoException e) {
                requireUnreadable(e);
                return;
            }
            if (ring.cluster().isEmpty() || !ring.lostJournal().isEmpty()) {
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        } while (System.nanoTime() < end);
        throw RondoException.user(
                "namespace-served",
                "The store is serving its namespace, and no storage node knows of a later one. To give up the"
                        + " present namespace all the same, run bin/ring restore or import with --replace. If you have"
                        + " made an export, its files can be read below /.snapshot. Nothing was changed.");
    }

    /**
     * Called when no namespace leader is elected. Returns if the snapshot in its journal is lost, and throws if it can
     * be read.
     */
    private void requireUnreadable(RondoException noNamespaceLeader) {
        List<byte[]> references = coordination
                .referredSnapshots(Role.NAMESPACE)
                .map(Coordination.ReferredSnapshots::references)
                .orElse(List.of());
        if (!references.isEmpty()) {
            try (ChunkClient chunks = new ChunkClient(BootstrapSlotTables.of(coordination), bulk, quorum);
                    InputStream snapshot = snapshots(chunks).open(references.get(0))) {
                snapshot.transferTo(java.io.OutputStream.nullOutputStream());
            } catch (RondoException e) {
                if (e.is(ErrorCode.CHUNK_LOST) && isAnyLost(ChunkSnapshotStore.chunks(references.get(0)))) {
                    return;
                }
                throw e;
            } catch (IOException e) {
                throw new RondoException(ErrorKind.RETRYABLE, "snapshot-unreadable", e.toString(), e);
            }
        }
        throw new RondoException(
                ErrorKind.RETRYABLE,
                "no-keeper",
                "No namespace leader is elected, though its journal can be read. Wait for one, or add --replace to discard that"
                        + " journal. Nothing was changed. " + noNamespaceLeader.getMessage(),
                noNamespaceLeader);
    }

    /** Whether there is a chunk that no node has. A busy node may fail to send a chunk in time, and still has it. */
    private boolean isAnyLost(List<ChunkId> chunks) {
        return !absent(chunks, BootstrapSlotTables.nodes(coordination)).isEmpty();
    }

    private Set<ChunkId> absent(List<ChunkId> chunks, List<NodeInfo> nodes) {
        Set<ChunkId> missing = new HashSet<>(chunks);
        for (NodeInfo node : nodes) {
            StorageReply.ChunksPresent reply = (StorageReply.ChunksPresent) rpc.client(Address.parse(node.rpc()))
                    .await(StorageProtocol.CALL, new StorageRequest.HasChunks(chunks), NODE_TIMEOUT);
            for (int i = 0; i < reply.present().length; i++) {
                if (reply.present()[i] != 0) {
                    missing.remove(chunks.get(i));
                }
            }
        }
        return missing;
    }

    /** Discards nothing: the sweep of orphans removes what is not needed. */
    private static ChunkSnapshotStore snapshots(ChunkClient chunks) {
        return new ChunkSnapshotStore(chunks, gone -> {});
    }

    /**
     * Stores the snapshot by the slot table with which the next namespace leader begins, since no leader can serve one
     * now.
     */
    private StoredSnapshot store(ExportedNamespace exported, long epoch) {
        SlotTable table = exported.table();
        try (ChunkClient chunks = new ChunkClient(new SlotTableCache(known -> table), bulk, quorum)) {
            return StoredSnapshot.store(
                    new PagedSnapshot(exported.capture(), level()), snapshots(chunks), Role.NAMESPACE.label(), epoch);
        }
    }

    /** The cluster's feature level; the oldest supported one if no leader has finalised a level yet. */
    private int level() {
        int level = coordination.level();
        return level == 0 ? FeatureLevels.SUPPORTED.oldest() : level;
    }

    /** Waits for the new slot table, since a namespace leader from before the import may still answer for a moment. */
    private static void awaitServed(NamespaceClient namespace, long table) {
        long end = System.nanoTime() + RECOVERY.toNanos();
        while (describe(namespace).table().version() < table) {
            if (System.nanoTime() > end) {
                throw RondoException.retryable(
                        "no-keeper",
                        "The namespace was imported, but no namespace leader serves it yet. See the nodes' logs.");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
