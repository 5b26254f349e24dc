/**
 * The physical plan: the data that says how a job runs. Start with {@link io.rondo.engine.planned.physical.PhysicalPlan}.
 *
 * <p>A task still reads two things from its own functions: the ranges that its filters accept, and the components that
 * one function reads or copies within its loop. Neither changes a stage, an operator or the columns between operators.
 * The ranges are not stored because a bound may be a value that the task's own lambda has captured.
 */
package io.rondo.engine.planned.physical;
