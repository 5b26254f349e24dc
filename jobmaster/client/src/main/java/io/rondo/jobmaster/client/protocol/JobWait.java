package io.rondo.jobmaster.client.protocol;

/**
 * What a job waits for at this moment. It contains none of the job's data, so everybody may see it.
 *
 * @param tasks the job's tasks that have their inputs and no slot
 * @param text the reason for people, as it follows "waits for": {@code slots: user.ann uses 6 of 6}
 */
public record JobWait(Reason reason, int tasks, String text) {
    /** Constants are appended, never reordered. */
    public enum Reason {
        /** No worker is there, or all are being drained or too old for the job. */
        NO_WORKERS,
        /** The job's queue has as many slots as its limit allows. */
        QUEUE_LIMIT,
        /** Free slots go to a queue with a higher priority. */
        PRIORITY,
        /** Other jobs use slots that this one could use, or the free slots are on workers that are too old or short of memory. */
        SLOTS,
        /** The job has the cluster to itself, and more tasks than there are slots. */
        OWN_TASKS,
        /** Tasks have failed, and are tried again after a pause or on another worker. */
        RETRY,
        /** The outputs are being reserved. */
        OUTPUTS
    }
}
