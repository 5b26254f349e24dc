package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;

/**
 * One attempt of a task.
 *
 * @param worker where it runs, or where its output is held
 * @param sequence the worker's poll that was answered with this attempt; later polls must list it
 * @param started when it was assigned, in ms since 1970 by the master's clock
 * @param ended the same for its end; 0 before
 * @param message why it ended; empty if it runs or has succeeded
 * @param kind the kind of its failure; null if there is none
 * @param origin the worker on which it ran if another holds its output now; else null
 */
record Attempt(
        AttemptId id,
        String worker,
        long sequence,
        long started,
        State state,
        long ended,
        String message,
        ErrorKind kind,
        String origin) {

    Attempt {
        message = message == null || message.isEmpty() ? "" : message; // a decoded one is an object of its own
    }

    /** The state of an attempt. It is stored in snapshots, so constants are appended, never reordered. */
    enum State {
        RUNNING,
        SUCCEEDED,
        FAILED,
        LOST,
        CANCELLED,
        /** It had succeeded, but its output is lost. */
        OUTPUT_LOST;

        /** The transitions. */
        boolean mayBecome(State next) {
            return switch (this) {
                case RUNNING -> next == SUCCEEDED || next == FAILED || next == LOST || next == CANCELLED;
                case SUCCEEDED -> next == OUTPUT_LOST;
                case FAILED, LOST, CANCELLED, OUTPUT_LOST -> false;
            };
        }

        static State after(AttemptEnd end) {
            return switch (end) {
                case FAILED -> FAILED;
                case LOST -> LOST;
                case CANCELLED -> CANCELLED;
            };
        }
    }

    static Attempt assigned(AttemptId id, String worker, long sequence, long time) {
        return new Attempt(id, worker, sequence, time, State.RUNNING, 0, "", null, null);
    }

    boolean running() {
        return state == State.RUNNING;
    }

    boolean succeeded() {
        return state == State.SUCCEEDED;
    }

    boolean failed() {
        return state == State.FAILED;
    }

    Attempt succeeded(long time) {
        return new Attempt(id, worker, sequence, started, checked(State.SUCCEEDED), time, "", null, null);
    }

    Attempt ended(AttemptEnd end, String why, ErrorKind failure, long time) {
        return new Attempt(id, worker, sequence, started, checked(State.after(end)), time, why, failure, null);
    }

    Attempt outputLost(String why) {
        return new Attempt(id, worker, sequence, started, checked(State.OUTPUT_LOST), ended, why, kind, origin);
    }

    private State checked(State next) {
        if (!state.mayBecome(next)) {
            throw new IllegalArgumentException(id + " is " + state + ", and cannot become " + next);
        }
        return next;
    }

    /** Another worker holds the output from now on. */
    Attempt heldBy(String holder, long since) {
        return new Attempt(id, holder, since, started, state, ended, message, kind, ranOn());
    }

    String ranOn() {
        return origin == null ? worker : origin;
    }
}
