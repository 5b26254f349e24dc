/**
 * The 22 queries of the TPC-H benchmark, with the specification's validation parameters, and a generator of its tables.
 * {@link io.rondo.examples.tpch.Tpch} is the program, and each query is a class. Start with {@code Query3}.
 *
 * <p>All queries share one record for each table. A query's method {@code of} filters first, and joins the most selective table next.
 * Its method {@code asInSql} joins the tables in the order of the FROM clause, as far as each has a key in common with those before it, and leaves the
 * conditions to the end.
 */
package io.rondo.examples.tpch;
