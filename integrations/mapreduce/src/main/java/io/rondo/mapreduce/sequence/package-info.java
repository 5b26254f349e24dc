/**
 * SequenceFiles as one of Rondo's file formats. Rondo frames them itself.
 *
 * <p>Only the codecs and Writables are Hadoop's. The reader of Hadoop 3.5.0 takes a block that was cut short for the
 * end of the file, and can return wrong records from a damaged block; Rondo refuses both. Hadoop's writer chooses a new
 * sync marker each time, so a task that runs again would write other bytes. And its zstd needs a native library that
 * Rondo does not supply.
 */
package io.rondo.mapreduce.sequence;
