package io.rondo.mapreduce.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.util.function.Supplier;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.AccessControlException;

/** Turns the master's errors into those that Hadoop's clients expect. */
final class MasterCalls {
    private MasterCalls() {}

    static <T> T ask(Supplier<T> call) throws IOException {
        try {
            return call.get();
        } catch (RondoException e) {
            // In this form, mapred job prints a refusal without a stack trace.
            throw e.is(ErrorCode.ACCESS_DENIED)
                    ? new RemoteException(AccessControlException.class.getName(), e.getMessage())
                    : new IOException(e.getMessage(), e);
        }
    }
}
