package io.rondo.dfs.namespace;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.text.Quantities;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.dfs.namespace.core.ExportedNamespace;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Replaces a lost or outdated journal by the newest whole copy of the namespace that a storage node has. From there on
 * it is an import, and can be repeated like one.
 */
public final class NamespaceRestore {
    /** A node reads its whole copy before it answers. */
    private static final Duration NODE_TIMEOUT = Duration.ofMinutes(5);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Allows for clocks that differ. */
    private static final long MAX_OUTDATED_MILLIS = 60_000;

    private final Coordination coordination;
    private final RpcNetwork rpc;
    private final int quorum;
    private final Duration timeout;
    private final NamespaceImport importer;

    /**
     * @param moment the namespace has all changes up to then
     * @param source the node whose copy was used
     * @param without the nodes that did not answer, and now count as lost
     */
    public record Restored(long files, Instant moment, String source, Set<String> without) {
        /** The result in sentences. */
        public String describe() {
            return "Restored the namespace as it was at " + moment.truncatedTo(ChronoUnit.SECONDS) + ", with "
                    + Quantities.count(files, "file") + ", from the copy on the storage node " + source + "."
                    + (without.isEmpty()
                            ? ""
                            : "\nThese nodes do not answer, and count as lost: " + String.join(", ", without) + ".")
                    + "\nbin/ring fsck tells whether all data is there.";
        }
    }

    private record Copy(NodeInfo node, CopySegment.Mark end, long outdatedAt) {}

    /** The parameters are those of {@link NamespaceImport}. */
    public NamespaceRestore(Coordination coordination, RpcNetwork rpc, BulkNetwork bulk, int quorum, Duration timeout) {
        this.coordination = coordination;
        this.rpc = rpc;
        this.quorum = quorum;
        this.timeout = timeout;
        this.importer = new NamespaceImport(coordination, rpc, bulk, quorum, Duration.ZERO);
    }

