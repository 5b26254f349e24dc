package io.rondo.worker.log;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.log.Outage;
import io.rondo.base.time.Clock;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogBatch;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the logs of a worker's attempts to the master: a second after they were printed, and at once when an attempt
 * ends. Jobs take turns, and a batch is repeated until it is acknowledged. Its thread starts with the first line.
 */
public final class LogShipper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogShipper.class);
    private static final long PAUSE_MILLIS = 1_000;

    /** What a piece takes in memory besides its text, about. */
    private static final int PIECE_OVERHEAD = 256;

    /** A job whose files are damaged would otherwise slow all logs down until it leaves the history. */
    private static final int MAX_LONE_FAILURES = 5;

    private final Consumer<LogBatch> master;
    private final long maxBytes;
    private final Duration timeout;
    private final long sender = ThreadLocalRandom.current().nextLong();
    private final AtomicLong heldBytes = new AtomicLong();
    private final Map<String, Long> heldByJob = new ConcurrentHashMap<>();
    private final Outage outage = new Outage(LOG, "Storage for tasks' logs", Duration.ofSeconds(2), Clock.SYSTEM);

    /** A log is in this queue once for each of its unsent pieces. */
    private final BlockingQueue<Announced> announced = new LinkedBlockingQueue<>();

    private final Semaphore urgent = new Semaphore(0);
    private Thread thread;
    private volatile boolean failing;
    private volatile boolean closed;

    /** Whether an attempt has waited in vain since storing last worked. */
    private volatile boolean hopeless;

    // The fields below belong to the sending thread.
    private final Map<String, Backlog> byJob = new LinkedHashMap<>();
    private long sequence;
    private long storedBatches;

    private record Announced(String job, AttemptLog log) {}

    private static final class Backlog {
        private final Deque<AttemptLog> waiting = new ArrayDeque<>();

        /** The batch that is not acknowledged, or null, and the logs that end in it. */
        private LogBatch batch;

        private final List<AttemptLog> ending = new ArrayList<>();

        /** Failures in a row, each after a batch of another job was stored. */
        private int loneFailures;

        private long storedAtLastFailure;
    }

    /**
     * @param master stores a batch, or throws; after a USER error the batch is dropped
     * @param maxBytes of unsent text. A job holds no more than it leaves free, so that it cannot silence the others;
     *     from half as much on, only the ends of its logs are taken.
     * @param timeout the longest time for which the end of an attempt waits for its log
     */
    public LogShipper(Consumer<LogBatch> master, long maxBytes, Duration timeout) {
        this.timeout = timeout;
        this.master = master;
        this.maxBytes = maxBytes;
    }

    /** Begins the log of an attempt. */
    public AttemptLog open(AttemptId attempt) {
        return new AttemptLog(attempt, this);
    }

    boolean isFull(String job) {
        return heldBy(job) >= free() / 2;
    }

    boolean overflows(String job) {
        return heldBy(job) >= free();
    }

    private long heldBy(String job) {
        return heldByJob.getOrDefault(job, 0L);
    }

    private long free() {
        return maxBytes - heldBytes.get();
    }

    /** Returns the bytes of all jobs. */
    private long hold(String job, long change) {
        heldByJob.merge(job, change, (held, more) -> held + more == 0 ? null : held + more);
        return heldBytes.addAndGet(change);
    }

    void charge(String job, int bytes) {
        if (hold(job, bytes) >= LogProtocol.PIECE_BYTES && !failing && urgent.availablePermits() == 0) {
            urgent.release();
        }
    }

    synchronized void announce(String job, AttemptLog log) {
        charge(job, PIECE_OVERHEAD);
        announced.add(new Announced(job, log));
        if (thread == null) {
            thread = new DaemonThreads("worker-logs").newThread(this::run);
            thread.start();
        }
    }

    /**
     * The result completes with {@code stored} or earlier: jobs go on at full speed if logs cannot be stored for long.
     */
    CompletableFuture<Void> hurry(CompletableFuture<Void> stored) {
        if (!failing) {
            urgent.release();
        }
        return hopeless
                ? CompletableFuture.completedFuture(null)
                : stored.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).exceptionally(late -> {
                    hopeless = true;
                    return null;
                });
    }

    private void run() {
        try {
            while (!closed) {
                boolean idle = byJob.isEmpty();
                if (idle) {
                    enlist(announced.take());
                }
                if ((idle || failing) && urgent.tryAcquire(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                    urgent.drainPermits();
                }
                for (Announced next; (next = announced.poll()) != null; ) {
                    enlist(next);
                }
                byJob.forEach(this::send);
                byJob.values().removeIf(backlog -> backlog.batch == null && backlog.waiting.isEmpty());
                failing = byJob.values().stream().anyMatch(backlog -> backlog.batch != null);
                if (!failing) {
                    hopeless = false;
                    outage.succeeded();
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("the sending of logs ends");
        }
    }

    private void enlist(Announced piece) {
        byJob.computeIfAbsent(piece.job(), job -> new Backlog()).waiting.add(piece.log());
    }

    private void send(String job, Backlog backlog) {
        if (backlog.batch == null) {
            backlog.batch = nextBatch(job, backlog);
        }
        try {
            master.accept(backlog.batch);
            storedBatches++;
            backlog.loneFailures = 0;
        } catch (RuntimeException e) {
            if (!(e instanceof RondoException refusal && isLasting(refusal, backlog))) {
                outage.failed(e.getMessage());
                return;
            }
            LOG.warn("Logs of {} are dropped, since the master refuses them: {}", job, e.getMessage());
        }
        backlog.batch.pieces().forEach(piece -> hold(job, -size(piece)));
        backlog.batch = null;
        backlog.ending.forEach(AttemptLog::endIsStored);
        backlog.ending.clear();
    }

    /** An outage is waited out, however long it is: no job's logs are stored then. */
    private boolean isLasting(RondoException refusal, Backlog backlog) {
        if (refusal.kind() == ErrorKind.RESOURCE && storedBatches > backlog.storedAtLastFailure) {
            backlog.loneFailures++;
        }
        backlog.storedAtLastFailure = storedBatches;
        return refusal.kind() == ErrorKind.USER || backlog.loneFailures >= MAX_LONE_FAILURES;
    }

    private LogBatch nextBatch(String job, Backlog backlog) {
        List<LogPiece> pieces = new ArrayList<>();
        for (int bytes = 0; bytes < LogProtocol.PIECE_BYTES && !backlog.waiting.isEmpty(); ) {
            AttemptLog log = backlog.waiting.remove();
            LogPiece piece = log.take();
            pieces.add(piece);
            bytes += size(piece);
            if (piece.end() != LogEnd.NONE) {
                backlog.ending.add(log);
            }
        }
        return new LogBatch(job, sender, ++sequence, pieces);
    }

    private static int size(LogPiece piece) {
        return piece.bytes().length + PIECE_OVERHEAD;
    }

    /** Stops at once. What is not sent is lost. */
    @Override
    public synchronized void close() {
        closed = true;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
