package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.server.core.JobIds;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds jobs in the master's memory and in the history, which is read on other threads. */
final class JobLookup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobLookup.class);
    static final int MAX_JOBS = 500;

    /** A page must fit into a message, though names, failures and counters can make a job as large as 100 kB. */
    static final int PAGE_BYTES = 2 << 20;

    private static final int THREADS = 4;
    /** Less than a client's timeout. */
    private static final long TIMEOUT_MILLIS = 6_000;

    /** After this time a search returns what it has found, and where to go on. */
    private static final long SEARCH_NANOS = 2_000_000_000;

    private final JobHistory history;
    private final HistorySearch search;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, new DaemonThreads("jobmaster-history"));
    private volatile LastNumber last = new LastNumber(-1, 0);

    /** The history's highest number, and the term in which it was read. */
    private record LastNumber(long epoch, long number) {}

    JobLookup(JobHistory history, HistorySearch search) {
        this.search = search;
        this.history = history;
    }

    CompletableFuture<JobStatus> status(String job, CompletableFuture<JobStatus> remembered) {
        return orRead(remembered, job, history::status);
    }

    CompletableFuture<JobDetails> details(String job, CompletableFuture<JobDetails> remembered) {
        return orRead(remembered, job, history::details);
    }

    private <T> CompletableFuture<T> orRead(
            CompletableFuture<T> remembered, String job, Function<String, Optional<T>> history) {
        return remembered.exceptionallyCompose(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return cause instanceof RondoException refused && refused.is(ErrorCode.NO_SUCH_JOB)
                    ? read(() -> history.apply(job).orElseThrow(() -> refused))
                    : CompletableFuture.failedFuture(cause);
        });
    }

    /** Reads on another thread, with a timeout. A read whose time is over before it begins is skipped. */
    private <T> CompletableFuture<T> read(Supplier<T> reading) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        threads.execute(() -> {
            if (!answer.isDone()) {
                try {
                    answer.complete(reading.get());
                } catch (RuntimeException e) {
                    answer.completeExceptionally(e);
                }
            }
        });
        return answer.orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure instanceof TimeoutException
                                ? RondoException.retryable(
                                        ErrorCode.STORE_UNREACHABLE,
                                        "The history of jobs cannot be read: the store does not answer.")
                                : failure));
    }

    /**
     * The highest number in the history, read once in a term. An import of the namespace begins a new journal of the
     * master, and jobs numbered from 1 again would be listed after all others. Returns 0 if the history cannot be read,
     * since that is no reason to refuse a job.
     */
    CompletableFuture<Long> lastNumber(long epoch) {
        LastNumber known = last;
        if (known.epoch() == epoch) {
            return CompletableFuture.completedFuture(known.number());
        }
        return read(history::lastNumber).handle((number, failure) -> {
            if (failure != null) {
                LOG.warn("The history's last number cannot be read: {}", failure.toString());
                return 0L;
            }
            last = new LastNumber(epoch, number);
            return number;
        });
    }

    /**
     * The newest jobs in memory and in the history. If the history cannot be read, the list is marked as incomplete.
     *
     * @param before lists only jobs with a lower number
     * @param remembered with one job more than {@code most} if there is one, to tell whether the list goes on
     */
    CompletableFuture<JobList> list(int most, long before, JobFilter filter, CompletableFuture<JobList> remembered) {
        if (!filter.allowsFinished()) {
            return remembered.thenApply(known -> page(most, known, HistorySearch.Found.NOTHING, false));
        }
        long start = System.nanoTime();
        BooleanSupplier late = () -> System.nanoTime() - start > SEARCH_NANOS;
        return remembered.thenCompose(known -> read(() -> search.newest(most + 1, before, filter, late))
                .handle((written, failure) -> {
                    if (failure != null) {
                        LOG.warn("The history cannot be read: {}", failure.toString());
                    }
                    return page(most, known, failure == null ? written : HistorySearch.Found.NOTHING, failure != null);
                }));
    }

    /** Jobs in memory that are older than the searched part of the history belong to a later page. */
    static JobList page(int most, JobList known, HistorySearch.Found written, boolean incomplete) {
        List<JobStatus> jobs = newest(most + 1, known.jobs(), written.jobs()).stream()
                .filter(job -> number(job) >= written.searchedTo())
                .toList();
        int shown = Math.min(most, fitting(jobs));
        if (jobs.size() > shown) {
            return new JobList(
                    jobs.subList(0, shown),
                    known.setAside(),
                    incomplete,
                    jobs.get(shown - 1).job());
        }
        // Only the number of an id counts for the next page.
        return new JobList(
                jobs, known.setAside(), incomplete, written.searchedTo() > 1 ? "j0-" + written.searchedTo() : "");
    }

    /** A page ends with the job that brings it to its size. */
    private static int fitting(List<JobStatus> jobs) {
        int count = 0;
        for (int bytes = 0; count < jobs.size() && bytes < PAGE_BYTES; count++) {
            bytes += Wire.of(JobStatus.class).encode(jobs.get(count)).length;
        }
        return count;
    }

    /** Merges both lists, since a job may be in both for a moment. */
    private static List<JobStatus> newest(int most, List<JobStatus> known, List<JobStatus> written) {
        Map<String, JobStatus> all = new HashMap<>();
        written.forEach(job -> all.put(job.job(), job));
        known.forEach(job -> all.put(job.job(), job));
        return all.values().stream()
                .sorted(Comparator.comparingLong(JobLookup::number)
                        .thenComparingLong(JobStatus::submitted)
                        .reversed())
                .limit(most)
                .toList();
    }

    private static long number(JobStatus job) {
        return JobIds.number(job.job()).orElse(0L);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
