package io.rondo.cli;

import io.rondo.jobmaster.client.protocol.JobWait;
import java.util.concurrent.TimeUnit;

/** Decides when a submitter is told what the job waits for. Every job waits for moments, and these are left out. */
final class WaitNotice {
    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** Null while the job does not wait. */
    private JobWait.Reason reason;

    private long since;

    /** The words for a wait; empty for null, and for a job that only has more tasks than there are slots. */
    static String text(JobWait wait) {
        return wait == null || wait.reason() == JobWait.Reason.OWN_TASKS ? "" : "waits for " + wait.text();
    }

    /** The same once the reason has lasted for about a second. Called with each status. */
    String lasting(JobWait wait, long nanos) {
        JobWait.Reason next = wait == null ? null : wait.reason();
        if (next != reason) {
            reason = next;
            since = nanos;
        }
        return nanos - since >= DELAY_NANOS ? text(wait) : "";
    }
}
