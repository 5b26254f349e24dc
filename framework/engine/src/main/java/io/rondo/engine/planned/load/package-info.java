/**
 * Whether a load has run. The planner and the recovery of dead runs gather {@link io.rondo.engine.planned.load.Evidence},
 * and {@link io.rondo.engine.planned.load.Verdict#of} alone judges it.
 */
package io.rondo.engine.planned.load;
