/**
 * Runs one attempt of a task, from its input to its last record, the same on a worker, on Spark and in a test. Start with
 * {@link io.rondo.engine.executed.attempt.TaskAttempt}.
 */
package io.rondo.engine.executed.attempt;
