/**
 * A defined program: a graph of steps that names no engine and knows no sizes. Start with
 * {@link io.rondo.engine.recorded.graph.JobPlan}.
 */
package io.rondo.engine.recorded.graph;
