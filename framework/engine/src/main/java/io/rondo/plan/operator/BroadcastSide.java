package io.rondo.plan.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.plan.batch.Column;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.graph.ShuffleFormat;
import io.rondo.plan.stage.Layouts.Layout;
import io.rondo.plan.stage.Operation;
import io.rondo.plan.stage.Shuffle;
import io.rondo.plan.table.Chunks;
import io.rondo.plan.table.ColumnBuffer;
import io.rondo.plan.table.JoinTable;
import io.rondo.plan.table.Schema;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Loads the whole right side of a join into a table. */
final class BroadcastSide {
    private BroadcastSide() {}

    static JoinTable load(Layout layout, Operation.HashJoin join, BatchHost host) throws Exception {
        Shuffle shuffle = join.right();
        Schema schema = new Schema(List.of(layout.keys(), layout.values()));
        ColumnBuffer rows =
                shuffle.inChunks() ? ofChunks(schema, shuffle, host) : ofRecords(layout, schema, shuffle, host);
        return new JoinTable(
                layout.keys(), layout.values(), rows, join.join().type().filters());
    }

    /** Chunks are smaller than columns, so they are kept until the number of rows is known. */
    private static ColumnBuffer ofChunks(Schema schema, Shuffle shuffle, BatchHost host) throws Exception {
        Deque<ByteView> all = new ArrayDeque<>();
        host.readAll(shuffle, (bucket, chunk) -> all.add(new ByteView(chunk.copy())));
        ColumnBuffer rows = new ColumnBuffer(
                schema.width(), all.stream().mapToInt(Chunks::rowsOf).sum());
        Chunks chunks = new Chunks(schema);
        while (!all.isEmpty()) {
            host.progress();
            chunks.decode(all.remove(), rows);
        }
        return rows;
    }

    private static ColumnBuffer ofRecords(Layout layout, Schema schema, Shuffle shuffle, BatchHost host)
            throws Exception {
        ColumnBuffer rows = new ColumnBuffer(schema.width(), Column.BATCH_ROWS);
        Collector collector = new Collector(layout, host, batch -> {
            Column[] columns = Schema.concat(batch.keys(layout.keys()), batch.values(layout.values()));
            rows.append(columns, batch.rows(), batch.count());
        });
        Emitter<Object, Object> out = collector.emitter();
        ShuffleFormat format = shuffle.format();
        ByteInput in = new ByteInput();
        host.readAll(shuffle, (key, value) -> {
            Object decoded = format.keys().read(in.reset(key.bytes, key.offset, key.length));
            out.emit(decoded, format.values().read(in.reset(value.bytes, value.offset, value.length)));
        });
        collector.flush();
        return rows;
    }
}
