/** Cuts a plan into stages. The result depends only on the plan and the sizes of its submission. */
package io.rondo.plan.stage;
