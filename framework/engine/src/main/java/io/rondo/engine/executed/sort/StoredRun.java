package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.segment.BucketReader;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.Schema;
import java.io.IOException;
import java.util.List;

/** The rows of some segments, in the order in which they were written. */
public final class StoredRun implements Run {
    private final BucketReader reader;
    private final Chunks chunks;
    private final ColumnBuffer rows;

    public StoredRun(List<? extends SegmentSource> segments, Schema schema) {
        this.reader = new BucketReader(segments, 1);
        this.chunks = new Chunks(schema);
        this.rows = new ColumnBuffer(schema.width(), Column.BATCH_ROWS);
    }

    @Override
    public int next() throws IOException {
        rows.clear();
        if (reader.next()) {
            chunks.decode(reader.chunk(), rows);
        }
        return rows.size();
    }

    @Override
    public Column[] columns() {
        return rows.columns();
    }

    @Override
    public void close() {
        reader.close();
    }
}
