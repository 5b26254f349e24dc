package io.rondo.engine.planned.stage;

import io.rondo.base.log.Warnings;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A step that takes the user's own objects one at a time, since a function could tell a batch from a stream.
 *
 * @param alone whether all its records go through one task, in their order
 * @param cause for people, as a clause
 */
public record ObjectStep(int step, boolean alone, String cause) {
    public void warnOfLostPlaces() {
        Warnings.give(
                cause
                        + ", so its input is shuffled into one task. Mappers and rejects in that task will not know where a record stood in its file: put them before that step.");
    }

    /** Gives a notice for each sequential step that is estimated to take more than a split. */
    public static void noteLargeInputs(JobPlan plan, JobSizes sizes, long splitBytes) {
        Set<String> causes = new HashSet<>();
        for (ObjectStep found : sizes.objectSteps()) {
            long bytes = 0;
            for (int input : plan.steps().get(found.step).inputs()) {
                bytes += sizes.steps().get(input).bytes();
            }
            if (found.alone && bytes > splitBytes && causes.add(found.cause)) {
                Warnings.notice(
                        found.cause
                                + ", so one task takes all its input. If each task may have its own state, declare the step .perTask().");
            }
        }
    }

    public static boolean isAlone(int step, List<ObjectStep> all) {
        return all.stream().anyMatch(found -> found.step == step && found.alone);
    }
}
