/** Iceberg tables as sources and sinks. */
package io.rondo.iceberg;
