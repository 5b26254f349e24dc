/**
 * Lets the commit of a job without a cluster outlive its process. Such a run has no journal that survives it, so it
 * keeps a {@link io.rondo.commit.run.RunLog} in or beside a target, and each of its reservations names that place.
 * Whoever finds the run dead reads its decision or writes ABORT, and then finishes or undoes it.
 *
 * <p>{@code docs/reference/recovery.md} has the rules that users see.
 */
package io.rondo.commit.run;
