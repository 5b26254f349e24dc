/** Hadoop's Writables in Rondo's programs: as plain Java types, and as they are. */
package io.rondo.mapreduce.writable;
