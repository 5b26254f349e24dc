package io.rondo.jobmaster.server.logs;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.time.Clock;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogBatch;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPage;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import io.rondo.jobmaster.client.protocol.LogProtocol.ReadLogs;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Acknowledged;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The logs of all jobs' attempts. A job that prints has a thread, which stores all batches that wait with one sync.
 * Neither the core nor the journal sees any of this. Thread-safe.
 */
public final class TaskLogs implements AutoCloseable {
    /** The usual limit for the logs of one job, in bytes. */
    public static final long JOB_BYTES = 1L << 30;

    /** Logs count against nobody's quota, so the store needs this protection. */
    private static final double STORE_SHARE = 0.05;

    private static final int MAX_WAITING_BYTES = 32 << 20;
    private static final int READERS = 4;
    private static final long IDLE_SECONDS = 5;

    /** Less than a worker's timeout, after which it would take the master for gone. */
    private static final long REPLY_SECONDS = 12;

    /** Attempts that the end of their job has cancelled send their last lines after it. */
    private static final long LATE_MILLIS = 3_000;

    private final FileStore store;
    private final long jobBytes;
    private final double storeShare;
    private final Semaphore room = new Semaphore(MAX_WAITING_BYTES);
    private final Map<String, BlockingQueue<Waiting>> queues = new HashMap<>();

    /** One for each job that has printed within {@link #IDLE_SECONDS}, so the cluster's slots bound them. */
    private final ExecutorService writers = Executors.newCachedThreadPool(new DaemonThreads("log-writer"));

    private final ExecutorService readers = Executors.newFixedThreadPool(READERS, new DaemonThreads("log-reader"));

    private record Waiting(LogBatch batch, CompletableFuture<Acknowledged> stored) {}

    /** @param jobBytes the limit for the logs of one job */
    public TaskLogs(FileStore store, long jobBytes) {
        this(store, jobBytes, STORE_SHARE);
    }

    /** @param storeShare from 0 to 1; while all logs take more of the store's space, only small ones grow */
    public TaskLogs(FileStore store, long jobBytes, double storeShare) {
        this.storeShare = storeShare;
        this.store = store;
        this.jobBytes = jobBytes;
    }

    /** Completes when the batch is durable. Fails with RETRYABLE while too much waits. */
    public synchronized CompletableFuture<Acknowledged> append(JobStatus job, LogBatch batch) {
        int bytes = batch.pieces().stream().mapToInt(TaskLogs::checkedSize).sum();
        if (!room.tryAcquire(bytes)) {
            return CompletableFuture.failedFuture(
                    RondoException.retryable("logs-wait", "Tasks print faster than the store takes it."));
        }
        Waiting waiting = new Waiting(batch, new CompletableFuture<>());
        queues.computeIfAbsent(job.job(), id -> startWriter(JobLogFiles.of(store, job)))
                .add(waiting);
        waiting.stored().whenComplete((done, failure) -> room.release(bytes));
        return waiting.stored()
                .copy()
                .orTimeout(REPLY_SECONDS, TimeUnit.SECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure instanceof TimeoutException
                                ? RondoException.retryable(ErrorCode.STORE_UNREACHABLE, "The store does not answer.")
                                : failure));
    }

    private static int checkedSize(LogPiece piece) {
        if (piece.attempt() == null
                || piece.end() == null
                || piece.bytes() == null
                || piece.bytes().length > LogProtocol.PIECE_BYTES) {
            throw RondoException.user("bad-request", "A piece of a log is incomplete or too long.");
        }
        return piece.bytes().length + IndexEntry.BYTES;
    }

    /** False while a new leader of the namespace knows of no space. */
    private boolean exceedShare() {
        FileStore.Space space = store.space();
        long size = space.used() + space.free();
        return size > 0 && store.directoryAdmin().summary(JobLogFiles.ROOT).space() > storeShare * size;
    }

    private BlockingQueue<Waiting> startWriter(JobLogFiles files) {
        BlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();
        writers.execute(() -> write(files, queue));
        return queue;
    }

    /** Ends when the job falls silent or the store fails. Workers send again what is refused then. */
    private void write(JobLogFiles files, BlockingQueue<Waiting> queue) {
        List<Waiting> group = new ArrayList<>();
        RondoException refusal = RondoException.retryable("logs-wait", "The files of the logs were being closed.");
        try {
            JobLogWriter writer = new JobLogWriter(files, jobBytes, this::exceedShare);
            try {
                for (Waiting first; (first = queue.poll(IDLE_SECONDS, TimeUnit.SECONDS)) != null; group.clear()) {
                    group.add(first);
                    queue.drainTo(group);
                    writer.append(group.stream().map(Waiting::batch).toList());
                    group.forEach(one -> one.stored().complete(new Acknowledged()));
                }
            } finally {
                writer.close();
            }
        } catch (IOException | RuntimeException e) {
            refusal = new RondoException(
                    ErrorKind.RESOURCE,
                    "logs-not-stored",
                    "The logs of " + files.job() + " cannot be stored: " + e.getMessage(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                queues.remove(files.job());
            }
            queue.drainTo(group);
            for (Waiting one : group) {
                one.stored().completeExceptionally(refusal);
            }
        }
    }

    /**
     * Reads a page on another thread.
     *
     * @param gone whether the caller has given up
     */
    public CompletableFuture<LogPage> read(JobStatus job, ReadLogs request, BooleanSupplier gone) {
        Predicate<AttemptId> wanted = AttemptId.selector(Objects.requireNonNullElse(request.attempt(), ""));
        boolean over = job.state() == JobState.SUCCEEDED
                || (job.state().isFinal() && Math.abs(Clock.SYSTEM.millis() - job.finished()) > LATE_MILLIS);
        return CompletableFuture.supplyAsync(
                () -> {
                    if (gone.getAsBoolean()) {
                        throw RondoException.retryable(ErrorCode.DEADLINE_EXCEEDED, "The caller has given up.");
                    }
                    try {
                        return JobLogFiles.of(store, job).page(wanted, Math.max(0, request.from()), over);
                    } catch (IOException e) {
                        throw new RondoException(
                                ErrorKind.RETRYABLE,
                                ErrorCode.STORE_UNREACHABLE,
                                "The logs of " + job.job() + " cannot be read: " + e.getMessage(),
                                e);
                    } catch (RondoException e) {
                        // The writer joins small chunks, and deletes those that were being read.
                        throw e.is(ErrorCode.CHUNK_LOST)
                                ? new RondoException(ErrorKind.RETRYABLE, ErrorCode.CHUNK_LOST, e.getMessage(), e)
                                : e;
                    }
                },
                readers);
    }

    /**
     * Removes the logs of jobs that are gone. Blocks.
     *
     * @param time in milliseconds since 1970; logs that were begun later stay
     * @param known whether a job runs or is in the history
     */
    public void removeThoseBefore(long time, Predicate<String> known) {
        if (store.status(JobLogFiles.ROOT).isEmpty()) {
            return;
        }
        for (PathStatus group : store.list(JobLogFiles.ROOT)) {
            List<PathStatus> jobs = store.list(group.path());
            if (jobs.isEmpty()) {
                store.delete(group.path(), false);
            }
            for (PathStatus job : jobs) {
                if (job.modified() < time && !known.test(JobLogFiles.jobOf(job.path()))) {
                    store.delete(job.path(), true);
                }
            }
        }
    }

    @Override
    public void close() {
        writers.shutdownNow();
        readers.shutdownNow();
    }
}
