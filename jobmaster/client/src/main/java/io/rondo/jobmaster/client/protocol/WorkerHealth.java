package io.rondo.jobmaster.client.protocol;

/**
 * The state of a worker's machine.
 *
 * @param load the load average for each processor; null if it is not known
 * @param scratchFree the free bytes of the disk with the scratch directory
 * @param scratchSize all bytes of that disk
 */
public record WorkerHealth(Double load, long scratchFree, long scratchSize) {}
