/**
 * What all analyses of bytecode share. {@code Walker} interprets methods over the values of an analysis, and
 * {@code CallGraph} resolves calls and finds the reachable methods. Neither runs the program's code.
 *
 * <p>Code that cannot be read is never taken for harmless: an analysis then gives up its optimisation, or tells the user.
 */
package io.rondo.engine.planned.analysis.code;
