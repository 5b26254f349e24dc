package io.rondo.jobmaster.client.protocol;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The workers that the master has given up while they had attempts or map outputs of a job. The master keeps that as the
 * message of each such attempt, from which a job's profile learns of it.
 *
 * @param names of the first few, in their order
 * @param attempts those that were running, and those whose outputs were lost
 * @param millis the longest time that one of them may have cost
 */
public record LostWorkers(List<String> names, int attempts, long millis) {
    private static final int MAX_NAMES = 10;

    /** The journals and histories of 0.6.0 and earlier lack the name. */
    private static final Pattern MESSAGE = Pattern.compile("its worker (?:(.+) )?is gone");

    /** @param worker ran the attempt, or has taken over its output */
    public static String message(String worker) {
        return "its worker " + worker + " is gone";
    }

    /** The worker with which an attempt or its output was lost; empty if it had another fate. */
    public static Optional<String> of(AttemptRun attempt) {
        if (attempt.outcome() != AttemptRun.Outcome.LOST && attempt.outcome() != AttemptRun.Outcome.OUTPUT_LOST) {
            return Optional.empty();
        }
        Matcher message = MESSAGE.matcher(attempt.message());
        return message.matches()
                ? Optional.of(message.group(1) == null ? attempt.worker() : message.group(1))
                : Optional.empty();
    }

    public LostWorkers plus(LostWorkers other) {
        return new LostWorkers(
                Stream.concat(names.stream(), other.names.stream())
                        .distinct()
                        .sorted()
                        .limit(MAX_NAMES)
                        .toList(),
                attempts + other.attempts,
                Math.max(millis, other.millis));
    }

    /** The names as a part of a sentence. */
    public String text() {
        return String.join(", ", names) + (names.size() == MAX_NAMES ? " and perhaps others" : "");
    }
}
