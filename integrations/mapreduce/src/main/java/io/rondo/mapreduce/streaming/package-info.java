/** Runs the commands of Hadoop Streaming as those of the step {@code pipe} run: supervised, and fed in blocks. */
package io.rondo.mapreduce.streaming;
