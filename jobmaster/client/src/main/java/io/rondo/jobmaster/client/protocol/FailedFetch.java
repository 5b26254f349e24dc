package io.rondo.jobmaster.client.protocol;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The words for a map output that could not be fetched. The master keeps them as the message of the map's attempt, from
 * which its log and a job's diagnosis learn of the cause.
 */
public final class FailedFetch {
    public static final String ADVICE =
            "If that worker is running, its port is closed or its name is wrong; bin/check names the cause.";

    private static final Pattern MESSAGE = Pattern.compile("(a task on \\S+ could not fetch it from \\S+): ");

    private FailedFetch() {}

    /**
     * @param host of the task that fetched
     * @param address of the worker that holds the output
     * @param reason as the task has reported it
     */
    public static String message(String host, String address, String reason) {
        return "a task on " + host + " could not fetch it from " + address + ": " + reason;
    }

    /** The part of such a message that names the two sides, and holds no text of a job. Empty for other messages. */
    public static Optional<String> sidesIn(String message) {
        Matcher parts = MESSAGE.matcher(message);
        return parts.lookingAt() ? Optional.of(parts.group(1)) : Optional.empty();
    }
}
