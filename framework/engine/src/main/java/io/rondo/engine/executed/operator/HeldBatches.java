package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.shuffle.SortedBatch;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Copies of sorted batches that wait for later rows, first in, first out. Those beyond a few megabytes wait in a file. */
final class HeldBatches implements Closeable {
    private static final int MAX_BYTES = 4 << 20;

    interface Visitor {
        void accept(SortedBatch batch) throws Exception;
    }

    private final BatchHost host;
    private final int width;
    private final Chunks chunks;
    private final List<SortedBatch> inMemory = new ArrayList<>();
    private long bytes;

    /** Has each batch as a chunk, followed by its changes. Null while all are in memory. */
    private SpilledChunks file;

    HeldBatches(FlatRows flat, BatchHost host) {
        this.host = host;
        this.width = flat.width();
        this.chunks = new Chunks(flat.schema());
    }

    /** A batch that stays valid. */
    static SortedBatch copyOf(SortedBatch batch) {
        return copyInto(new ColumnBuffer(batch.columns().length, Column.BATCH_ROWS), batch);
    }

    private static SortedBatch copyInto(ColumnBuffer copy, SortedBatch batch) {
        copy.append(batch.columns(), Column.ALL_ROWS, batch.count());
        return new SortedBatch(copy.columns(), batch.changes().clone(), batch.count());
    }

    void add(SortedBatch batch) throws IOException {
        if (bytes < MAX_BYTES) {
            ColumnBuffer copy = new ColumnBuffer(width, Column.BATCH_ROWS);
            inMemory.add(copyInto(copy, batch));
            bytes += copy.bytes();
            return;
        }
        ByteView chunk = chunks.encode(batch.columns(), Column.ALL_ROWS, 0, batch.count());
        byte[] both = Arrays.copyOf(chunk.bytes, chunk.length + batch.count());
        System.arraycopy(batch.changes(), 0, both, chunk.length, batch.count());
        file = file == null ? new SpilledChunks(host, 1) : file;
        file.add(0, new ByteView(both));
    }

    /** Removes all batches. The visitor may keep them. */
    void release(Visitor visitor) throws Exception {
        for (SortedBatch batch : inMemory) {
            visitor.accept(batch);
        }
        if (file != null) {
            file.read(0, both -> {
                host.progress();
                ColumnBuffer rows = new ColumnBuffer(width, Column.BATCH_ROWS);
                chunks.decode(both, rows);
                byte[] changes = Arrays.copyOfRange(both.bytes, both.length - rows.size(), both.length);
                visitor.accept(new SortedBatch(rows.columns(), changes, rows.size()));
            });
        }
        close();
    }

    @Override
    public void close() throws IOException {
        SpilledChunks open = file;
        try (open) {
            inMemory.clear();
            bytes = 0;
            file = null;
        }
    }
}
