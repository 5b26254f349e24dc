package io.rondo.mapreduce.task;

import io.rondo.base.text.Excerpt;
import java.io.IOException;
import java.io.InterruptedIOException;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapreduce.RecordWriter;

/** What the loops of maps and reduces have in common. */
final class Steps {
    private static final int MAX_KEY_CHARS = 200;

    private Steps() {}

    interface Step {
        void run() throws Exception;
    }

    /** Runs both, whatever happens. The first failure counts, since a second usually follows from it. */
    static void thenClose(Step work, Step close) throws Exception {
        try {
            work.run();
        } catch (Exception | Error e) {
            closeAfter(e, close);
            throw e;
        }
        close.run();
    }

    static void closeAfter(Throwable failure, Step close) {
        try {
            close.run();
        } catch (Exception | Error later) {
            if (later != failure) {
                failure.addSuppressed(later);
            }
        }
    }

    static OutputCollector<Object, Object> forOldApi(RecordWriter<Object, Object> writer) {
        return (key, value) -> {
            try {
                writer.write(key, value);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw (IOException) new InterruptedIOException("The attempt was interrupted.").initCause(e);
            }
        };
    }

    /** A user's {@code toString} may fail too, and must not hide the original failure. */
    static String shown(Object keyOrSplit) {
        try {
            return Excerpt.shortened(String.valueOf(keyOrSplit), MAX_KEY_CHARS);
        } catch (RuntimeException | Error e) {
            return "of class " + keyOrSplit.getClass().getName();
        }
    }
}
