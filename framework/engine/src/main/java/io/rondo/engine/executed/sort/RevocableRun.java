package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.Revocable;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.table.FlatRows;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A sort's rows in memory, with the grant that pays for them. If the grant is revoked, the unread rows move to a file, and
 * come from there in the same batches. This object's monitor guards its state, since any thread may revoke it.
 */
final class RevocableRun extends ComputedRun implements Revocable {
    private final FlatRows flat;
    private final WorkerMemory.Share share;
    private final PagedBytes file;
    private long granted;

    /** Null after the last row. */
    private ComputedRun rest;

    private IOException failure;

    /** The spill that the attempt's timer has not been told of, or null. */
    private volatile SegmentWriter.Written uncounted;

    RevocableRun(SortedRun rows, long granted, FlatRows flat, DataSettings settings) {
        super(flat.width());
        this.rest = rows;
        this.granted = granted;
        this.flat = flat;
        this.share = settings.share();
        this.file = PagedBytes.onDisk(settings.scratch());
    }

    @Override
    synchronized int fill(Column[] batch) throws IOException {
        if (failure != null) {
            throw failure;
        }
        int count = rest == null ? 0 : rest.fill(batch);
        if (count == 0) {
            release();
        }
        return count;
    }

    @Override
    public synchronized void revoke() {
        if (granted == 0 || failure != null) {
            return;
        }
        try {
            SegmentWriter.Written written = Sorter.write(rest, flat, file, () -> {});
            file.seal();
            release();
            // A merge of one run compares no keys, and only copies the rows.
            rest = new MergedRun(
                    List.of(new StoredRun(List.of(written.source()), flat.schema())), flat.width(), Optional.empty());
            uncounted = written;
        } catch (IOException | RuntimeException | Error e) {
            failure = new IOException("a sort could not spill its rows to make room for a table: " + e, e);
        }
    }

    /** Counts the spill, if there has been one since the last call. For the attempt's thread. */
    void count(AttemptTimer timer) {
        SegmentWriter.Written spill = uncounted;
        if (spill != null) {
            uncounted = null;
            timer.spilledSorted(spill.source().length(), spill.rows());
        }
    }

    private void release() throws IOException {
        Run open = rest;
        try (open) {
            rest = null;
            share.unregister(this);
            share.release(granted);
            granted = 0;
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try (file) {
            release();
        }
    }
}
