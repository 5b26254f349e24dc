package io.rondo.base.leader;

import io.rondo.base.time.Backoff;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a snapshot is taken, and stores it on another thread. After a failure it tries again when the tail has
 * grown, or after a pause if the tail is full or the core wants a snapshot. Used by the loop's thread only.
 *
 * <p>Under load there is no quiet moment, and blocking could deadlock, since storing a snapshot may need the namespace
 * leader. So the immutable state is captured by reference and written in pages while the loop serves. A snapshot is
 * chunks that the journal names, not a file, so that recovery needs no namespace. Their names contain the term, which
 * tells a sweep which ones an earlier leader abandoned.
 */
final class Compaction {
    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);
    private static final Backoff PAUSES = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(10));

    private final String name;
    private final Journal journal;
    private final Clock clock;
    private final LoopLimits limits;
    private final Executor background;
    private final Consumer<Runnable> loop;
    private boolean running;
    /** Whether the core has asked for a snapshot since the last one was stored. */
    private boolean wanted;

    private int dueAt;
    private long failedAt;
    /** Since the last snapshot that was stored. */
    private int failures;

    /**
     * @param background runs slow work asynchronously
     * @param loop runs a step on the loop's thread
     */
    Compaction(
            String name,
            Journal journal,
            Clock clock,
            LoopLimits limits,
            Executor background,
            Consumer<Runnable> loop) {
        this.name = name;
        this.journal = journal;
        this.clock = clock;
        this.limits = limits;
        this.background = background;
        this.loop = loop;
        this.dueAt = limits.snapshotAfter();
        this.failedAt = clock.nanos();
    }

    /** @param asked see {@link Core#wantsSnapshot} */
    boolean due(boolean asked) {
        wanted |= asked;
        if (running) {
            return false;
        }
        boolean urgent = full(0) || (wanted && journal.tailLength() > 0);
        return urgent ? clock.nanos() - failedAt >= PAUSES.nanos(failures) : journal.tailLength() >= dueAt;
    }

    /** Returns true if nothing may be appended before a snapshot has succeeded. */
    boolean full(int entriesInFlight) {
        return journal.tailLength() + entriesInFlight >= limits.full();
    }

    /** Stores a snapshot of the state that the entries before {@code end} lead to. They must be durable. */
    void start(SnapshotContent snapshot, long end) {
        running = true;
        background.execute(() -> store(snapshot, end));
    }

    private void store(SnapshotContent snapshot, long end) {
        try {
            journal.compact(snapshot, end);
            loop.accept(this::succeeded);
        } catch (RuntimeException | Error e) {
            loop.accept(() -> failed(e));
        }
    }

    private void succeeded() {
        running = false;
        wanted = false;
        failures = 0;
        dueAt = limits.snapshotAfter();
    }

    /** Also called if the core failed to make a snapshot. */
    void failed(Throwable cause) {
        running = false;
        failures++;
        failedAt = clock.nanos();
        dueAt = journal.tailLength() + Math.max(1, limits.snapshotAfter() / 4);
        LOG.warn(
                "{}: a snapshot could not be stored; the journal's tail has {} batches, and writes stop at {}",
                name,
                journal.tailLength(),
                limits.full(),
                cause);
    }
}
