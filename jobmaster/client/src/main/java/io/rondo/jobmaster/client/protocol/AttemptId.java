package io.rondo.jobmaster.client.protocol;

import io.rondo.base.error.RondoException;
import io.rondo.base.text.Excerpt;
import io.rondo.base.wire.Unsigned;
import io.rondo.engine.planned.physical.TaskNames;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The id of an attempt. It is unique, since the master journals the number before it assigns the attempt. Ordered by
 * job, stage, task and attempt.
 *
 * @param stage the number of the stage within its job
 */
public record AttemptId(String job, @Unsigned int stage, int task, int attempt) implements Comparable<AttemptId> {
    private static final Comparator<AttemptId> ORDER = Comparator.comparing(AttemptId::job)
            .thenComparingInt(AttemptId::stage)
            .thenComparingInt(AttemptId::task)
            .thenComparingInt(AttemptId::attempt);

    /** Throws if there is no such stage. */
    public AttemptId {
        StageKind.of(stage);
    }

    /** The kind of the attempt's stage. */
    public StageKind kind() {
        return StageKind.of(stage);
    }

    @Override
    public int compareTo(AttemptId other) {
        return ORDER.compare(this, other);
    }

    /** The name within the job, for messages and files: {@code map-00003-0}. */
    public String name() {
        return TaskNames.attempt(StageKind.nameOf(stage), task, attempt);
    }

    /**
     * Selects the attempt {@code map-00003-0}, those of the task {@code map-00003}, or those of the stage {@code map}.
     * The empty name selects all. Throws USER {@code no-such-attempt} for a name of another form.
     */
    public static Predicate<AttemptId> selector(String name) {
        if (name.isEmpty()) {
            return id -> true;
        }
        if (!name.matches("[a-z]+\\d{0,9}(-\\d{1,9}){0,2}")) {
            throw RondoException.user(
                    "no-such-attempt",
                    Excerpt.shortened(name, 100)
                            + " is not the name of an attempt, a task or a stage, such as map-00003-0, map-00003 or map.");
        }
        String[] parts = name.split("-", -1);
        int task = parts.length > 1 ? Integer.parseInt(parts[1]) : -1;
        int attempt = parts.length > 2 ? Integer.parseInt(parts[2]) : -1;
        return id -> (task < 0 || id.task == task)
                && (attempt < 0 || id.attempt == attempt)
                && StageKind.nameOf(id.stage).equals(parts[0]);
    }

    /** Written out, since the JVM takes milliseconds to link those of a record, and every start needs these. */
    @Override
    public boolean equals(Object other) {
        return other instanceof AttemptId that
                && Objects.equals(job, that.job)
                && stage == that.stage
                && task == that.task
                && attempt == that.attempt;
    }

    @Override
    public int hashCode() {
        return 31 * (31 * (31 * Objects.hashCode(job) + stage) + task) + attempt;
    }

    @Override
    public String toString() {
        return job + "/" + name();
    }
}
