package io.rondo.mapreduce.client;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.log.Warnings;
import io.rondo.client.engine.Engine;
import io.rondo.engine.recorded.CountedWarnings;
import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.BlockedNotes;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobPriority;
import org.apache.hadoop.mapreduce.JobStatus.State;
import org.slf4j.LoggerFactory;

/**
 * A job that this process has submitted. A thread waits for its changes, so Hadoop's clients, which poll, can do that
 * often and at no cost to the master. Thread-safe.
 */
public final class FollowedJob {
    private static final long WATCH_MILLIS = 1_000;
    private static final long ABORT_SECONDS = 60;

    private final Engine engine;
    private final JobID id;
    private final String name;
    private final Path file;
    private final Runnable cleaning;
    private final CountDownLatch unwatched = new CountDownLatch(1);
    /** Those of attempts, by their first lines. */
    private final Map<String, String> failures = new LinkedHashMap<>();

    private final Set<String> printed = new HashSet<>();
    private volatile JobStatus latest;
    private volatile String rondoId = "";
    private volatile Optional<String> page = Optional.empty();
    /** Why the job is not followed any more; null while it is. */
    private volatile IOException lost;

    /** @param cleaning runs when the job has ended, before anybody is told */
    FollowedJob(Engine engine, JobID id, String name, Path file, Runnable cleaning) {
        this.engine = engine;
        this.id = id;
        this.name = name;
        this.file = file;
        this.cleaning = cleaning;
    }

    /**
     * Throws only if the job surely does not run, since Hadoop then deletes its files. Another thread calls the master,
     * since after an interrupt nobody would know the answer.
     */
    void start(Engine.PreparedJob job) {
        try {
            rondoId = CompletableFuture.supplyAsync(job.start(), new DaemonThreads("hadoop-submission").atMost(1))
                    .join();
            new DaemonThreads("hadoop-job").newThread(this::watch).start();
            if (!engine.embedded()) {
                page = engine.master().flatMap(master -> master.page(rondoId));
            }
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof RondoException cause)
                    || cause.kind() == ErrorKind.USER
                    || engine.embedded()) {
                throw e.getCause() instanceof RuntimeException failure ? failure : e;
            }
            lost = new Refusals.Refused(new RondoException(
                    cause.kind(),
                    cause.code(),
                    cause.getMessage() + " The master may have accepted " + id
                            + " nevertheless. Look for it with bin/jobs list before you submit it again.",
                    cause));
            unwatched.countDown();
            LoggerFactory.getLogger(FollowedJob.class).error(lost.getMessage());
        }
    }

    private void watch() {
        try {
            JobStatus status = engine.watch(rondoId, -1, 0);
            String told = "";
            while (!status.state().isFinal()) {
                if (BlockedNotes.isOne(status.note()) && !status.note().equals(told)) {
                    told = status.note();
                    LoggerFactory.getLogger(FollowedJob.class).error("{}", told); // which --quiet prints too
                }
                latest = status;
                status = engine.watch(rondoId, status.version(), WATCH_MILLIS);
            }
            cleaning.run();
            CountedWarnings.of(status.counters()).forEach(Warnings::give);
            if (status.state() == JobState.FAILED && Sessions.launcher() != null) {
                Sessions.launcher().failures().accept(FailureText.of(status));
            }
            synchronized (this) {
                printFailures(status);
                latest = status;
            }
        } catch (RuntimeException e) { // the engine has tried for minutes
            lost = new IOException(
                    "The state of " + id + " is not known: " + e.getMessage() + " It may still run: bin/jobs wait "
                            + rondoId + " waits for it.",
                    e);
        } finally {
            unwatched.countDown();
        }
    }

    /**
     * Takes the failure of an attempt, which Hadoop's client would print at once. It is printed when the job has ended,
     * unless the job's own report or another attempt has the same.
     */
    synchronized void noteFailure(String text) {
        failures.putIfAbsent(firstLine(text), text);
        if (hasEnded()) {
            printFailures(latest);
        }
    }

    private synchronized void printFailures(JobStatus end) {
        String reported = end.failure() == null ? "" : end.failure().message();
        failures.forEach((gist, text) -> {
            if (printed.add(gist) && !reported.contains(gist)) {
                Sessions.launcher().failures().accept(text);
            }
        });
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }

    public JobID id() {
        return id;
    }

    public String rondoId() {
        return rondoId;
    }

    boolean hasEnded() {
        JobStatus status = latest;
        return status != null && status.state().isFinal();
    }

    /** False if the master's answer to the submission was lost. The job may run nevertheless. */
    public boolean isConfirmed() {
        return !rondoId.isEmpty();
    }

    /** The latest status that the engine has given. */
    public JobStatus status() throws IOException {
        if (lost != null) {
            throw lost;
        }
        JobStatus status = latest;
        if (status != null) {
            return status;
        }
        status = MasterCalls.ask(() -> engine.watch(rondoId, -1, 0));
        return status.state().isFinal() ? awaitEnd() : status;
    }

    ReportedStatus reported() throws IOException {
        return new ReportedStatus(id, name, file.toString(), page, status());
    }

    /** Does not throw, since Hadoop would then delete the files of this job, which runs. Its next question will. */
    org.apache.hadoop.mapreduce.JobStatus firstReported() {
        try {
            return reported();
        } catch (IOException e) {
            return new org.apache.hadoop.mapreduce.JobStatus(
                    id, 0, 0, 0, 0, State.PREP, JobPriority.DEFAULT, "", name, file.toString(), rondoId);
        }
    }

    public JobStatus awaitEnd() throws IOException {
        try {
            unwatched.await();
        } catch (InterruptedException e) {
            throw interrupted();
        }
        return status();
    }

    /** Waits some time for the job's end, since Hadoop's programs go on to remove its files. */
    public JobStatus kill(String reason) throws IOException {
        if (isConfirmed() && !hasEnded()) {
            MasterCalls.ask(() -> {
                engine.kill(rondoId, reason);
                return null;
            });
            try {
                unwatched.await(ABORT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
        return status();
    }

    private IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("The wait for " + id + " was interrupted.");
    }
}
