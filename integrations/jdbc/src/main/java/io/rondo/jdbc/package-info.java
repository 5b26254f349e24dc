/**
 * Tables of databases as sources and sinks. Programs begin with {@link io.rondo.jdbc.Jdbc}.
 *
 * <p>Tasks read ranges of a key, and write to staging tables. One transaction then publishes the staged rows and sets
 * the job's marker, which each step of the commit reads back.
 *
 * <p>The rules are in {@code docs/reference/databases.md} and {@code docs/reference/incremental.md}.
 */
package io.rondo.jdbc;
