/** Drives a Hadoop job's {@code OutputCommitter} in the four steps of Rondo's commit. */
package io.rondo.mapreduce.commit;
