package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.position.PositionPiece;
import io.rondo.plan.InputSplit;
import io.rondo.plan.stage.JobSizes;
import java.util.List;

/**
 * The large part of a submission.
 *
 * @param splits one for each map task, in the order of the stages
 * @param positions what the job's first task writes, in order
 */
public record JobFile(List<InputSplit> splits, JobSizes sizes, List<PositionPiece> positions) {
    /** That of a job without incremental inputs. */
    public JobFile(List<InputSplit> splits, JobSizes sizes) {
        this(splits, sizes, List.of());
    }
}
