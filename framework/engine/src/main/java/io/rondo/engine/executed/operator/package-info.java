/**
 * The steps of a task as they work on batches of columns. {@link io.rondo.engine.executed.operator.BatchPipeline}
 * connects them with each other, and with the steps that take single records.
 */
package io.rondo.engine.executed.operator;
