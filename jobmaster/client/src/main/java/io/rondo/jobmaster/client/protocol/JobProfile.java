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
 * @param unfetched empty if all map outputs could be fetched
 * @param lost empty if the job has lost nothing with a worker
 */
public record JobProfile(
        JobStatus status,
        JobSubmission submission,
        long millis,
        List<StageProfile> stages,
        Timeline timeline,
        Optional<AttemptRun> firstFailure,
        Optional<Unfetched> unfetched,
        Optional<LostWorkers> lost) {
    /**
     * The map outputs that were given up, since their worker could not be reached.
     *
     * @param example the message of one of them: see {@link FailedFetch}
     * @param millis the longest time from the end of such a map to the end of its repetition
     */
    public record Unfetched(int outputs, String example, long millis) {
        public Unfetched plus(Unfetched other) {
            return new Unfetched(outputs + other.outputs, example, Math.max(millis, other.millis));
        }
    }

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
