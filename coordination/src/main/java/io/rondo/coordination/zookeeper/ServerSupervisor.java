package io.rondo.coordination.zookeeper;

import io.rondo.base.disk.Ballast;
import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.log.StateLog;
import io.rondo.base.metrics.DiskSpace;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.time.Backoff;
import io.rondo.base.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a ZooKeeper server after its disk was full. ZooKeeper ends at the first write that fails. Without
 * ZooKeeper nothing can be deleted from the store, which may have filled the disk. So this class reserves some space
 * while the disk is nearly full, and restarts the server when there is space.
 */
final class ServerSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerSupervisor.class);

    /** Enough for the server's log and snapshots of many hours. */
    private static final long BALLAST_BYTES = 64L << 20;
    /** The ballast takes at most a quarter of the free space, so that it does not fill a small disk. */
    private static final int FREE_SPACE_DIVISOR = 4;
    /** The ballast exists while less than this is free. Other programs may fill the disk before the next check. */
    private static final long NEARLY_FULL_BYTES = 4L << 30;
    /** With less free space any write may fail, so the server is not started. */
    private static final long FULL_BYTES = 16L << 20;

    private static final long CHECK_MILLIS = 500;

    private final StateLog states = new StateLog(LOG);
    private final Path data;
    private final Ballast ballast;
    private final Supplier<ServerInstance> starter;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("zookeeper-supervisor"));

    private final Backoff.Streak backoff = new Backoff.Streak(Clock.SYSTEM);
    /** When a server that has ended may be restarted, by the clock's nanoseconds. */
    private long next = Clock.SYSTEM.nanos();

    private volatile ServerInstance run;

    private ServerSupervisor(Path data, Supplier<ServerInstance> starter) {
        this.data = data;
        this.ballast = new Ballast(DiskOperations.REAL, data.resolve(ServerDefaults.BALLAST));
        this.starter = starter;
    }

    /**
     * Starts a server. If the starter throws, so does this method.
     *
     * @param data the server's directory
     * @param starter starts the server with the data in the directory, always at the same address
     */
    static ServerSupervisor start(Path data, Supplier<ServerInstance> starter) {
        ServerSupervisor supervisor = new ServerSupervisor(data, starter);
        supervisor.adjustBallast();
        supervisor.run = starter.get();
        supervisor.timer.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(supervisor::check), CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        return supervisor;
    }

    private synchronized void check() {
        long free = adjustBallast();
        if (run != null && run.failure() != null) {
            LOG.error(
                    "ZooKeeper in {} has ended, with {} MiB free on its disk. It is restarted when there is space.",
                    data,
                    free >> 20,
                    run.failure());
            run.close();
            run = null;
            ballast.release();
        }
        if (run != null) {
            states.update(Map.of("This ZooKeeper server", run.state()));
        }
        if (run == null && !timer.isShutdown() && freeBytes() >= FULL_BYTES && Clock.SYSTEM.nanos() - next >= 0) {
            restart();
        }
    }

    /**
     * Restarts the server after growing pauses. A server whose disk fails would otherwise restart all the time, and
     * sometimes become the ensemble's leader.
     */
    private void restart() {
        next = Clock.SYSTEM.nanos() + TimeUnit.MILLISECONDS.toNanos(backoff.nextMillis());
        try {
            run = starter.get();
            LOG.info("ZooKeeper in {} was restarted", data);
        } catch (RondoException e) {
            LOG.warn("ZooKeeper in {} cannot be started yet", data, e);
        }
    }

    /** Creates or deletes the ballast, depending on the free space. Returns the free bytes before that. */
    private long adjustBallast() {
        long free = freeBytes();
        if (free < FULL_BYTES) {
            ballast.release();
        } else if (free < NEARLY_FULL_BYTES && free > 2 * BALLAST_BYTES) {
            ballast.hold(Math.min(BALLAST_BYTES, free / FREE_SPACE_DIVISOR));
        } else if (free > 2 * NEARLY_FULL_BYTES) {
            ballast.release();
        }
        return free;
    }

    private long freeBytes() {
        try {
            return DiskOperations.REAL.usableSpace(data);
        } catch (IOException e) {
            LOG.debug("the free space of {} is not known", data, e);
            return Long.MAX_VALUE; // assume enough: the server itself notices a full disk
        }
    }

    List<Monitored> monitored() {
        return List.of(new ZooKeeperMetrics(() -> run), new DiskSpace(data, FULL_BYTES));
    }

    @Override
    public void close() {
        timer.shutdown();
        synchronized (this) {
            if (run != null) {
                run.close();
            }
        }
    }
}
