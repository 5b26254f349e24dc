package io.rondo.worker.attempt;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** What an attempt gives its steps that work on batches, and what these have counted. For one thread. */
final class AttemptBatches implements BatchHost {
    private final TaskAttempt task;
    private final RunningAttempt attempt;
    private final ShuffleInputs shuffles;
    private final BroadcastTables tables;
    private final Map<Integer, Long> travelling = new HashMap<>();
    private long offered;
    private long records = -1;
    private long groups;

    AttemptBatches(TaskAttempt task, ShuffleInputs shuffles, BroadcastTables tables) {
        this.task = task;
        this.attempt = task.attempt();
        this.shuffles = shuffles;
        this.tables = tables;
    }

    @Override
    public Cursor cursor() {
        return attempt.position().cursor();
    }

    @Override
    public void failed() {
        attempt.position().keepCursor();
    }

    @Override
    public void failedAt(Object key) {
        task.failedAt(key);
    }

    @Override
    public Throwable unwritable(Object key, Object value, Throwable e) {
        return CheckedEmitter.failure(key, value, e);
    }

    @Override
    public void progress() {
        attempt.checkCancelled();
    }

    @Override
    public Path scratch() throws IOException {
        return task.scratch();
    }

    @Override
    public void spilled(long bytes) {
        attempt.timer().spilled(bytes);
    }

    @Override
    public void reserve(long bytes) {
        task.reserve(bytes);
    }

    @Override
    public void readAll(Shuffle shuffle, Visitor visitor) throws Exception {
        shuffles.readAll(shuffle, visitor);
    }

    @Override
    public <T> T shared(int operator, Class<T> type, Load<T> load) throws Exception {
        return tables.get(operator, type, load, attempt::checkCancelled);
    }

    @Override
    public void sent(Shuffle shuffle, long moreOffered, long moreTravelling) {
        offered += moreOffered;
        travelling.merge(shuffle.id(), moreTravelling, Long::sum);
    }

    @Override
    public void endRun(Shuffle shuffle) {
        task.spill(shuffle);
    }

    @Override
    public void received(long recordsSoFar, long groupsSoFar) {
        records = recordsSoFar;
        groups = groupsSoFar;
    }

    /** The records that the task has left for shuffles, beyond those that their emitters have counted. */
    long offered() {
        return offered;
    }

    /** The records of a shuffle's segments, beyond those that these have counted. */
    long travelling(Shuffle shuffle) {
        return travelling.getOrDefault(shuffle.id(), 0L);
    }

    /** Replaces the counts of chunks and buckets by those of records and groups. */
    void countInput(Map<String, Long> counters) {
        if (records >= 0) {
            counters.put(PartitionInput.RECORDS, records);
            counters.put(PartitionInput.GROUPS, groups);
        }
    }
}
