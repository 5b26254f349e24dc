package io.rondo.jobmaster.client.protocol;

import io.rondo.base.wire.Unsigned;
import java.util.Comparator;
import java.util.Locale;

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
        return String.format(Locale.ROOT, "%s-%05d-%d", StageKind.nameOf(stage), task, attempt);
    }

    @Override
    public String toString() {
        return job + "/" + name();
    }
}
