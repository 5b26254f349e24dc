package io.rondo.engine.planned.stage;

import io.rondo.engine.planned.physical.Buffers;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What clients up to 0.4.0 store in place of a physical plan. A worker makes the plan from it, with the only planner
 * that there is. See {@link JobSizes} and {@link Buffers} for the components.
 *
 * @param batches false in the jobs of 0.2.0 and the small jobs of 0.3.0, whose functions count on single objects
 * @param sinceLevel4 whether the client was of 0.3.0 or later
 * @param sinceLevel5 whether the client was of 0.4.0
 */
public record EarlierSizes(
        List<Integer> splits,
        List<JobSizes.StepSize> steps,
        long broadcastLimit,
        int foldBuffer,
        int mergeWidth,
        boolean batches,
        boolean sinceLevel4,
        List<ObjectStep> objectSteps,
        boolean sinceLevel5) {
    public JobSizes migrated() {
        List<ObjectStep> takingObjects = batches
                ? objectSteps
                : IntStream.range(0, steps.size())
                        .mapToObj(step -> new ObjectStep(step, false, "its client has not examined its functions"))
                        .toList();
        return new JobSizes(
                splits, steps, new Buffers(broadcastLimit, foldBuffer, Buffers.USUAL_BUCKETS), takingObjects, Set.of());
    }
}
