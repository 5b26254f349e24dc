/**
 * Runs the mappers and reducers of a Hadoop job, with all that they expect around them.
 *
 * <h2>Hadoop's mappers and reducers run in Rondo's loops</h2>
 *
 * <p>Mappers and reducers get Hadoop's own context objects, but do not run in Hadoop's {@code MapTask} and
 * {@code ReduceTask}. Those classes hide the position of a failing record, and add up the bytes of all tasks in a JVM.
 */
package io.rondo.mapreduce.task;
