package io.rondo.jobmaster.client.protocol;

import io.rondo.base.wire.Wire;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the job of a client up to 0.4.0 gets the stages of this version, which may differ from those that it was
 * submitted with. The master loads no user's class, so it puts a planning stage first. That stage's task runs the planner,
 * and its {@link Choice} has the stages that replace the submitted ones.
 *
 * @param stages as the planner has cut them
 */
public record Replanning(List<StageSpec> stages) {
    /** The number of that planning stage. No client gives it to a stage, since a job has a map stage too. */
    public static final int STAGE = StageKind.PLAN.stage(StageSpec.MAX_STAGES - 1);

    private static final StageSpec FIRST = new StageSpec(STAGE, "plan", 1, List.of(), List.of(), false);

    /**
     * Returns an earlier client's submission as a master journals it.
     *
     * @param stamped the fingerprint with the master's level, which keeps the job from earlier workers
     * @param finalised whether all masters know that a choice can replace stages. Otherwise the stages stay
     */
    public static JobSubmission adopt(JobSubmission job, String stamped, boolean finalised) {
        List<StageSpec> stages = job.stages();
        if (finalised && !job.settings().containsKey(JobSubmission.HADOOP_JOB)) { // whose two stages never change
            stages = afterFirst(stages.stream()
                    .filter(stage -> stage.kind() == StageKind.MAP)
                    .map(map -> new StageSpec(
                            map.number(), map.steps(), map.tasks(), List.of(), List.of(STAGE), map.writes()))
                    .toList());
        }
        return job.planned(stamped, stages);
    }

    /** Whether a job gets, or has got, its stages from a worker. */
    public static boolean isUsedBy(JobSubmission job) {
        return job.stages().get(0).number() == STAGE;
    }

    /** The stages, with their descriptions if a choice has room for those. */
    public Choice asChoice() {
        Wire<Replanning> wire = Wire.of(Replanning.class);
        byte[] content = wire.encode(this);
        if (content.length > Choice.MAX_BYTES) {
            content = wire.encode(new Replanning(
                    stages.stream().map(stage -> stage.withSteps(0)).toList()));
        }
        return new Choice(content, List.of());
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
