/**
 * Hosts the engine's attempts on a worker or on Spark: loads a job's code, keeps an attempt's outputs, and turns its end
 * into a report. Start with {@link io.rondo.worker.attempt.Attempts}.
 */
package io.rondo.worker.attempt;
