package io.rondo.engine.planned.io;

/** What a job has left in one database or Iceberg table. */
public interface PendingTables extends PendingCommit {
    /** Names the database or the table, without secrets. */
    String place();

    /** What {@link ClaimingCommitter#reserve(String)} was given. It is empty for a job of 0.5.0 or older. */
    String claim();
}
