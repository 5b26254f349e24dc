package io.rondo.benchmarks;

import java.util.List;
import java.util.SortedMap;

/**
 * Queries that are reported in one table, with a column for each system.
 *
 * @param queries by number, the rows that run the query: one for each input
 */
record QuerySuite(String name, String work, SortedMap<Integer, List<BenchmarkRow>> queries) {}
