/** Reads and writes Parquet files, with those parts of parquet-java that run without Hadoop. */
package io.rondo.formats.parquet;
