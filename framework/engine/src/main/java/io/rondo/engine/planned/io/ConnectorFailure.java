package io.rondo.engine.planned.io;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Carries what a source or a sink has thrown, so that an engine can tell it from its own failures. */
public final class ConnectorFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String connector;

    public ConnectorFailure(String connector, Exception cause) {
        super(connector + ": " + (isRefusal(cause) ? cause.getMessage() : cause), cause);
        this.connector = connector;
    }

    /** Calls the source or sink of this name. */
    public static <T> T calling(String connector, Callable<T> call) {
        try {
            return call.call();
        } catch (Exception e) {
            throw new ConnectorFailure(connector, e);
        }
    }

    /** The name of the source or sink. */
    public String connector() {
        return connector;
    }

    /** The error of a {@link Finding} that the job has not accepted, if that is the failure. */
    public Optional<RondoException> finding() {
        return getCause() instanceof RondoException known
                        && Finding.withCode(known.code()).isPresent()
                ? Optional.of(known)
                : Optional.empty();
    }

    /** Whether it says that the job cannot run. */
    public boolean isRefusal() {
        return isRefusal(getCause());
    }

    private static boolean isRefusal(Throwable e) {
        return e instanceof IllegalPlan;
    }

    /** Whether the other system may have failed for a time. Unchecked exceptions are taken for faults of the code. */
    public boolean isTransient() {
        return !(getCause() instanceof RuntimeException) || getCause() instanceof UncheckedIOException;
    }
}
