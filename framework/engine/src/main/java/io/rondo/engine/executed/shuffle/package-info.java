/**
 * Both ends of the shuffle: a task scatters its rows into partitions, and a later task reads one of them.
 *
 * <p>If records are sorted by a component, {@code KeysFromColumns} makes their normalised keys without objects.
 *
 * <p>On its way to a reducer, a repeated key travels once for each block of up to 64 MiB. {@code GroupingSender} makes
 * one row of the key and a list of its encoded values. Sorts, spills and merges treat that row like any other. A reducer's
 * {@code ReduceInput} reads the list in place, and {@code UngroupedRun} takes it apart for all others.
 * The sender goes row by row while keys seldom repeat or records are
 * large. It always does so for records in columns, and with a partitioner.
 */
package io.rondo.engine.executed.shuffle;
