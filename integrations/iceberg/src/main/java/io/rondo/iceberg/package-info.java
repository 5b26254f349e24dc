/**
 * Iceberg tables as sources and sinks. Programs begin with {@link io.rondo.iceberg.Iceberg}.
 *
 * <p>The rules are in {@code docs/reference/iceberg.md} and {@code docs/reference/incremental.md}.
 */
package io.rondo.iceberg;
