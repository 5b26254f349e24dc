/**
 * Cuts a plan into stages and chooses their operators. The result depends only on the plan and the sizes of its
 * submission. Start with {@link io.rondo.engine.planned.stage.PhysicalPlanner}.
 *
 * <h2>Jobs of earlier clients</h2>
 *
 * <p>Clients up to 0.4.0 store only sizes ({@code EarlierSizes}). For their jobs, each task process runs the planner
 * once, and may get other stages than the client did. Once the upgrade is finalised, such a job therefore begins with
 * the stage {@code plan500}, which gives the master the new stages ({@code Replanning}). A Hadoop job has no such
 * stage.
 *
 * <p>Workers of 0.4.0 and 0.5.0 cannot read each other's map outputs, so they never share a job's tasks
 * ({@code JobAdoption}). An earlier client's job runs on old workers if an old master accepted it, or if there were
 * only old workers at the time. If it has to start again on new workers, it keeps its id and its reservations. Any
 * worker can commit a job whose tasks have finished.
 */
package io.rondo.engine.planned.stage;
