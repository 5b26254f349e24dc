/**
 * All that is particular to SQLite, from {@link io.rondo.jdbc.sqlite.SqliteDialect} on.
 */
package io.rondo.jdbc.sqlite;
