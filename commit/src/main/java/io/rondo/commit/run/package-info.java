/**
 * Lets the commit of a job without a cluster outlive its process. Such a run has no journal that survives it, so it
 * keeps a {@link io.rondo.commit.run.RunLog} beside its first output, and each of its reservations names that place.
 * Whoever finds the run dead reads its decision or writes ABORT, and then finishes or undoes it.
 */
package io.rondo.commit.run;
