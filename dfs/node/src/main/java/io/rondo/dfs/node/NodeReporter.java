package io.rondo.dfs.node;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.HostLoad;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.log.StateLog;
import io.rondo.base.metrics.LastContact;
import io.rondo.base.rpc.Address;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.Release;
import io.rondo.coordination.Membership.Member;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.copy.NamespaceCopy;
import io.rondo.dfs.node.orders.DeleteOrderExecutor;
import io.rondo.dfs.node.orders.NodeChunks;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.node.repair.DirectoryScanner;
import io.rondo.dfs.node.repair.Repairer;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this node to the namespace leader every second. Fetches the slot table if there is a new one, and has the
 * delete orders of the reply carried out while reports go on.
 */
final class NodeReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeReporter.class);
    private static final long PERIOD_MILLIS = 1_000;
    /** Much longer than a live writer is silent: clients name their open files every ten minutes. */
    private static final Duration MIN_AGE = Duration.ofDays(1);
    /** Nodes that are restarted every day must sweep too. */
    private static final Duration FIRST_SWEEP = Duration.ofHours(1);

    private static final Duration SWEEP_PERIOD = Duration.ofDays(1);

    private final StateLog disks = new StateLog(LOG);
    private final Member member;
    private final ChunkStore store;
    private final NamespaceClient namespace;
    private final OrderCheckpoint checkpoint;
    private final DeleteOrderExecutor orders;
    private final SlotTableRefresher tables;
    private final Repairer repairer;
    private final StorageNodeSettings settings;
    private final NamespaceCopy copy;
    private final DirectoryScanner scanner;
    private final DuplicateCheck duplicates;
    private final Consumer<RondoException> stop;
    private final LastContact leader = new LastContact();
    private final CompletableFuture<Void> accepted = new CompletableFuture<>();
    private final String proposedCluster = UUID.randomUUID().toString();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("node-report"));
    /** A separate thread, as orders may need the names of all chunks and must not delay reports. */
    private final ExecutorService deletions = Executors.newSingleThreadExecutor(new DaemonThreads("node-orders"));
    /** A separate thread, as a sweep reads the names of all chunks and must not delay reports. */
    private final ExecutorService sweeps = Executors.newSingleThreadExecutor(new DaemonThreads("node-sweep"));

    /** The last orders that were taken up. Until they are done, those of later replies are the same ones. */
    private CompletableFuture<Void> execution = CompletableFuture.completedFuture(null);

    private String lastRefusal = "";
    private String lastFailure = "";

    /** @param stop called with the reason when the node cannot go on */
    NodeReporter(
            Member member,
            StorageNodeSettings settings,
            NodeChunks chunks,
            NamespaceCopy copy,
            NamespaceClient namespace,
            SlotTableRefresher tables,
            Repairer repairer,
            DirectoryScanner scanner,
            DuplicateCheck duplicates,
            Consumer<RondoException> stop) {
        this.member = member;
        this.store = chunks.store();
        this.namespace = namespace;
        this.checkpoint = chunks.checkpoint();
        this.orders = chunks.orders();
        this.tables = tables;
        this.repairer = repairer;
        this.settings = settings;
        this.copy = copy;
        this.scanner = scanner;
        this.duplicates = duplicates;
        this.stop = stop;
    }

    /** Completes when the namespace leader has accepted a report for the first time. */
    CompletableFuture<Void> joined() {
        return accepted.copy();
    }

    LastContact leader() {
        return leader;
    }

    void start(Clock clock) {
        thread.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::report), 0, clock.realMillis(PERIOD_MILLIS), TimeUnit.MILLISECONDS);
        thread.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::sweepDaily),
                clock.realMillis(FIRST_SWEEP.toMillis()),
                clock.realMillis(SWEEP_PERIOD.toMillis()),
                TimeUnit.MILLISECONDS);
    }

    /** Deletes orphans while reports continue; see {@link DeleteOrderExecutor#sweep}. */
    CompletableFuture<Long> sweep(Duration minAge) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return orders.sweep(minAge);
                    } catch (IOException e) {
                        throw new RondoException(
                                ErrorKind.RETRYABLE, "volume-failed", "The chunks cannot be swept: " + e, e);
                    }
                },
                sweeps);
    }

    private void sweepDaily() {
        sweep(MIN_AGE).whenComplete((swept, failure) -> {
            if (failure != null) {
                LOG.warn("the sweep of orphans failed: {}", failure.toString());
            } else if (swept > 0) {
                LOG.info("found {} orphans, which are being deleted on all nodes", swept);
            }
        });
    }

    private NamespaceRequest.NodeReport describe() {
        String failed = store.failures();
        double healthyShare = store.healthyShare();
        NodeInfo node = new NodeInfo(
                member.id(), member.rpc(), member.bulk(), member.host(), member.rack(), member.weight() * healthyShare);
        CopySegment.Mark copied = copy.end().orElse(new CopySegment.Mark("", 0, 0, 0));
        String cluster = checkpoint.cluster().isEmpty() ? copied.cluster() : checkpoint.cluster();
        boolean joined = !cluster.isEmpty();
        List<NamespaceRequest.Disk> space =
                store.disks(Address.parse(member.rpc()).host());
        return new NamespaceRequest.NodeReport(
                node,
                joined ? cluster : proposedCluster,
                joined,
                checkpoint.deletedThrough(),
                repairer.complete(),
                repairer.misplacedSlots(),
                new NamespaceRequest.NodeHealth(
                        store.chunks(),
                        store.bytes(),
                        space.stream()
                                .mapToLong(NamespaceRequest.Disk::freeBytes)
                                .sum(),
                        repairer.missing(),
                        store.damaged(),
                        failed,
                        HostLoad.perProcessor(),
                        Release.VERSION,
                        settings.isScratch() ? null : copy.lagMillis(),
                        scanner.inventory(),
                        space),
                1 - healthyShare,
                checkpoint.promisedEpoch(),
                checkpoint.journaled(),
                settings.replication(),
                copied.position(),
                copied.term());
    }

    private void report() {
        disks.update(store.volumeStates());
        if (store.isGone()) {
            LOG.error("The node stops, as all its volumes have failed: {}", store.failures());
            stop.accept(new RondoException(
                    ErrorKind.RESOURCE, "volume-failed", "None of its directories can be used any more."));
            return;
        }
        try {
            NamespaceReply.Orders answer = (NamespaceReply.Orders) namespace.call(describe());
            if (!lastRefusal.isEmpty()) {
                LOG.warn("The namespace leader accepts this node again");
            }
            leader.answered();
            accepted.complete(null);
            lastRefusal = "";
            if (answer.formerAddress() != null) {
                sweeps.execute(() -> duplicates.yieldTo(answer.formerAddress()).ifPresent(stop));
            }
            if (answer.replication() > 0) {
                repairer.setReplication(answer.replication());
            }
            if (execution.isDone()) {
                execution = CompletableFuture.runAsync(() -> execute(answer), deletions);
            }
            if (tables.refresh(answer.table())) {
                repairer.tableChanged();
            }
        } catch (RondoException e) {
            // Logged once, as the node stays refused until an administrator acts.
            if ((e.kind() == ErrorKind.USER || e.is(ErrorCode.WRONG_CLUSTER) || e.is(ErrorCode.JOURNAL_LOST))
                    && !e.getMessage().equals(lastRefusal)) {
                lastRefusal = e.getMessage();
                LOG.error("The namespace leader refuses this node: {}", e.getMessage());
            }
            LOG.debug("a report failed: {}", e.toString());
        } catch (RuntimeException e) {
            LOG.debug("a report failed: {}", e.toString());
        }
    }

    private void execute(NamespaceReply.Orders answer) {
        try {
            boolean deletes = !answer.orders().isEmpty() || checkpoint.deletedThrough() < answer.lastPurged();
            boolean leaderSendsCopies = answer.replication() > 0;
            if (deletes && leaderSendsCopies && !settings.isScratch()) {
                copy.await(answer.journaled()); // or a restore could bring back files whose chunks are gone
            }
            orders.execute(answer);
            store.adjustReserve();
            checkpoint.promise(answer.epoch());
            checkpoint.learn(answer.journaled());
            lastFailure = "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException | Error e) {
            if (!deletions.isShutdown() && !e.toString().equals(lastFailure)) { // the next report tries again
                lastFailure = e.toString();
                LOG.warn("Delete orders cannot be carried out: {}", lastFailure);
            }
        }
    }

    @Override
    public void close() {
        // The node unlocks its directories next, so no thread may still write into them.
        DaemonThreads.stop(thread, deletions, sweeps);
    }
}
