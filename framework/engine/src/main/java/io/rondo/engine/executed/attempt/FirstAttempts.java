package io.rondo.engine.executed.attempt;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a task from building on the static state that an earlier attempt of it has left in this process, whether that attempt
 * failed, was cancelled or lost its output. For one job. Thread-safe.
 */
final class FirstAttempts {
    private record Start(Optional<String> value) {}

    private record Use(int stage, int task, String field) {}

    /** What each field held before the first attempt got a record. */
    private final Map<Use, Start> starts = new ConcurrentHashMap<>();

    /** To be called after {@code define} and {@code setup}, which may have reset the fields, and before the first record. */
    void requireSameStart(AttemptTask task, Map<String, Optional<String>> fields) {
        fields.forEach((field, value) -> {
            Start first = starts.putIfAbsent(new Use(task.stage().index(), task.index(), field), new Start(value));
            if (first != null && (value.isEmpty() || !value.equals(first.value()))) {
                Warnings.refuse(
                        Finding.STATE_ACROSS_TASKS,
                        "The task cannot run again: it depends on the static field " + field
                                + ", which is as an earlier attempt in this process has left it. Run the job again. So that"
                                + " a task can be repeated, keep the state in an instance, or in a variable of define.");
            }
        });
    }
}
