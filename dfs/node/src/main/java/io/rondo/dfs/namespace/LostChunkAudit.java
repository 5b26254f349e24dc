package io.rondo.dfs.namespace;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.time.Clock;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the lost chunks while this process leads. Nodes only compare their chunks with each other, so they cannot
 * notice a chunk that all of them lack. The audit checks the files against the disks, as {@code bin/ring fsck} does: in
 * each term, whenever a node may have lost chunks, daily, and again as long as chunks are lost.
 *
 * <p>A chunk counts as lost if two checks in a row miss it. One check also misses chunks that are being deleted or mended.
 */
public final class LostChunkAudit implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LostChunkAudit.class);
    private static final long PERIOD_MILLIS = 2_000;
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    /** The pause after a check, as a multiple of the time that the check took. */
    private static final int PAUSE_FACTOR = 10;

    private final NamespaceServer leader;
    private final Supplier<StoreCheck.Result> check;
    private final Clock clock;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("lost-chunks"));

    private List<Holdings> checked = List.of();
    private Set<ChunkId> missed = Set.of();
    private long checkedAtMillis;
    private int failures;
    private long dueNanos = System.nanoTime();

    /** What changes in a node's reports when it may have lost chunks. */
    private record Holdings(String node, long inventory, long damaged, String volumeFailures) {}

    public LostChunkAudit(NamespaceServer leader, Supplier<StoreCheck.Result> check, Clock clock) {
        this.leader = leader;
        this.check = check;
        this.clock = clock;
    }

    public void start() {
        long period = clock.realMillis(PERIOD_MILLIS);
        thread.scheduleWithFixedDelay(RepeatedTask.loggingFailures(this::tick), period, period, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        long begun = System.nanoTime();
        if (!leader.leads() || begun - dueNanos < 0) {
            return;
        }
        boolean confirms = !missed.isEmpty();
        try {
            audit((NamespaceReply.Ring)
                    leader.submit(new NamespaceCommand.ClientRequest(new NamespaceRequest.DescribeRing())));
            failures = 0;
        } catch (RondoException e) {
            if (++failures == 3) { // one failure is usual at an election
                LOG.warn("The lost chunks cannot be counted: {}", e.getMessage());
            }
        }
        if (confirms || missed.isEmpty()) { // a first miss is confirmed without a pause
            dueNanos = begun + (1 + PAUSE_FACTOR) * (System.nanoTime() - begun);
        }
    }

    private void audit(NamespaceReply.Ring ring) {
        List<Holdings> holdings = ring.nodes().stream()
                .filter(node -> node.state() != NamespaceReply.NodeState.LOST)
                .map(node -> new Holdings(
                        node.node().id(),
                        node.health().inventory(),
                        node.health().damaged(),
                        node.health().volumeFailures()))
                .toList();
        boolean due = ring.lostChunks() == null
                || !holdings.equals(checked)
                || !missed.isEmpty()
                || clock.millis() - checkedAtMillis > DAY_MILLIS;
        // A silent node may have any chunk, until it counts as lost.
        boolean allReport = ring.nodes().stream().noneMatch(node -> node.state() == NamespaceReply.NodeState.SUSPECT);
        if (!due || !allReport || holdings.isEmpty() || !ring.lostJournal().isEmpty()) {
            return;
        }
        StoreCheck.Result result = check.get();
        if (!result.silentNodes().isEmpty()) {
            return;
        }
        Set<ChunkId> missedBefore = missed;
        missed = result.findings().stream().map(StoreCheck.Finding::chunk).collect(Collectors.toSet());

        checked = holdings;
        checkedAtMillis = clock.millis();
        long lost = missed.stream().filter(missedBefore::contains).count();
        if (lost > 0 && !ring.hasLostChunks()) {
            LOG.error("No storage node has a whole replica of {} chunks. bin/ring fsck names their files.", lost);
        }
        if (lost > 0 || missed.isEmpty()) {
            leader.submit(new NamespaceCommand.LostChunksCounted(lost));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
