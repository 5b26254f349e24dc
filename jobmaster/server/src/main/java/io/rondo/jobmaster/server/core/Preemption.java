package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnded;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import java.util.ArrayList;
import java.util.List;

/**
 * Cancels the attempts that hold a slot in vain: those that make an output again which nobody needs any more, and those
 * that wait for a lost output and cannot share their slot with the task that makes it (see {@link WorkerLoad}). They
 * have not failed. An attempt that has fetched all its inputs goes on.
 *
 * <p>A lost output is made again only if a task needs it. Its task keeps its counters and manifest until another
 * attempt replaces them, so a commit never waits for data that all readers have fetched. Slots are not shared along
 * longer chains of lost outputs, which would overcommit their memory.
 */
final class Preemption {

    /** Allows for rounding errors in a task's progress: as doubles, 0.4 * 3 / 3 is more than 0.4. */
    private static final double ROUNDING = 1e-9;

    private Preemption() {}

    static List<JobRecord> of(Job job, LiveProgress live, long now) {
        List<JobRecord> records = new ArrayList<>();
        for (Stage stage : job.stages().running()) {
            Readiness readiness = job.schedule().of(stage);
            if (readiness == Readiness.READY || readiness == Readiness.EARLY && !job.failsOnAny()) {
                continue;
            }
            for (Attempt attempt : Job.running(job.tasks(stage))) {
                if (readiness == Readiness.SETTLED) {
                    records.add(cancelled(attempt, "its output is not needed any more", now));
                } else if (fetches(attempt.id(), live)
                        && (readiness == Readiness.BLOCKED || job.failsOn(attempt.worker()))) {
                    records.add(cancelled(attempt, "it gave up its slot until its input is there", now));
                }
            }
        }
        return records;
    }

    /** Whether an attempt waits for inputs that are not complete. Another job may have its slot. */
    static boolean waitsForInput(Job job, AttemptId id, LiveProgress live) {
        return id.kind() == StageKind.REDUCE
                && job.schedule().of(job.graph().find(id.stage())) == Readiness.EARLY
                && fetches(id, live);
    }

    static JobRecord yielded(Attempt attempt, long now) {
        return cancelled(attempt, "its slot was taken back for a task that waited", now);
    }

    static boolean fetches(AttemptId id, LiveProgress live) {
        return live.fraction(id) <= (id.kind() == StageKind.MAP ? 0 : Report.Progress.FETCHING + ROUNDING);
    }

    static JobRecord cancelled(Attempt attempt, String why, long now) {
        return new AttemptEnded(attempt.id(), AttemptEnd.CANCELLED, why, now);
    }
}
