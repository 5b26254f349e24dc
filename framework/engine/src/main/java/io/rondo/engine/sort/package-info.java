/**
 * Sorts or folds what a task sends to a shuffle, in a buffer that spills when it is full. Start with {@link
 * io.rondo.engine.sort.MapOutputBuilder}.
 */
package io.rondo.engine.sort;
