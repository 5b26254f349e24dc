/**
 * The hash tables of folds and joins, which hold keys and values as columns, and the bytes in which these travel.
 *
 * <p>The tables also accept records that come one object at a time. A {@code Collector} encodes their keys into one
 * column, and copies or encodes their values into another. For a join, {@code ObjectProbe} then calls the user's
 * function for one pair after the other.
 *
 * <p>Keys come from outside, so the hash function of a table in memory must not be predictable. {@code TableHash}
 * therefore has a separate seed in each JVM. Tables list their keys in the order of arrival, so a task that runs again
 * still writes the same bytes. Partitions, in contrast, are chosen by a fixed hash, so keys that were crafted to
 * collide can all go to one reducer.
 */
package io.rondo.engine.executed.table;
