/** All between a Hadoop mapper's output and its reducer's input: encoding, combining, and the order of keys. */
package io.rondo.mapreduce.shuffle;
