package io.rondo.engine.executed.attempt;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.shuffle.RawPartition;
import io.rondo.engine.executed.operator.SourceOperator;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.RowCursor;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.util.Map;

/** The input of a task that reads its partition itself: one record, whose value is a cursor. */
final class RawPartitionInput implements TaskInput, RawPartition {
    private final TaskAttempt task;
    private final AttemptState attempt;
    private final ReadProgress read;
    private final Partition partition;
    private final RowCursor<Object, Object> rows;
    private final ByteView key = new ByteView();
    private final ByteView value = new ByteView();
    private long records;

    /** Fetches the segments, and blocks until all are there. */
    RawPartitionInput(TaskAttempt task, Shuffle shuffle, ShuffleInputs shuffles)
            throws IOException, InterruptedException {
        this.task = task;
        this.attempt = task.attempt();
        DataSettings settings = task.settings(true);
        this.read = new ReadProgress(shuffles.partition(shuffle));
        this.partition = shuffles.open(read.sources(), shuffle, settings);
        this.rows = new RowCursor<>(partition, shuffle.receiving(task.plan()));
    }

    @Override
    public void feed(SourceOperator first) throws Exception {
        try {
            first.emit(task.index(), this);
        } catch (Exception | Error e) {
            throw task.failure(e);
        }
        partition.check();
    }

    @Override
    public boolean next() throws IOException {
        if (!rows.hasRow()) {
            return false;
        }
        attempt.checkCancelled();
        records++;
        rows.view(FlatRows.KEYS, key);
        rows.view(FlatRows.VALUES, value);
        rows.advance();
        return true;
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
        return read.fraction() * partition.passedOn();
    }

    @Override
    public void count(Map<String, Long> counters) {
        counters.put("rondo.reduce-input-bytes", read.bytes());
        counters.put(PartitionInput.RECORDS, records);
    }
}
