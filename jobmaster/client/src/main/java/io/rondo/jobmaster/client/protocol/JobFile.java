package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.job.Captures;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.planned.physical.PhysicalPlan;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.stage.EarlierSizes;
import io.rondo.engine.recorded.InputSplit;
import java.util.List;
import java.util.Optional;

/**
 * The large part of a submission.
 *
 * @param splits one for each map task, in the order of the stages
 * @param sizes only in a file that has no plan
 * @param positions what the job's first task writes, in order
 * @param replacedInputs what the first task of each stage checks
 * @param plan null in a file of 0.4.0 or earlier
 * @param captures null if there is nothing to compare with, as in a file of 0.7.0
 * @param surroundings likewise
 * @param memos what the job leaves with its tables when it reserves them
 */
public record JobFile(
        List<InputSplit> splits,
        EarlierSizes sizes,
        List<PositionPiece> positions,
        List<ReplacedInput> replacedInputs,
        PhysicalPlan plan,
        Captures captures,
        Surroundings surroundings,
        List<Memo.ForTable> memos) {
    /** The first field of the file, which is all that the master reads. */
    public record Splits(List<InputSplit> splits) {}

    /** That of a job without incremental or replaced inputs. */
    public JobFile(List<InputSplit> splits, PhysicalPlan plan) {
        this(splits, null, List.of(), List.of(), plan, null, null, List.of());
    }

    /** The code of a Hadoop job is no part of its plan, so nothing of it is compared. */
    public static JobFile of(PlannedJob job, Optional<Surroundings> ofOtherProcesses) {
        boolean compared = !job.settings().containsKey(JobSubmission.HADOOP_JOB);
        return new JobFile(
                job.splits(),
                null,
                job.positions(),
                job.replacedInputs(),
                job.graph().physical(),
                compared ? job.captured().captures() : null,
                ofOtherProcesses.orElse(null),
                job.memos());
    }
}
