package io.rondo.iceberg.write;

/** What a job's rows do to those that a table has. Receipts hold the names. */
public enum Mode {
    APPEND,
    OVERWRITE,
    OVERWRITE_PARTITIONS,
    /** Also that of a delete, all of whose rows are marked. */
    UPSERT;

    boolean overwrites() {
        return this == OVERWRITE || this == OVERWRITE_PARTITIONS;
    }
}
