/** MariaDB and PgBouncer for tests, which bring the drivers. */
package io.rondo.testing.database;
