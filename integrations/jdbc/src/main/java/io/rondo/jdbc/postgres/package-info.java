/**
 * All that is particular to PostgreSQL, from {@link io.rondo.jdbc.postgres.PostgresDialect} on.
 */
package io.rondo.jdbc.postgres;
