/**
 * Runs one attempt of a task, from its input to its prepared output. Start with
 * {@link io.rondo.worker.attempt.TaskAttempt}. User code is called here; only folds are called by the buffers and
 * merges too.
 */
package io.rondo.worker.attempt;
