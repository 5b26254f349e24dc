/**
 * The executor's side: runs the worker's attempts as Spark's tasks, and passes their segments through Spark's shuffle.
 */
package io.rondo.spark.task;
