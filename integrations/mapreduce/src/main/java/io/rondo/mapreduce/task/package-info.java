/** Runs the mappers and reducers of a Hadoop job, with all that they expect around them. */
package io.rondo.mapreduce.task;
