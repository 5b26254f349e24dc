/** A PostgreSQL server for tests, which bring the driver. */
package io.rondo.testing.postgres;
