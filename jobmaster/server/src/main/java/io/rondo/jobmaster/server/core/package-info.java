/**
 * The core of the jobmaster: {@link io.rondo.jobmaster.server.core.JobCore} decides commands, and the records it
 * decides change {@link io.rondo.jobmaster.server.core.JobMasterState}. It does no I/O and uses no threads, clocks or
 * loggers.
 *
 * <h2>Sharing slots</h2>
 *
 * <p>{@code docs/operate/queues.md} says how a free slot finds its job. If there are too few slots to divide, the
 * queues take turns. A turn lasts ten seconds, or one task if that takes longer.
 *
 * <p>A job prefers a task whose data is local to the slot, but never leaves the slot idle to wait for such a task.
 *
 * <p>Only three kinds of attempts can be made to give up their slots, which does not count as a failure: speculative
 * attempts, reducers that are waiting for maps, and prefetched maps, which a worker was given before it had a free slot
 * for them.
 *
 * <p>Prefetched maps count toward a queue's limit. If a map's output is lost, a reducer lends its slot to the map that
 * runs again, so a job finishes even with a limit of one. Speculative attempts count toward a job's limit on running
 * tasks.
 */
package io.rondo.jobmaster.server.core;
