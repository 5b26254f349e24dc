package io.rondo.base.rpc;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.util.concurrent.CompletionException;

/** Converts the failures of handlers for callers. */
public final class RpcFailures {
    private RpcFailures() {}

    /** Returns a RondoException unchanged, and any other failure as INTERNAL. */
    public static RondoException toRondoException(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof RondoException known
                ? known
                : new RondoException(ErrorKind.INTERNAL, "internal", "The peer failed: " + cause, cause);
    }
}
