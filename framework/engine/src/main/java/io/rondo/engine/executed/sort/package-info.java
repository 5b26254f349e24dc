/**
 * Brings the rows of a partition into the order of their keys: in memory, or by merging sorted runs.
 *
 * <p>Idle cores sort the buckets of a large radix sort ({@code PointerSort}), and one of them gathers or merges the
 * next batches while the task works ({@code ReadAheadRun}). A Hadoop comparator is the user's code, so it stays on the
 * task's thread.
 */
package io.rondo.engine.executed.sort;
