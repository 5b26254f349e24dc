/**
 * The physical plan: the data that says how a job runs. Start with {@link io.rondo.engine.planned.physical.PhysicalPlan}.
 */
package io.rondo.engine.planned.physical;
