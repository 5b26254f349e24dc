/**
 * The commit outside the store, which workers, Spark's driver, Hadoop's jobs and {@code rondo recover} share. The package
 * {@code output} has the steps of each kind of output, and {@code run} the decision and recovery of a job without a cluster.
 *
 * <p>Where the steps run depends on the kind of output:
 *
 * <ul>
 *   <li>The store: {@code TransactionRules} on the namespace leader, called by the master's {@code StoreEffects}.
 *   <li>Another file system: {@code ForeignOutput} on a worker, as directed by {@code OutputActionPlanner}.
 *   <li>A bucket: {@code BucketOutput} or {@code BucketFileOutput} on a worker; the submitter's {@code BucketOutputs}
 *       reads what {@code _SUCCESS} lists.
 *   <li>A sink, such as a database or an Iceberg table: {@code SinkStep} in a task process, which calls the job's
 *       {@code Committer}.
 * </ul>
 *
 * <p>The position of an incremental input is one more output: a directory that the job overwrites. At the submitter,
 * {@code Increments} reads the current position and computes the next. Once the directory is reserved, the first task's
 * {@code PositionWriter} checks that no other run has moved the position, and writes the new position.
 *
 * <p>A job that adds to a directory touches only the files that it adds or replaces. In the store, the namespace leader
 * journals the job's manifest, and the decision applies the manifest as an {@code Addition}. On a disk,
 * {@code DirectoryMerge} moves the files in while the directory is set aside.
 *
 * <p>An output that is one file is prepared like a directory with one part. The store journals its manifest too, and
 * the decision attaches that part under the output's name. On a disk, {@code FilePublication} renames it.
 */
package io.rondo.commit;
