package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Caller;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.server.core.JobAttempts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Answers the questions that need all attempts of a job. It has threads of its own, so that neither the core nor
 * submissions wait for it, however many people look at large jobs.
 */
final class JobProfiles implements AutoCloseable {
    private static final int THREADS = 2;
    private static final int MAX_KEPT = 8;

    /** A profile that is made faster is not kept. */
    private static final long CHEAP_NANOS = 50_000_000;

    /** The profile of a running job is reused for this many times as long as it took to make. */
    private static final int REUSE_FACTOR = 10;

    private final JobHistory history;
    private final Function<String, JobAttempts> inMemory;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, new DaemonThreads("jobmaster-profiles"));

    /** By job, the least recently used first. */
    private final Map<String, Kept> kept = new LinkedHashMap<>(2 * MAX_KEPT, 0.75f, true);

    private record Kept(JobProfile profile, long staleNanos) {}

    /** @param inMemory asks the core; throws {@code no-such-job} for a job that has left it */
    JobProfiles(JobHistory history, Function<String, JobAttempts> inMemory) {
        this.history = history;
        this.inMemory = inMemory;
    }

    CompletableFuture<JobProfile> profile(String job, Caller caller) {
        return answer(job, caller, attempts -> reusable(attempts.status()).orElseGet(() -> make(attempts)));
    }

    CompletableFuture<AttemptQuery.Page> search(AttemptQuery query, Caller caller) {
        return answer(query.job(), caller, attempts -> attempts.search(query));
    }

    private <T> CompletableFuture<T> answer(String job, Caller caller, Function<JobAttempts, T> question) {
        return CompletableFuture.supplyAsync(
                () -> {
                    if (caller.gone().getAsBoolean()) {
                        throw RondoException.retryable(ErrorCode.DEADLINE_EXCEEDED, "The caller has given up.");
                    }
                    try {
                        return question.apply(inMemory.apply(job));
                    } catch (RondoException e) {
                        if (!e.is(ErrorCode.NO_SUCH_JOB)) {
                            throw e;
                        }
                        return history.attempts(job, question).orElseThrow(() -> e);
                    }
                },
                threads);
    }

    private JobProfile make(JobAttempts attempts) {
        long start = System.nanoTime();
        JobProfile profile = attempts.profile();
        long took = System.nanoTime() - start;
        if (took > CHEAP_NANOS) {
            keep(new Kept(profile, start + REUSE_FACTOR * took));
        }
        return profile;
    }

    private synchronized Optional<JobProfile> reusable(JobStatus now) {
        return Optional.ofNullable(kept.get(now.job()))
                .filter(old -> old.profile().status().state() == now.state())
                .filter(old -> now.state().isFinal() || System.nanoTime() - old.staleNanos() < 0)
                .map(Kept::profile);
    }

    private synchronized void keep(Kept made) {
        kept.put(made.profile().status().job(), made);
        if (kept.size() > MAX_KEPT) {
            kept.remove(kept.keySet().iterator().next());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
