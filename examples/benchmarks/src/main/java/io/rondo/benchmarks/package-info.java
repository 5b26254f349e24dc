/**
 * Compares Rondo with other systems: runs each as a command and writes docs/internals/benchmarks.md. Start with {@link
 * io.rondo.benchmarks.Benchmarks}; {@link io.rondo.benchmarks.BenchmarkTable} has the rows.
 */
package io.rondo.benchmarks;
