/**
 * Reads and writes Parquet files, with those parts of parquet-java that run without Hadoop.
 *
 * <p>{@code docs/reference/formats.md} says which filters skip rows, and which statistics are ignored.
 */
package io.rondo.formats.parquet;
