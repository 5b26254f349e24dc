package io.rondo.minicluster;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * The jobs of an embedded engine that have not been seen to end, and how the others ended. The history is short, and an
 * application may wait for a job long after it has left it. So an outcome stays as long as the application holds the
 * job's id, which a {@code Job} does. Thread-safe.
 */
final class Outcomes {
    /** Each id leads to the instance of it that the application has. */
    private final Map<String, String> unfinished = new HashMap<>();

    private final Map<String, JobStatus> ended = new WeakHashMap<>();

    /** Returns the id for the application: an instance to which neither the master nor a status refers. */
    synchronized String begin(String job) {
        String held = String.valueOf(job.toCharArray());
        unfinished.put(job, held);
        return held;
    }

    synchronized void end(String job, JobStatus status) {
        String held = unfinished.remove(job);
        if (held != null) {
            ended.put(held, status);
        }
    }

    /** For a job that the master no longer knows. */
    synchronized void forget(String job) {
        unfinished.remove(job);
    }

    synchronized Optional<JobStatus> of(String job) {
        return Optional.ofNullable(ended.get(job));
    }

    synchronized List<String> unfinished() {
        return List.copyOf(unfinished.keySet());
    }
}
