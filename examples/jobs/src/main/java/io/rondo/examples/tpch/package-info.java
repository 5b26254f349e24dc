/**
 * The 22 queries of the TPC-H benchmark, with the specification's validation parameters, and a generator of its tables.
 * {@link io.rondo.examples.tpch.Tpch} is the program, and each query is a class. Start with {@code Query3}.
 *
 * <p>All queries share one record for each table. Rondo runs steps in the order in which they are written, so a query
 * filters first, joins the most selective table next, and passes on small records with only the columns that it needs.
 */
package io.rondo.examples.tpch;
