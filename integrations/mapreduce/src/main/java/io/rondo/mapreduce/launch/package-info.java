/** Runs a main class as {@code hadoop jar} does, for {@code bin/submit}. */
package io.rondo.mapreduce.launch;
