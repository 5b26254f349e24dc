/** Runs the operators of one task, the same in every engine. */
package io.rondo.plan.task;
