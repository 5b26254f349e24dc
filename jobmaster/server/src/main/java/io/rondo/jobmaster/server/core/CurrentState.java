package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import java.util.Objects;

/**
 * A job's state as users see it.
 *
 * @param since when the job entered this state
 * @param finished when it ended; 0 before
 * @param failure null unless the job failed or is failing
 * @param note for users; may be empty
 */
record CurrentState(JobState state, long since, long finished, Failure failure, String note) {
    static CurrentState first(long submitted) {
        return new CurrentState(JobState.RESERVING, submitted, 0, null, "");
    }

    CurrentState next(JobState next, Failure reason, long time) {
        return new CurrentState(next, time, next.isFinal() ? time : 0, reason != null ? reason : failure, note);
    }

    /** The opposite of {@code equals}, whose first call makes classes while the first job waits. */
    boolean differsFrom(CurrentState other) {
        return state != other.state
                || since != other.since
                || finished != other.finished
                || !Objects.equals(failure, other.failure)
                || !Objects.equals(note, other.note);
    }

    CurrentState noted(String text) {
        return new CurrentState(state, since, finished, failure, LateRecords.replacing(note, text));
    }
}
