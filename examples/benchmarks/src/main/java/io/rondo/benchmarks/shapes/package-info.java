/**
 * Programs of the shapes that are common beside TPC-H, written as the manual teaches. Each takes a query's number, the
 * directory of its input and an output. The file of SQL with the same name makes that input, and has DuckDB's queries.
 */
package io.rondo.benchmarks.shapes;
