/**
 * Lets the commit of a job without a cluster outlive its process. Such a run has no journal that survives it, so it
 * keeps a {@link io.rondo.commit.run.RunLog} in or beside a target, and each of its reservations names that place.
 * Whoever finds the run dead reads its decision or writes ABORT, and then finishes or undoes it.
 *
 * <p>{@code docs/reference/recovery.md} says what users must know and do. The rarer rules follow here.
 *
 * <h2>How a job is compared with a dead run</h2>
 *
 * <ul>
 *   <li>The program's class, its arguments, its outputs and the job's own settings are compared as text.
 *   <li>Jars are compared by the names, sizes and checksums of their entries.
 *   <li>Side files are compared by name and content.
 *   <li>Input files are compared by path, size and time. Files in the job's own outputs do not count as input.
 *   <li>Other sources are compared by their splits. The splits of a database table consist of its key ranges and its
 *       row count. In PostgreSQL, they also name the run's snapshot.
 * </ul>
 *
 * <p>Even the same job runs again if it only replaces or upserts mirrors, since that does no harm. A job that writes
 * only to directories runs again in two cases:
 *
 * <ul>
 *   <li>One of its output directories has been removed.
 *   <li>It overwrites all of its directories or their partitions, and reads none of them.
 * </ul>
 *
 * <h2>Jobs that share only some tables</h2>
 *
 * <p>A job may share only some of its tables with a dead run. Suppose that the dead run had committed rows for
 * {@code orders} and {@code items}, and that the new job writes only to {@code orders}. The new job then publishes the
 * dead run's outputs, but keeps its record. If the dead run's own command is repeated later, it finds the record and
 * adds no row twice. {@code rondo recover} removes such a record.
 *
 * <h2>When a run counts as dead</h2>
 *
 * <p>A run counts as alive while it holds a file lock. In these cases, it also counts as alive for two minutes after
 * its last heartbeat, so the machines' clocks must agree:
 *
 * <ul>
 *   <li>The record is on HDFS.
 *   <li>The record is in a bucket. A new run that has the same temporary directory as the dead run need not wait that
 *       long.
 *   <li>The record is on a network file system, and is seen from another machine or another mount. A lock there may
 *       hold for only one client.
 * </ul>
 *
 * <p>A run whose record is in a database holds a lock there instead, on a connection of its own. It counts as dead as
 * soon as that connection ends, and on other machines also after two minutes without a heartbeat. It has only the
 * heartbeat behind a pooler, in Galera, or if half of the allowed connections are in use. If only a heartbeat speaks
 * for a run that writes the same tables, a new run waits for the next beat.
 *
 * <h2>Records that are not followed</h2>
 *
 * <ul>
 *   <li>An NFS export that squashes users cannot tell them apart. A record there is followed only if its directories
 *       lie beside it or are outputs of the new job. Otherwise, pass the record itself to {@code rondo recover}. The
 *       jars that such a record names are not loaded, so to recover sinks, run the same command again or give
 *       {@code --program}. On systems other than Linux, the record counts as another user's.
 *   <li>A record in a bucket is followed only if its directories are in that bucket or are outputs of the new job.
 *       Otherwise, pass the record itself to {@code rondo recover}.
 * </ul>
 *
 * <h2>Damaged files of a Hadoop job</h2>
 *
 * <p>For a Hadoop job with damaged files, the recovery says that the job has to run again ({@code LOST} in
 * {@code --json}). It removes the remaining hidden files, and leaves the old output as it was. There are two special
 * cases:
 *
 * <ul>
 *   <li>If the run had begun to move its files into an existing directory, the recovery deletes nothing and keeps
 *       trying. Its message says where the old output is.
 *   <li>In a bucket, the files that were not lost may appear, but no {@code _SUCCESS} is written.
 * </ul>
 */
package io.rondo.commit.run;
