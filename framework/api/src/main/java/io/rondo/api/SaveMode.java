package io.rondo.api;

/**
 * What a job does with an output directory that exists, in Spark's terms. In each mode a missing directory is created,
 * and nothing changes unless the job succeeds.
 *
 * @see Output#mode
 */
public enum SaveMode {
    /** Refuses the job. */
    ERROR_IF_EXISTS,

    /** Replaces the whole directory. */
    OVERWRITE,

    /** Adds the job's files to those that are there. */
    APPEND,

    /**
     * Replaces the partitions, or directories by value, to which the job writes a record, and keeps the others. Spark
     * calls this dynamic partition overwrite.
     */
    OVERWRITE_PARTITIONS
}
