package io.rondo.commit.run;

import io.rondo.commit.output.ForeignOutput;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What others must know to finish or undo a run. It is written before anything is reserved.
 *
 * @param place the URI at which the run has made its place
 * @param job the job's id in its engine
 * @param work as {@link WorkDigest} gives it
 * @param sinks each group of sinks that share a committer, by its first output
 * @param program makes the committers; null without sinks
 * @param argumentsWithheld whether the program's arguments are left out, since they may hold a secret
 * @param appended the tables to which it only appends
 * @param fixed the settings with which the program is defined again without a look at its sources
 * @param runId empty unless the submitter has given one
 * @param rejects the URIs of the directories of bad rows, if the record does not lie beside them
 */
public record RunRecord(
        String place,
        String job,
        String submission,
        String name,
        String work,
        List<OutputTarget> outputs,
        Map<Integer, SinkGroup> sinks,
        ProgramCode program,
        boolean argumentsWithheld,
        List<String> appended,
        Map<String, String> fixed,
        String runId,
        List<String> rejects) {
    public RunRecord {
        runId = Objects.requireNonNullElse(runId, "");
    }

    public RunRecord(
            String place,
            String job,
            String submission,
            String name,
            String work,
            List<OutputTarget> outputs,
            Map<Integer, SinkGroup> sinks,
            ProgramCode program,
            boolean argumentsWithheld) {
        this(
                place,
                job,
                submission,
                name,
                work,
                outputs,
                sinks,
                program,
                argumentsWithheld,
                List.of(),
                Map.of(),
                "",
                List.of());
    }

    /** @param identity a digest of {@link io.rondo.engine.planned.io.Participant#identity} */
    public record SinkGroup(String name, String identity) {}

    ForeignOutput.Owner owner() {
        return new ForeignOutput.Owner(submission, job, place);
    }

    /** As {@link io.rondo.api.io.Attempt#job}. */
    String uniqueName() {
        return job + "-" + submission;
    }

    /**
     * Whether the run writes one directory and nothing else. That lies beside the record, so if its prepared files are
     * gone it was published, and the commonest job can do without a durable note of that, unless it is in a bucket.
     */
    boolean writesOneDirectory() {
        return outputs.size() == 1 && isDirectory(outputs.get(0));
    }

    /** The store of an embedded engine ends with its process, so outputs there need no recovery. */
    static boolean isDirectory(OutputTarget output) {
        return !output.isSink() && !output.inStore();
    }
}
