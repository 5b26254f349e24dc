/** Plans the reading of a table with Iceberg's library, and reads its files with Rondo's reader of Parquet. */
package io.rondo.iceberg.read;
