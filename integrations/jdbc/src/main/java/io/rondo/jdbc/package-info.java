/**
 * Tables of databases as sources and sinks. Programs begin with {@link io.rondo.jdbc.Jdbc}.
 *
 * <p>Tasks read ranges of a key, and write to staging tables. One transaction then publishes the staged rows and sets
 * the job's marker, which each step of the commit reads back.
 *
 * <p>The packages below this one are internal. {@code connection}, {@code read} and {@code write} hold what is the same in all
 * databases, and each declares what a dialect must supply. {@code postgres}, {@code mariadb} and {@code sqlite} supply it, and only
 * {@code Dialects} names them. The sources, the sink and the splits lie here, since stored jobs have their class names.
 *
 * <p>The rules are in {@code docs/reference/databases.md} and {@code docs/reference/incremental.md}.
 */
package io.rondo.jdbc;
