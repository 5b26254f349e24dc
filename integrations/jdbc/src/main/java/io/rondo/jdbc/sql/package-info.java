/**
 * The words, names and types of SQL, without a connection.
 */
package io.rondo.jdbc.sql;
