package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;

/** Names a stage among those of all jobs. */
record StageId(String job, int number) implements Comparable<StageId> {
    static StageId of(AttemptId id) {
        return new StageId(id.job(), id.stage());
    }

    @Override
    public int compareTo(StageId other) {
        int order = job.compareTo(other.job);
        return order != 0 ? order : Integer.compare(number, other.number);
    }
}
