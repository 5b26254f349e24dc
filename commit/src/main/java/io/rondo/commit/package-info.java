/**
 * The commit outside the store, which workers, Spark's driver, Hadoop's jobs and {@code rondo recover} share. The package
 * {@code output} has the steps of each kind of output, and {@code run} the decision and recovery of a job without a cluster.
 */
package io.rondo.commit;
