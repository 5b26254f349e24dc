/** A job as Hadoop's client has staged it. */
package io.rondo.mapreduce.job;
