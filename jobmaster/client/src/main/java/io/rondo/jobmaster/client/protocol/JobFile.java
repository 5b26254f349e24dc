package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.planned.physical.PhysicalPlan;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.stage.EarlierSizes;
import io.rondo.engine.recorded.InputSplit;
import java.util.List;

/**
 * The large part of a submission.
 *
 * @param splits one for each map task, in the order of the stages
 * @param sizes only in a file that has no plan
 * @param positions what the job's first task writes, in order
 * @param replacedInputs what the first task of each stage checks
 * @param plan null in a file of 0.4.0 or earlier
 */
public record JobFile(
        List<InputSplit> splits,
        EarlierSizes sizes,
        List<PositionPiece> positions,
        List<ReplacedInput> replacedInputs,
        PhysicalPlan plan) {
    /** The first field of the file, which is all that the master reads. */
    public record Splits(List<InputSplit> splits) {}

    /** That of a job without incremental or replaced inputs. */
    public JobFile(List<InputSplit> splits, PhysicalPlan plan) {
        this(splits, null, List.of(), List.of(), plan);
    }

    public static JobFile of(PlannedJob job) {
        return new JobFile(
                job.splits(),
                null,
                job.positions(),
                job.replacedInputs(),
                job.graph().physical());
    }
}
