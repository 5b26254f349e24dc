package io.rondo.commit.output;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;

/**
 * The cause of an error that the user can end by moving something away. Its message is the error's without the advice, for
 * a caller that gives its own.
 */
public final class Obstacle extends Exception {
    private static final long serialVersionUID = 1L;

    static final String UNPUBLISHED = "the job is committed, but its output cannot be published yet. ";

    /** @param problem has no full stop */
    private Obstacle(String problem, Throwable cause) {
        super(problem, cause);
    }

    /** Makes the refusal of an output. */
    static RondoException unusable(String problem) {
        return new RondoException(
                ErrorKind.USER, "output-unusable", problem + ". Move it away.", new Obstacle(problem, null));
    }

    /** A committed job cannot be refused any more, so it waits until the reason is gone. */
    static RondoException afterCommit(RondoException refusal) {
        return refusal.getCause() instanceof Obstacle obstacle
                ? blocking(UNPUBLISHED + obstacle.getMessage(), refusal)
                : new RondoException(
                        ErrorKind.RETRYABLE,
                        "destination-in-the-way",
                        UNPUBLISHED + refusal.getMessage() + " Publication then goes on by itself.",
                        refusal);
    }

    /** Makes the error of a publication that waits until the obstacle is gone. The cause may be null. */
    static RondoException blocking(String problem, Throwable cause) {
        return new RondoException(
                ErrorKind.RETRYABLE,
                "destination-in-the-way",
                problem + ". Move that away; publication then goes on by itself.",
                new Obstacle(problem, cause));
    }
}
