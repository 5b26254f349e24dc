/**
 * Merges sorted segments. {@link io.rondo.engine.executed.merge.Merger} is the merge itself; the other classes fold its
 * records, make groups of them, write them to segments again, or run several merges beside or after each other. Reduces
 * start with {@link io.rondo.engine.executed.merge.ReduceInput}.
 */
package io.rondo.engine.executed.merge;
