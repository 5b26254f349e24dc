package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnded;
import io.rondo.jobmaster.server.core.JobRecord.AttemptPrepared;
import io.rondo.jobmaster.server.core.JobRecord.MapFinished;
import io.rondo.jobmaster.server.core.JobRecord.MapLost;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides which workers are at fault for the failure that a record tells of. */
final class FailureAttribution {
    /** Limits the size for jobs that run for long and see many workers. */
    private static final int MAX_WORKERS = 1_000;

    private FailureAttribution() {}

    /** The workers at fault, once for each failure, and when that was found. */
    record Blame(List<String> workers, long time) {
        private static final Blame NONE = new Blame(List.of(), 0);
    }

    /** @param job before the record */
    static Blame of(Job job, JobRecord record) {
        if (record instanceof AttemptEnded ended) {
            boolean failed = ended.end() == AttemptEnd.FAILED && ended.attempt().kind() != StageKind.OUTPUT;
            return failed && ended.kind() != ErrorKind.USER
                    ? new Blame(List.of(job.attempt(ended.attempt()).worker()), ended.time())
                    : Blame.NONE;
        }
        if (record instanceof MapLost lost) {
            return lost.unfetched()
                    ? new Blame(
                            List.of(job.tasks(lost.stage())
                                    .at(lost.task())
                                    .result()
                                    .worker()),
                            lost.time())
                    : Blame.NONE;
        }
        if (record instanceof MapFinished finished) {
            return new Blame(ofUserFailures(job, finished.attempt()), finished.time());
        }
        if (record instanceof JobRecord.Planned planned) {
            return new Blame(ofUserFailures(job, planned.attempt()), planned.time());
        }
        return record instanceof AttemptPrepared prepared
                ? new Blame(ofUserFailures(job, prepared.attempt()), prepared.time())
                : Blame.NONE;
    }

    /**
     * A task that failed in user code on one worker and succeeded on another shows that the first worker was at fault.
     */
    private static List<String> ofUserFailures(Job job, AttemptId succeeded) {
        Task task = job.task(succeeded);
        if (task.failures() == 0) {
            return List.of();
        }
        String worker = task.attempt(succeeded).worker();
        return task.attempts().stream()
                .filter(attempt -> attempt.failed() && attempt.kind() == ErrorKind.USER)
                .map(Attempt::worker)
                .filter(other -> !other.equals(worker))
                .toList();
    }

    /** Adds a failure of a worker. If there are too many workers, one with the fewest failures is dropped. */
    static Map<String, Integer> plus(Map<String, Integer> failures, String worker) {
        TreeMap<String, Integer> more = new TreeMap<>(failures);
        more.merge(worker, 1, Integer::sum);
        if (more.size() > MAX_WORKERS) {
            more.entrySet().stream()
                    .filter(entry -> !entry.getKey().equals(worker))
                    .min(Comparator.comparingInt(Map.Entry<String, Integer>::getValue))
                    .ifPresent(fewest -> more.remove(fewest.getKey()));
        }
        return Map.copyOf(more);
    }
}
