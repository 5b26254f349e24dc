/**
 * Cuts a plan into stages. The result depends only on the plan and the sizes of its submission. Start with
 * {@link io.rondo.plan.stage.StageGraph}.
 */
package io.rondo.plan.stage;
