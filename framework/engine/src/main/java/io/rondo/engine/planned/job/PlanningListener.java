package io.rondo.engine.planned.job;

import io.rondo.engine.recorded.graph.JobPlan;
import java.util.List;

/** Lets an engine act while a job is planned, with the program's class loader as the thread's context class loader. */
public interface PlanningListener {
    PlanningListener NONE = new PlanningListener() {};

    /**
     * Called before outputs and inputs are looked at.
     *
     * @param directories the URIs of the outputs that are no sinks
     * @return whether the plan goes on even if they exist; their reservation still refuses them
     */
    default boolean defined(JobPlan plan, List<String> directories) {
        return false;
    }

    /** Called before {@link #defined} if the job has incremental inputs, with the URIs of their positions. */
    default void incremental(List<String> positions) {}

    /** Called instead of {@link #planned}, before {@link NothingNew} is thrown. */
    default void nothingNew() {}

    default void planned(JobPlanner.PlannedJob job) {}
}
