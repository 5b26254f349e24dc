package io.rondo.worker;

import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.worker.host.LoadOnceCache;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The jobs whose submissions, code or processes this worker keeps. One that has no attempts or outputs here is dropped
 * after a while, even if it is not over, since its further tasks may all run elsewhere.
 */
final class KnownJobs {
    private static final long IDLE = TimeUnit.SECONDS.toNanos(5);

    private final LoadOnceCache<JobSubmission> submissions = new LoadOnceCache<>();
    private final Map<String, Long> lastUsed = new ConcurrentHashMap<>();

    /** Returns the job's submission; calls the source only the first time. */
    JobSubmission get(String job, Function<String, JobSubmission> source) {
        lastUsed.put(job, System.nanoTime());
        return submissions.get(job, () -> source.apply(job));
    }

    Set<String> all() {
        return Set.copyOf(lastUsed.keySet());
    }

    void remove(String job) {
        lastUsed.remove(job);
        submissions.remove(job, submission -> {});
    }

    /** Jobs that were not used for a while. A job for which {@code inUse} is true counts as used now. */
    List<String> idle(Predicate<String> inUse) {
        long now = System.nanoTime();
        lastUsed.replaceAll((job, used) -> inUse.test(job) ? (Long) now : used);
        return lastUsed.entrySet().stream()
                .filter(entry -> now - entry.getValue() > IDLE)
                .map(Map.Entry::getKey)
                .toList();
    }
}
