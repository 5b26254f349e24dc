package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.ReplacedInput;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.recorded.InputSplit;
import java.util.List;

/**
 * The large part of a submission.
 *
 * @param splits one for each map task, in the order of the stages
 * @param positions what the job's first task writes, in order
 * @param replacedInputs what the first task of each stage checks
 */
public record JobFile(
        List<InputSplit> splits, JobSizes sizes, List<PositionPiece> positions, List<ReplacedInput> replacedInputs) {
    /** That of a job without incremental or replaced inputs. */
    public JobFile(List<InputSplit> splits, JobSizes sizes) {
        this(splits, sizes, List.of(), List.of());
    }

    public static JobFile of(PlannedJob job) {
        return new JobFile(job.splits(), job.graph().sizes(), job.positions(), job.replacedInputs());
    }
}
