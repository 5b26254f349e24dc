/**
 * SequenceFiles as one of Rondo's file formats. Hadoop's reader is not used, since it takes a block that was cut short
 * for the end of the file, and its writer gives other bytes in each attempt.
 */
package io.rondo.mapreduce.sequence;
