package io.rondo.dfs.node.repair;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.time.Clock;
import io.rondo.dfs.node.chunks.ChunkStore;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the node's counts with the files on its disks, without reading the files, so that repair notices chunk files
 * that something else has deleted or put back.
 */
public final class DirectoryScanner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryScanner.class);
    private static final long MIN_PAUSE_MILLIS = 10_000;

    /** A node with a million chunks scans about every 17 minutes. */
    private static final long PAUSE_MILLIS_PER_CHUNK = 1;

    private final ChunkStore store;
    private final Clock clock;
    private final Runnable repair;
    private final Semaphore requests = new Semaphore(0);
    private final Thread thread = new DaemonThreads("directory-scan").newThread(this::run);
    private final AtomicLong inventory =
            new AtomicLong(ThreadLocalRandom.current().nextLong());

    /** @param repair called when the disks differ from the counts */
    public DirectoryScanner(ChunkStore store, Clock clock, Runnable repair) {
        this.store = store;
        this.clock = clock;
        this.repair = repair;
    }

    public void start() {
        thread.start();
    }

    /** Starts a scan at once. */
    public void scanNow() {
        requests.release();
    }

    /** A number that changes with each start of the node, and each scan that was requested or found a difference. */
    public long inventory() {
        return inventory.get();
    }

    private void run() {
        try {
            while (true) {
                long pause = Math.max(MIN_PAUSE_MILLIS, store.chunks() * PAUSE_MILLIS_PER_CHUNK);
                boolean requested = requests.tryAcquire(clock.realMillis(pause), TimeUnit.MILLISECONDS);
                requests.drainPermits();
                RepeatedTask.loggingFailures(() -> scan(requested)).run();
            }
        } catch (InterruptedException e) {
            LOG.debug("scanning ends", e);
        }
    }

    private void scan(boolean requested) {
        boolean differed = store.recount();
        if (differed) {
            LOG.warn(
                    "Something other than this node has deleted, added or resized its chunk files. It now has {} chunks, and copies those that it lacks.",
                    store.chunks());
        }
        if (differed || requested) {
            inventory.incrementAndGet();
            repair.run();
        }
    }

    @Override
    public void close() {
        DaemonThreads.stop(thread);
    }
}
