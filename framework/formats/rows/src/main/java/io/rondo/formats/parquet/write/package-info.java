/** Encodes columns as Parquet files. Numbers of fields and constants are those of the format's parquet.thrift. */
package io.rondo.formats.parquet.write;
