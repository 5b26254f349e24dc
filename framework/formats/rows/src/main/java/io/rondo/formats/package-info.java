/** CSV, JSON lines, Avro and Parquet as inputs and outputs of Java records. See {@code docs/reference/formats.md}. */
package io.rondo.formats;
