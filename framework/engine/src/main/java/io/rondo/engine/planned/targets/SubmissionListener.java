package io.rondo.engine.planned.targets;

import io.rondo.api.SaveMode;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.List;

/** Lets an engine act while a job is prepared, with the program's class loader as the thread's context class loader. */
public interface SubmissionListener {
    SubmissionListener NONE = new SubmissionListener() {};

    /**
     * Called before outputs and inputs are looked at. This is where an engine recovers dead runs.
     *
     * @param directories the URIs of the outputs that are no sinks
     * @return whether the job goes on even if they exist; their reservation still refuses them
     */
    default boolean defined(JobPlan plan, List<String> directories) {
        return false;
    }

    /** Called before {@link #defined} if the job has incremental inputs, with the URIs of their positions. */
    default void incremental(List<String> positions) {}

    /**
     * Called after {@link #defined} for each of the program's outputs that is no sink, and returns the mode in which it is written.
     *
     * @param asked by the program, or else by the submitter
     */
    default SaveMode mode(String uri, SaveMode asked) {
        return asked;
    }

    /** Called instead of {@link #planned}, before {@link NothingNew} is thrown. */
    default void nothingNew() {}

    /** Called last, when nothing but the engine can still refuse the job. */
    default void planned(PlannedJob job) {}

    /** A listener that tells this one first, so that the next hears nothing of what this one refuses. */
    default SubmissionListener andThen(SubmissionListener next) {
        SubmissionListener first = this;
        return new SubmissionListener() {
            @Override
            public boolean defined(JobPlan plan, List<String> directories) {
                boolean goesOn = first.defined(plan, directories);
                return next.defined(plan, directories) || goesOn;
            }

            @Override
            public void incremental(List<String> positions) {
                first.incremental(positions);
                next.incremental(positions);
            }

            @Override
            public SaveMode mode(String uri, SaveMode asked) {
                return next.mode(uri, first.mode(uri, asked));
            }

            @Override
            public void nothingNew() {
                first.nothingNew();
                next.nothingNew();
            }

            @Override
            public void planned(PlannedJob job) {
                first.planned(job);
                next.planned(job);
            }
        };
    }
}
