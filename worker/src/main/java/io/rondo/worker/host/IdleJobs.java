package io.rondo.worker.host;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the jobs whose processes a worker ends because they have nothing to do. Jobs take turns in the slots and
 * leave map outputs behind, so a worker would otherwise keep a process for each running job of the cluster. For one
 * thread at a time.
 */
final class IdleJobs {
    private final int most;
    private final Map<String, Integer> attempts = new HashMap<>();

    /** The job that has been idle for longest comes first. */
    private final Set<String> idle = new LinkedHashSet<>();

    /** @param most how many idle jobs may keep their processes when an attempt begins */
    IdleJobs(int most) {
        this.most = most;
    }

    /** Counts an attempt that begins, and returns the jobs whose processes are to end. */
    List<String> begin(String job) {
        attempts.merge(job, 1, Integer::sum);
        idle.remove(job);
        if (idle.size() <= most) {
            return List.of();
        }
        List<String> surplus = List.copyOf(idle).subList(0, idle.size() - most);
        surplus.forEach(idle::remove);
        return surplus;
    }

    /** Called once after each {@link #begin}. */
    void end(String job) {
        attempts.merge(job, -1, Integer::sum);
        if (attempts.remove(job, 0)) {
            idle.add(job);
        }
    }

    boolean runs(String job) {
        return attempts.containsKey(job);
    }

    void forget(String job) {
        idle.remove(job);
    }
}
