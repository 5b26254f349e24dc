package io.rondo.jobmaster.client.protocol;

/** How a job's note begins while a step of its commit keeps failing, so that the job may wait for a person. */
public final class BlockedNotes {
    public static final String PUBLICATION = "Committed, but publication is blocked: ";
    public static final String CLEANING = "Cleaning up is blocked: ";

    private BlockedNotes() {}

    /** @param note may be null */
    public static boolean isOne(String note) {
        return note != null && (note.startsWith(PUBLICATION) || note.startsWith(CLEANING));
    }
}
