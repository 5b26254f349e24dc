/**
 * The core of the jobmaster: {@link io.rondo.jobmaster.server.core.JobCore} decides commands, and the records it
 * decides change {@link io.rondo.jobmaster.server.core.JobMasterState}. It does no I/O and uses no threads, clocks or
 * loggers.
 *
 * <p>{@code docs/operate/queues.md} says how a free slot finds its job.
 */
package io.rondo.jobmaster.server.core;
