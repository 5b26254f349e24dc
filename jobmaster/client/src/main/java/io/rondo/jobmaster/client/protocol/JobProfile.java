package io.rondo.jobmaster.client.protocol;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.List;
import java.util.Optional;

/**
 * Where a job's time went. Its size does not grow with the number of tasks.
 *
 * @param millis from the submission to the job's end, or until now
 * @param stages in the order of the submission
 * @param firstFailure the attempt that failed first, even if its task succeeded later
 */
public record JobProfile(
        JobStatus status,
        JobSubmission submission,
        long millis,
        List<StageProfile> stages,
        Timeline timeline,
        Optional<AttemptRun> firstFailure) {
    /** The submission's stage with this number; empty for commit work. */
    public Optional<StageSpec> spec(int stage) {
        return submission.stages().stream()
                .filter(spec -> spec.number() == stage)
                .findFirst();
    }

    /** The {@linkplain StageSpec#label label} of the stage with this number; commit work has only a name. */
    public String label(int stage) {
        return spec(stage).map(StageSpec::label).orElseGet(() -> StageKind.nameOf(stage));
    }
}
