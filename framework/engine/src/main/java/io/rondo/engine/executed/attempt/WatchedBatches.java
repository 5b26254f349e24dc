package io.rondo.engine.executed.attempt;

import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.resources.AttemptTimer;
import java.io.IOException;
import java.util.BitSet;

/**
 * A reader whose columns are decoded in the midst of a task's steps. Their time counts as reading, and their failure is
 * kept, so that it is not taken for one of the user's code.
 */
final class WatchedBatches implements BatchReader {
    private final BatchReader reader;
    private final AttemptTimer timer;
    private Exception failure;

    WatchedBatches(BatchReader reader, AttemptTimer timer) {
        this.reader = reader;
        this.timer = timer;
    }

    @Override
    public Class<?> rowClass() {
        return reader.rowClass();
    }

    @Override
    public void select(BitSet components) {
        reader.select(components);
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.READING);
        int count = reader.nextBatch(rows);
        timer.switchTo(before);
        return count;
    }

    @Override
    public Column column(int component, int[] rows, int count) throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.READING);
        try {
            return reader.column(component, rows, count);
        } catch (IOException | RuntimeException e) {
            failure = e;
            throw e;
        } finally {
            timer.switchTo(before);
        }
    }

    @Override
    public long key(int row) {
        return reader.key(row);
    }

    @Override
    public long offset(int row) {
        return reader.offset(row);
    }

    @Override
    public IOException refusal(int row, Throwable cause) {
        IOException refusal = reader.refusal(row, cause);
        failure = refusal;
        return refusal;
    }

    /** Null if the reader has not failed. */
    Exception failure() {
        return failure;
    }
}
