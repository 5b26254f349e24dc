/** Runs the steps before a sort on a sample of the input, for the planner. */
package io.rondo.engine.executed.sampling;
