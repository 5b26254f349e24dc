/**
 * Cuts a plan into stages. The result depends only on the plan and the sizes of its submission. Start with
 * {@link io.rondo.engine.planned.stage.StageGraph}.
 */
package io.rondo.engine.planned.stage;
