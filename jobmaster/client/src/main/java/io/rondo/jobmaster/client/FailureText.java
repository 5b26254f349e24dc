package io.rondo.jobmaster.client;

import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.Locale;

/** Tells people why a job did not succeed. */
public final class FailureText {
    private FailureText() {}

    /** The failure with the lines of the user's code, the position in the input, the worker and the end of the log. */
    public static String of(JobStatus status) {
        StringBuilder text = new StringBuilder(status.job())
                .append(' ')
                .append(status.state().name().toLowerCase(Locale.ROOT));
        Failure failure = status.failure();
        if (failure == null) {
            return text.append('.').toString();
        }
        text.append(": ").append(failure.message());
        append(text, "  where:   ", failure.where());
        append(text, "  attempt: ", failure.attempt());
        append(text, "  worker:  ", failure.worker());
        append(text, "  an earlier attempt failed first: ", failure.first());
        append(text, "  by:      ", failure.user());
        if (failure.log() != null && !failure.log().isBlank()) {
            text.append("\n  the end of its log:");
            failure.log().strip().lines().forEach(line -> text.append("\n    ").append(line));
        }
        return text.toString();
    }

    private static void append(StringBuilder text, String label, String value) {
        if (value != null && !value.isBlank()) {
            text.append('\n').append(label).append(value);
        }
    }
}
