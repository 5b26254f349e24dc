/** Tables of databases as sources and sinks. Programs begin with {@link io.rondo.jdbc.Jdbc}. */
package io.rondo.jdbc;
