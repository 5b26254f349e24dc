/** CSV, JSON lines, Avro and Parquet as inputs and outputs of Java records. See {@code docs/formats.md}. */
package io.rondo.formats;
