/**
 * Whether a load has run. The package {@code targets} and the recovery of dead runs gather {@link
 * io.rondo.engine.planned.runs.Evidence}, and {@link io.rondo.engine.planned.runs.LoadDecision#of} alone judges it, without I/O.
 */
package io.rondo.engine.planned.runs;
