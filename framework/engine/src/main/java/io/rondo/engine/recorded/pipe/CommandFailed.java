package io.rondo.engine.recorded.pipe;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** A task's command has failed. The message says all, with the command's last lines of standard error. */
public final class CommandFailed extends IOException {
    private static final long serialVersionUID = 1L;
    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 10;

    CommandFailed(String message) {
        super(message);
    }

    /** The failure of a command that has caused this one, if any. */
    public static Optional<Throwable> behind(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(CommandFailed.class::isInstance)
                .findFirst();
    }
}
