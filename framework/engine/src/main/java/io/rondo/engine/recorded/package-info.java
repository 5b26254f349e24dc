/**
 * The first part of a program's way. {@link io.rondo.engine.recorded.Plans} lets a program describe itself
 * on an implementation of {@link io.rondo.api.Plan}, and makes a {@link io.rondo.engine.recorded.graph.JobPlan} of it:
 * a graph of steps from inputs to outputs.
 */
package io.rondo.engine.recorded;
