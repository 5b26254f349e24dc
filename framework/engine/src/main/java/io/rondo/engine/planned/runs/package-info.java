/**
 * Whether a load has run. The planner and the recovery of dead runs gather {@link io.rondo.engine.planned.runs.Evidence},
 * and {@link io.rondo.engine.planned.runs.LoadDecision#of} alone judges it.
 */
package io.rondo.engine.planned.runs;
