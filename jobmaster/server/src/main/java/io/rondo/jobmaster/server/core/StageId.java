package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import java.util.Objects;

/** Names a stage among those of all jobs. */
record StageId(String job, int number) implements Comparable<StageId> {
    static StageId of(AttemptId id) {
        return new StageId(id.job(), id.stage());
    }

    /** Written out, since the JVM takes milliseconds to link those of a record, and every start needs these. */
    @Override
    public boolean equals(Object other) {
        return other instanceof StageId that && Objects.equals(job, that.job) && number == that.number;
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hashCode(job) + number;
    }

    @Override
    public int compareTo(StageId other) {
        int order = job.compareTo(other.job);
        return order != 0 ? order : Integer.compare(number, other.number);
    }
}
