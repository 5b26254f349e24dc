package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageTasks.Condition;

/** Estimates how much slot time a job still needs, so that a person's short jobs can pass the long ones. */
final class RemainingWork {
    /** What a task is taken to need while nothing is known of its stage. */
    private static final double UNKNOWN_MILLIS = 1_000;

    private RemainingWork() {}

    static double millis(Job job, long now) {
        double sum = 0;
        for (Stage stage : job.graph().all()) {
            StageTasks tasks = job.tasks(stage);
            sum += (tasks.size() - tasks.count(Condition.FINISHED)) * ofOneTask(tasks, now);
        }
        return sum;
    }

    /** Until a task has finished, the age of a running one is the least that they take. */
    private static double ofOneTask(StageTasks tasks, long now) {
        if (tasks.durations().count() > 0) {
            return Math.max(1, tasks.durations().mean());
        }
        int first = tasks.next(Condition.RUNNING, 0);
        long age = first < 0 ? 0 : now - tasks.at(first).running().get(0).started();
        return Math.max(UNKNOWN_MILLIS, (double) age);
    }
}
