/**
 * The engine's view of a program, which no author imports. {@link io.rondo.plan.Plans} lets a program describe itself
 * on an implementation of {@link io.rondo.api.Plan}, and makes a {@link io.rondo.plan.graph.JobPlan} of it: a graph of
 * steps from inputs to outputs.
 */
package io.rondo.plan;
