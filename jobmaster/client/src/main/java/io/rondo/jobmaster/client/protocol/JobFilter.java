package io.rondo.jobmaster.client.protocol;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Chooses jobs for a list. An empty part matches all jobs.
 *
 * @param name a part of the job's name, in any case
 */
public record JobFilter(String user, List<JobState> states, String name) {
    public static final JobFilter ALL = new JobFilter("", List.of(), "");

    /** The states by which people filter. {@code running} stands for all states of an unfinished job. */
    public static final List<String> STATES = List.of("running", "succeeded", "failed", "killed");

    private static final int SEARCHED_CHARACTERS = 200;

    public JobFilter {
        user = Objects.requireNonNullElse(user, "");
        states = states.stream().distinct().toList();
        name = searched(name);
    }

    /** Throws USER {@code bad-filter} unless {@code state} is empty or one of {@link #STATES}. */
    public static JobFilter of(String user, String state, String name) {
        List<JobState> states = Stream.of(JobState.values())
                .filter(one -> state.equalsIgnoreCase(one.isFinal() ? one.name() : "running"))
                .toList();
        if (states.isEmpty() && !state.isEmpty()) {
            throw RondoException.user(
                    ErrorCode.BAD_FILTER,
                    "There is no state " + state + ". Use one of: " + String.join(", ", STATES) + ".");
        }
        return new JobFilter(user, states, name);
    }

    /** The part of a name that is searched: its beginning, in lower case. */
    public static String searched(String name) {
        String lower = Objects.requireNonNullElse(name, "").toLowerCase(Locale.ROOT);
        return lower.codePointCount(0, lower.length()) <= SEARCHED_CHARACTERS
                ? lower
                : lower.substring(0, lower.offsetByCodePoints(0, SEARCHED_CHARACTERS));
    }

    public boolean matches(String jobUser, JobState jobState, String jobName) {
        return (user.isEmpty() || user.equals(jobUser))
                && (states.isEmpty() || states.contains(jobState))
                && searched(jobName).contains(name);
    }

    /** Whether a job in the history can match. */
    public boolean allowsFinished() {
        return states.isEmpty() || states.stream().anyMatch(JobState::isFinal);
    }
}
