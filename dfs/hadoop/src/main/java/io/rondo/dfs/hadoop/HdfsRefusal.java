package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import org.apache.hadoop.hdfs.protocol.QuotaExceededException;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.AccessControlException;

/**
 * A missing right or a full quota, in the one line in which HDFS names the user, the path and what is lacking. It has no
 * cause, since the messages of Hadoop's exceptions contain the name node's stack trace.
 */
public final class HdfsRefusal extends AccessDeniedException {
    private static final long serialVersionUID = 1L;

    private HdfsRefusal(String reason) {
        super(null, null, reason);
    }

    static <T> T translate(HadoopExceptions.Call<T> call) throws IOException {
        try {
            return call.run();
        } catch (IOException e) {
            throw translate(e);
        }
    }

    /** Returns any other failure as it is. */
    public static IOException translate(IOException failure) {
        IOException e = failure instanceof RemoteException remote ? remote.unwrapRemoteException() : failure;
        if (e instanceof AccessControlException) {
            return new HdfsRefusal(
                    firstLine(e)
                            + ". Grant that user the right, or choose another path (a cluster's jobs use HDFS as the workers' user)");
        }
        return e instanceof QuotaExceededException
                ? new HdfsRefusal(firstLine(e) + ". Remove something, or have the quota raised")
                : failure;
    }

    private static String firstLine(IOException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // messages quote it, and the name of the class tells a user nothing
    public String toString() {
        return getMessage();
    }
}
