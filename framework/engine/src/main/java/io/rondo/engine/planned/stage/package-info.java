/**
 * Cuts a plan into stages and chooses their operators. The result depends only on the plan and the sizes of its
 * submission. Start with {@link io.rondo.engine.planned.stage.PhysicalPlanner}.
 */
package io.rondo.engine.planned.stage;
