package io.rondo.iceberg.write;

/** What a job's rows do to those that a table has. Receipts hold the names. */
public enum Mode {
    APPEND,
    OVERWRITE,
    OVERWRITE_PARTITIONS
}
