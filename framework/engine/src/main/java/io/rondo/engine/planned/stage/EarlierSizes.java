package io.rondo.engine.planned.stage;

import java.util.List;

/**
 * What the job files of 0.4.0 and earlier have in place of a physical plan. Such a file is still read to finish a commit,
 * which needs none of this.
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
        boolean sinceLevel5) {}
