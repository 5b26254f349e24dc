package io.rondo.jobmaster.client.protocol;

import io.rondo.plan.stage.JobLimits;
import java.util.List;

/**
 * A stage as the master knows it. Its tasks leave a map output at their worker if another stage reads or awaits it,
 * unless it is a planning stage.
 *
 * @param number see {@link StageKind}
 * @param steps the names of its steps, for display: {@code read, map, fold}
 * @param reads the stages of whose map outputs each task fetches a partition; it may start before they are complete
 * @param awaits the stages that must be complete before a task starts: planning stages, and those whose map outputs
 *     each task may fetch as a whole
 * @param writes whether its tasks may write to the job's outputs, and so end with a manifest
 */
public record StageSpec(
        int number, String steps, int tasks, List<Integer> reads, List<Integer> awaits, boolean writes) {
    public static final int MAX_STAGES = JobLimits.MAX_STAGES;

    public StageKind kind() {
        return StageKind.of(number);
    }

    /** The stages of a job with one shuffle, or with none if there are no reduces. */
    public static List<StageSpec> mapReduce(int maps, int reduces) {
        StageSpec map = new StageSpec(StageKind.MAP.stage(), "", maps, List.of(), List.of(), reduces == 0);
        return reduces == 0
                ? List.of(map)
                : List.of(
                        map,
                        new StageSpec(StageKind.REDUCE.stage(), "", reduces, List.of(map.number()), List.of(), true));
    }
}
