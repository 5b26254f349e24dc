package io.rondo.engine.planned.stage;

import io.rondo.engine.recorded.graph.Step;
import java.util.List;

/**
 * A part of a step in a plan that is cut into stages, before its operators are chosen.
 *
 * @param id each node comes after its inputs
 * @param consumers the nodes that take its records within the same task
 */
record LogicalNode(int id, Step step, Operation operation, List<Integer> consumers) {}
