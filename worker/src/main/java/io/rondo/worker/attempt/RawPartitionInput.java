package io.rondo.worker.attempt;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.shuffle.RawPartition;
import io.rondo.engine.executed.merge.MultiPassMerge;
import io.rondo.engine.executed.operator.SourceOperator;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.util.Map;

/** The input of a task that reads its partition itself: one record, whose value is a cursor. */
final class RawPartitionInput implements TaskInput, RawPartition {
    private final TaskAttempt task;
    private final RunningAttempt attempt;
    private final ReadProgress read;
    private final MultiPassMerge merged;
    private final ByteView key = new ByteView();
    private final ByteView value = new ByteView();
    private long records;
    private boolean ended;
    /** It has passed through user code, which may have caught or wrapped it, but is not that code's failure. */
    private IOException failure;

    /** Fetches the segments, and blocks until all are there. */
    RawPartitionInput(TaskAttempt task, Shuffle shuffle, ShuffleInputs shuffles)
            throws IOException, InterruptedException {
        this.task = task;
        this.attempt = task.attempt();
        DataSettings settings = task.reserveMerge(shuffle);
        this.read = new ReadProgress(shuffles.partition(shuffle));
        this.merged = new MultiPassMerge(read.sources(), shuffle.receiving(task.plan()), settings, attempt.timer());
    }

    @Override
    public void feed(SourceOperator first) throws Exception {
        try (merged) {
            try {
                first.emit(attempt.id().task(), this);
            } catch (Exception | Error e) {
                check();
                throw task.failure(e);
            }
            check();
        }
    }

    private void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public boolean next() throws IOException {
        check();
        if (ended) {
            return false;
        }
        SegmentCursor record;
        try {
            record = records % AttemptTimer.SAMPLE == 1 ? timedNext() : merged.next();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
        if (record == null) {
            ended = true;
            return false;
        }
        attempt.checkCancelled();
        records++;
        key.set(record.key, 0, record.keyLength);
        value.set(record.valueBytes(), record.valueOffset, record.valueLength);
        return true;
    }

    private SegmentCursor timedNext() throws IOException {
        long before = attempt.timer().spent();
        SegmentCursor record = merged.next();
        attempt.timer().addSample(AttemptTimer.Work.MERGING, before);
        return record;
    }

    @Override
    public ByteView key() {
        return key;
    }

    @Override
    public ByteView value() {
        return value;
    }

    @Override
    public double fraction() {
        return read.fraction();
    }

    @Override
    public void count(Map<String, Long> counters) {
        counters.put("rondo.reduce-input-bytes", read.bytes());
        counters.put(PartitionInput.RECORDS, records);
    }
}
