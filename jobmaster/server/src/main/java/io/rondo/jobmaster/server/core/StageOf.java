package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;

/** Names a stage among those of all jobs. */
record StageOf(String job, int number) implements Comparable<StageOf> {
    static StageOf attempt(AttemptId id) {
        return new StageOf(id.job(), id.stage());
    }

    @Override
    public int compareTo(StageOf other) {
        int order = job.compareTo(other.job);
        return order != 0 ? order : Integer.compare(number, other.number);
    }
}
