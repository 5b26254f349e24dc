package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Ends a decided job's wait for its sinks, on an administrator's order. Their steps are the job's own code and are
 * repeated for ever, so a hostile job, or one whose database is gone, would keep its processes, its rights and its
 * reserved outputs.
 */
final class SinkRemoval {
    /** A job that has waited less may be committing as usual. */
    static final long MIN_WAIT_MILLIS = 60_000;

    private static final String UNPUBLISHED = "sink-given-up";

    /** The failure of a committed job whose publication a recovery has taken over, and has left no evidence of. */
    static final Failure UNCONFIRMED = new Failure(
            ErrorKind.RESOURCE.name(),
            ErrorCode.OUTCOME_UNKNOWN.text(),
            "Another run has taken this one for dead during its commit, and may have published its outputs."
                    + " Look at them before you run the job again, which could append its rows twice.",
            "",
            "",
            "",
            "");

    private SinkRemoval() {}

    /** Whether a committed job must end as failed, since one of its outputs may be missing. */
    static boolean leftUnpublished(Job job) {
        return job.failure() != null
                && (UNPUBLISHED.equals(job.failure().code()) || job.failure().equals(UNCONFIRMED));
    }

    private static boolean isUnpublished(Job job, int output) {
        return job.committed() && job.commitment().outputs().get(output) == OutputStep.PREPARED;
    }

    static boolean isPossible(Job job, long now) {
        boolean ending = job.state() == JobState.COMMITTING && job.committed()
                || job.state() == JobState.ABORTING && job.aborted();
        return ending
                && now - job.current().since() >= MIN_WAIT_MILLIS
                && OutputActionPlanner.sinksToClean(job).findAny().isPresent();
    }

    /** Cancels the sinks' steps, counts them as done, and notes what is left to a person. */
    static List<JobRecord> records(Job job, long now) {
        List<JobRecord> records = new ArrayList<>();
        for (Attempt attempt : job.running()) {
            if (attempt.id().kind() == StageKind.OUTPUT
                    && job.isSink(Job.outputOf(attempt.id().task()))) {
                records.add(
                        new JobRecord.AttemptEnded(attempt.id(), AttemptEnd.CANCELLED, "its sink was given up", now));
            }
        }
        StringJoiner note = new StringJoiner("; ", "An administrator has given up the job's sinks: ", ".");
        OutputActionPlanner.sinksToClean(job).forEach(output -> {
            note.add(job.submission().outputs().get(output).uri()
                    + (isUnpublished(job, output) ? " may not be published" : " is not cleaned"));
            records.add(new JobRecord.OutputStepDone(job.id(), output, OutputStep.CLEANED, now));
        });
        records.add(new JobRecord.Noted(job.id(), TextLimits.shortened(note.toString())));
        if (OutputActionPlanner.sinksToClean(job).anyMatch(output -> isUnpublished(job, output))) {
            // The job keeps the failure, finds that it is committed, and goes on with its other outputs.
            Failure failure = new Failure(
                    ErrorKind.USER.name(),
                    UNPUBLISHED,
                    note + " The job's other outputs are published.",
                    "",
                    "",
                    "",
                    "");
            records.add(new JobRecord.StateChanged(job.id(), JobState.ABORTING, TextLimits.shortened(failure), now));
        }
        return records;
    }
}
