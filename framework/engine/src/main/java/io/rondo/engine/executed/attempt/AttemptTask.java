package io.rondo.engine.executed.attempt;

import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.physical.TaskNames;

/**
 * The task that an attempt runs.
 *
 * @param graph with a definition of the program that no other attempt has
 * @param index the task's place within its stage
 * @param attempt the attempt's number, from 0; on Spark it counts the attempts of all tasks
 * @param repeated whether the task has had an earlier attempt
 */
public record AttemptTask(StageGraph graph, Stage stage, int index, int attempt, boolean repeated) {
    /** The attempt's name, such as {@code map-00003-0}. */
    String name() {
        return TaskNames.attempt(TaskNames.stage(graph, stage), index, attempt);
    }
}
