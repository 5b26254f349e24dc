/**
 * The engine, which no author imports. Its packages follow the way of a program, and each uses only those before it.
 *
 * <ol>
 *   <li>{@code data}: what all others share, which is records as columns and as bytes, and the files that hold them.
 *   <li>{@code recorded}: the calls of {@code define} become a graph of steps.
 *   <li>{@code planned}: the steps become stages of operators, with splits, partitions and shuffles.
 *   <li>{@code executed}: an attempt runs the operators of one task.
 * </ol>
 */
package io.rondo.engine;
