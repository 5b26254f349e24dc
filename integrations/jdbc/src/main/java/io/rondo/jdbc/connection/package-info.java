/**
 * Opens connections, keeps to their limit, and waits out outages. Databases differ by their {@link io.rondo.jdbc.connection.Dialect}.
 */
package io.rondo.jdbc.connection;
