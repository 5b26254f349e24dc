/** Runs the operators of one task, the same in every engine. Start with {@link io.rondo.engine.executed.task.Driver}. */
package io.rondo.engine.executed.task;
