/**
 * All that is particular to MariaDB and MySQL, from {@link io.rondo.jdbc.mariadb.MariaDbDialect} on.
 */
package io.rondo.jdbc.mariadb;
