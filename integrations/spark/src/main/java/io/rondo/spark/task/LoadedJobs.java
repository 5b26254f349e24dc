package io.rondo.spark.task;

import io.rondo.worker.attempt.Attempts;
import io.rondo.worker.attempt.JobCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The code of the jobs in an executor, whose tasks share classes and broadcast tables. Spark does not tell an executor
 * that a job is over, and the driver does so only for a job with shared objects. So the code that was idle for longest is closed. Thread-safe.
 */
final class LoadedJobs {
    private static final int MAX_IDLE = 4;

    /** In the order of their last use. */
    private final Map<String, JobCode> loaded = new LinkedHashMap<>();

    private final Map<String, Integer> runningTasks = new HashMap<>();

    /** Jobs that are over while Spark is still stopping their tasks. */
    private final Set<String> ending = new HashSet<>();

    /** The code stays open until {@link #release} is called. */
    synchronized JobCode acquire(String job, Attempts.CodeSource source) throws IOException {
        JobCode code = loaded.containsKey(job) ? loaded.remove(job) : source.get();
        loaded.put(job, code);
        runningTasks.merge(job, 1, Integer::sum);
        return code;
    }

    synchronized void release(String job) throws IOException {
        runningTasks.compute(job, (same, tasks) -> tasks == 1 ? null : tasks - 1);
        if (ending.remove(job)) {
            end(job);
        }
        List<String> idle = loaded.keySet().stream()
                .filter(other -> !runningTasks.containsKey(other))
                .toList();
        if (idle.size() > MAX_IDLE) {
            loaded.remove(idle.get(0)).close();
        }
    }

    synchronized void end(String job) throws IOException {
        if (runningTasks.containsKey(job)) {
            ending.add(job);
        } else if (loaded.containsKey(job)) {
            loaded.remove(job).close();
        }
    }
}
