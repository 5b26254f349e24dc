/**
 * Sorts what a task sends to a shuffle, in a buffer that spills when it is full. Start with {@link
 * io.rondo.engine.executed.sort.MapOutputBuilder}.
 */
package io.rondo.engine.executed.sort;