    /**
     * Returns as soon as a leader serves the namespace. Throws a USER error, with nothing changed, if the restore is
     * refused. It goes on without silent nodes if they are too few to have all replicas of a chunk.
     *
     * @param gone tells the ids of nodes that are gone for good
     * @param replace whether a namespace that is being served may be replaced, and an outdated copy be used
     */
    public Restored run(Predicate<String> gone, boolean replace) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<String, Optional<Copy>> answers = new TreeMap<>();
        Copy newest = null;
        ExportedNamespace namespace = null;
        while (true) {
            boolean late = System.nanoTime() - deadline >= 0;
            if (askNewNodes(answers)) {
                Copy best = newest(answers.values().stream()
                                .flatMap(Optional::stream)
                                .toList())
                        .orElse(null);
                if (best != null && !best.equals(newest)) {
                    namespace = null; // two namespaces may not fit into the heap
                    namespace = read(best);
                    newest = best;
                }
                if (namespace != null) {
                    importer.highWaterMarks(namespace, Set.of()); // takes over the nodes' slot table, if that is newer
                }
            }
            if (namespace != null) {
                Set<String> silent = new TreeSet<>();
                namespace.table().nodes().forEach(node -> silent.add(node.id()));
                silent.removeAll(answers.keySet());
                if (late || silent.stream().allMatch(gone)) {
                    if (silent.size() >= Math.min(quorum, namespace.table().replicas())) {
                        silent.removeIf(gone.negate()); // the import refuses to go on without the others
                    }
                    if (!replace) {
                        requireCurrent(newest);
                    }
                    importer.install(namespace, silent, replace, NamespaceImport.TIMEOUT, answering -> {});
                    return new Restored(
                            namespace.files(),
                            Instant.ofEpochMilli(newest.end().time()),
                            newest.node().id(),
                            silent);
                }
            } else if (late) {
                throw RondoException.user(
                        "node-silent",
                        "No storage node that is registered in this ZooKeeper has a whole copy of the namespace. Start"
                                + " all storage nodes and try again, or use an export: bin/ring import FILE. Nothing was changed.");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static void requireCurrent(Copy copy) {
        if (copy.outdatedAt() - copy.end().time() > MAX_OUTDATED_MILLIS) {
            throw RondoException.user(
                    ErrorCode.JOURNAL_LOST,
                    "The newest whole copy of the namespace ends at "
                            + Instant.ofEpochMilli(copy.end().time()) + ", but the store was changed until "
                            + Instant.ofEpochMilli(copy.outdatedAt())
                            + ". Import a newer export if you have one, or give up the later changes with bin/ring restore"
                            + " --replace. Nothing was changed.");
        }
    }

    /** Asks the registered nodes that have not answered yet. Returns whether any has now. */
    private boolean askNewNodes(Map<String, Optional<Copy>> answers) {
        int before = answers.size();
        for (NodeInfo node : BootstrapSlotTables.nodes(coordination)) {
            try {
                if (!answers.containsKey(node.id()) && importer.runs(node)) {
                    PeerProtocol.CopyStatus status = client(node)
                            .await(PeerProtocol.DESCRIBE_COPY, new PeerProtocol.DescribeCopy(), NODE_TIMEOUT);
                    answers.put(
                            node.id(),
                            Optional.ofNullable(status.end()).map(mark -> new Copy(node, mark, status.outdatedAt())));
                }
            } catch (RondoException e) {
                if (e.kind() != ErrorKind.RETRYABLE) {
                    throw e;
                }
            }
        }
        return answers.size() > before;
    }

    /**
     * Chooses the copy of the longest journal. But a node with a new disk follows whatever journal ZooKeeper has, and
     * its copy may grow longer than the lost journal. So the followers of ZooKeeper's journal are left out if the other
     * nodes are of another cluster, or contradict that journal and are at least as many.
     */
    private Optional<Copy> newest(List<Copy> copies) {
        List<Copy> candidates = copies.isEmpty()
                ? copies
                : judgedRing(copies).map(ring -> withoutFollowers(copies, ring)).orElse(copies);
        return candidates.stream()
                .max(Comparator.<Copy>comparingLong(copy -> copy.end().position())
                        .thenComparingLong(copy -> copy.end().time()));
    }

    /**
     * The ring once its leader has accepted or refused a report of each copy's node. Before that, a follower looks like a
     * node that contradicts the journal. Copies that end in the same term are of one journal, and need no judgement. The
     * wait is limited, since a journal that cannot be read gets no leader.
     */
    private Optional<NamespaceReply.Ring> judgedRing(List<Copy> copies) {
        boolean oneJournal =
                copies.stream().map(copy -> copy.end().term()).distinct().count() == 1;
        long deadline = System.nanoTime() + NamespaceImport.TIMEOUT.toNanos();
        while (true) {
            Optional<NamespaceReply.Ring> ring = importer.servedRing();
            if (oneJournal
                    || ring.filter(served -> hasJudged(served, copies)).isPresent()
                    || System.nanoTime() - deadline >= 0) {
                return ring;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static boolean hasJudged(NamespaceReply.Ring ring, List<Copy> copies) {
        Set<String> judged = new HashSet<>(ring.dissenters());
        ring.nodes().stream()
                .filter(NamespaceReply.RingNode::hasReported)
                .forEach(node -> judged.add(node.node().id()));
        return copies.stream().anyMatch(copy -> !copy.end().cluster().equals(ring.cluster()))
                || copies.stream().allMatch(copy -> judged.contains(copy.node().id()));
    }

    private static List<Copy> withoutFollowers(List<Copy> copies, NamespaceReply.Ring ring) {
        List<Copy> foreign = copies.stream()
                .filter(copy -> !copy.end().cluster().equals(ring.cluster()))
                .toList();
        if (!foreign.isEmpty()) {
            return foreign;
        }
        Set<String> followers = ring.nodes().stream()
                .filter(node -> node.health().copyLagMillis() != null)
                .map(node -> node.node().id())
                .collect(Collectors.toSet());
        List<Copy> others = copies.stream()
                .filter(copy -> !followers.contains(copy.node().id()))
                .toList();
        return !ring.lostJournal().isEmpty() && 2 * others.size() >= copies.size() ? others : copies;
    }

    private ExportedNamespace read(Copy copy) {
        try {
            return CopyReader.read(client(copy.node()), copy.end());
        } catch (IOException | RuntimeException e) {
            if (e instanceof RondoException later && later.is(ErrorCode.WRONG_VERSION)) {
                throw later;
            }
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    "snapshot-unreadable",
                    "The copy of the namespace on the storage node "
                            + copy.node().id() + " cannot be read: " + e
                            + ". Try again, or stop that node to use another copy. Nothing was changed.",
                    e);
        }
    }

    private RpcClient client(NodeInfo node) {
        return rpc.client(Address.parse(node.rpc()));
    }
}
