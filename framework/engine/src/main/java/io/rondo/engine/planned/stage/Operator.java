package io.rondo.engine.planned.stage;

import io.rondo.engine.recorded.graph.Step;
import java.util.List;

/**
 * A part of a step, as tasks run it. After a union, an operator runs in the stages of all its inputs.
 *
 * @param id its place among the job's operators; each comes after its inputs
 * @param consumers the operators that take its records within the same task
 */
public record Operator(int id, Step step, Operation operation, List<Integer> consumers) {
    /** The id of no operator. */
    public static final int NONE = -1;
}
