package io.rondo.engine.planned.job;

import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.List;
import java.util.function.Function;

/**
 * Finds the key ranges of sorts before the job runs. That takes the operators of a task, which the planner does not
 * know.
 */
public interface RangeSampler {
    /** Adds the key ranges that can be found now. The others are left to planning tasks. */
    JobSizes withRanges(JobPlan plan, JobSizes sizes, Sources sources, PlanEffects effects);

    /** @param splits of each input */
    record Sources(JobRequest request, Function<String, Storage> storages, List<List<InputSplit>> splits) {}
}
