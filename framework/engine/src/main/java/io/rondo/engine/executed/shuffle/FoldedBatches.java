package io.rondo.engine.executed.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.sort.Run;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;

/** The batches of a partition with one row for each key, whose value is all values of the key folded into one. */
final class FoldedBatches {
    private final RowCursor<Object, Object> rows;
    private final Codec<Object> codec;
    private final Column keys = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private final Column values = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private final byte[] changes = new byte[Column.BATCH_ROWS];

    FoldedBatches(Partition partition, ShuffleShape<Object, Object> shape) {
        this.rows = new RowCursor<>(partition, shape);
        this.codec = shape.values();
        values.packed = keys.packed;
    }

    /** As {@link Partition#nextBatch}. */
    SortedBatch next() throws IOException {
        ByteOutput out = keys.packed;
        ByteView key = new ByteView();
        int count = 0;
        for (out.position = 0; count < Column.BATCH_ROWS && out.position <= Run.BATCH_BYTES && rows.hasRow(); count++) {
            int start = out.position;
            changes[count] = rows.change();
            rows.view(FlatRows.KEYS, key);
            out.write(key.bytes, key.offset, key.length);
            codec.write(rows.take(), out);
            keys.numbers[count] = Column.span(start, start + key.length);
            values.numbers[count] = Column.span(start + key.length, out.position);
        }
        return count == 0 ? null : new SortedBatch(new Column[] {keys, values}, changes, count);
    }
}
