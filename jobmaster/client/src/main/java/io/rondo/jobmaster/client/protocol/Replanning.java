package io.rondo.jobmaster.client.protocol;

import io.rondo.base.wire.Wire;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the masters of 0.5.0 to 0.7.0 have journaled the job of a client up to 0.4.0: with a planning stage first, whose
 * {@link Choice} has the stages that replace the submitted ones. It serves only to replay their journals.
 *
 * @param stages as the planner has cut them
 */
public record Replanning(List<StageSpec> stages) {
    /** The number of that planning stage. No client gives it to a stage, since a job has a map stage too. */
    public static final int STAGE = StageKind.PLAN.stage(StageSpec.MAX_STAGES - 1);

    private static final StageSpec FIRST = new StageSpec(STAGE, "plan", 1, List.of(), List.of(), false);

    /** Returns the submission as it was after a restart, with the fingerprint that the restart has given it. */
    public static JobSubmission adopt(JobSubmission job, String stamped) {
        List<StageSpec> stages = job.stages();
        if (!job.settings().containsKey(JobSubmission.HADOOP_JOB)) { // whose two stages never change
            stages = afterFirst(stages.stream()
                    .filter(stage -> stage.kind() == StageKind.MAP)
                    .map(map -> new StageSpec(
                            map.number(), map.steps(), map.tasks(), List.of(), List.of(STAGE), map.writes()))
                    .toList());
        }
        return job.planned(stamped, stages);
    }

    /** Whether a job has that planning stage. */
    public static boolean isUsedBy(JobSubmission job) {
        return job.stages().get(0).number() == STAGE;
    }

    /** The submission with the stages of its first task's choice. Throws a WireException if the choice has none. */
    public static JobSubmission apply(JobSubmission job, Choice choice) {
        return job.planned(
                        job.fingerprint(),
                        afterFirst(Wire.of(Replanning.class)
                                .decode(choice.content())
                                .stages()))
                .fitted();
    }

    private static List<StageSpec> afterFirst(List<StageSpec> others) {
        return Stream.concat(Stream.of(FIRST), others.stream()).toList();
    }
}
