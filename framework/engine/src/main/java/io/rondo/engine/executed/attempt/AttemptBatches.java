package io.rondo.engine.executed.attempt;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What an attempt gives its steps that work on batches, and what these have counted. For one thread. */
final class AttemptBatches implements BatchHost {
    private final TaskAttempt task;
    private final AttemptState attempt;
    private final ShuffleInputs shuffles;
    private final BroadcastTables tables;

    private long offered;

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
        return CheckedEmitter.failure(attempt, key, value, e);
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
    public DataSettings sortSettings() {
        return task.settings(true);
    }

    @Override
    public void pinTable(Shuffle shuffle, long bytes) {
        task.pinTable(shuffle, bytes);
    }

    @Override
    public List<SegmentSource> allSegments(Shuffle shuffle) throws Exception {
        return shuffles.allSegments(shuffle);
    }

    @Override
    public <T> T shared(int operator, Class<T> type, Load<T> load) throws Exception {
        return tables.get(operator, type, load, attempt::checkCancelled);
    }

    @Override
    public void sent(long records) {
        offered += records;
    }

    @Override
    public void grouped(long more) {
        groups += more;
    }

    /** The records that the task has left for shuffles, beyond those that their emitters have counted. */
    long offered() {
        return offered;
    }

    /** Gives the groups of a partition that has come as chunks. */
    void countInput(Map<String, Long> counters) {
        if (groups > 0) {
            counters.put(PartitionInput.GROUPS, groups);
        }
    }
}
