package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.segment.BucketReader;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.Schema;
import java.io.IOException;
import java.util.List;

/** The rows of some segments, in the order in which they were written. */
public final class StoredRun implements Run {
    private final BucketReader reader;
    private final Chunks chunks;
    private final Column[] columns;

    public StoredRun(List<? extends SegmentSource> segments, Schema schema) {
        this.reader = new BucketReader(segments, 1);
        this.chunks = new Chunks(schema);
        this.columns = new Column[schema.width()];
    }

    @Override
    public int next() throws IOException {
        return reader.next() ? chunks.view(reader.chunk(), columns) : 0;
    }

    @Override
    public Column[] columns() {
        return columns;
    }

    @Override
    public void close() {
        reader.close();
    }
}
