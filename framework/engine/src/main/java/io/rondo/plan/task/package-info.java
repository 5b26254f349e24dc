/** Runs the operators of one task, the same in every engine. Start with {@link io.rondo.plan.task.Pipeline}. */
package io.rondo.plan.task;
