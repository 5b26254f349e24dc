/** Reaches catalogs, and the files of their tables in Rondo's storages. */
package io.rondo.iceberg.catalog;
