package io.rondo.jobmaster.client.protocol;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a running attempt does at this moment.
 *
 * @param state of its thread, with the lock that it waits for; or why there are no frames
 * @param frames the innermost first
 * @param heap empty if its process was not reached
 */
public record TaskStack(AttemptId attempt, String state, List<String> frames, Optional<HeapUse> heap) {
    public TaskStack {
        state = Objects.requireNonNullElse(state, "");
    }

    public static TaskStack notRunning(AttemptId attempt) {
        return new TaskStack(attempt, "not started yet, or just ended", List.of(), Optional.empty());
    }

    public static TaskStack unanswered(AttemptId attempt) {
        return new TaskStack(
                attempt,
                "no answer: its process may be collecting garbage, or its worker is unreachable",
                List.of(),
                Optional.empty());
    }
}
