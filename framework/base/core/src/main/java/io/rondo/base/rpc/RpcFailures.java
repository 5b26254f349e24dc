package io.rondo.base.rpc;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

/** Converts the failures of handlers for callers. */
public final class RpcFailures {
    private RpcFailures() {}

    /**
     * Returns a RondoException unchanged. An executor that rejects work belongs to a closing daemon, which to its callers is
     * like a closed one. Any other failure is INTERNAL.
     */
    public static RondoException toRondoException(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof RejectedExecutionException) {
            return new RondoException(ErrorKind.RETRYABLE, ErrorCode.UNREACHABLE, "The peer is closing.", cause);
        }
        return cause instanceof RondoException known
                ? known
                : new RondoException(ErrorKind.INTERNAL, "internal", "The peer failed: " + cause, cause);
    }
}
