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
import java.util.Optional;

/**
 * The whole right side of a join.
 *
 * @param table empty if the side came as sorted records, and is too large as objects; it was measured as bytes, and is
 *     then joined as bytes
 */
record BroadcastSide(Optional<JoinTable> table) {
    /** @param maxBytes for a table of sorted records */
    static BroadcastSide load(Layout layout, Operation.HashJoin join, long maxBytes, BatchHost host) throws Exception {
        Schema schema = new Schema(List.of(layout.keys(), layout.values()));
        Optional<ColumnBuffer> all = join.right().inChunks()
                ? Optional.of(ofChunks(schema, join.right(), host))
                : ofRecords(layout, schema, join.right(), maxBytes, host);
        return new BroadcastSide(all.map(rows -> new JoinTable(
                layout.keys(), layout.values(), rows, join.join().type().filters())));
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

    private static Optional<ColumnBuffer> ofRecords(
            Layout layout, Schema schema, Shuffle shuffle, long maxBytes, BatchHost host) throws Exception {
        ColumnBuffer rows = new ColumnBuffer(schema.width(), Column.BATCH_ROWS);
        long[] bytes = {0};
        Collector collector = new Collector(layout, host, batch -> {
            Column[] columns = Schema.concat(batch.keys(layout.keys()), batch.values(layout.values()));
            rows.append(columns, batch.rows(), batch.count());
            bytes[0] += schema.weigh(columns, 0, batch.count()) + (long) JoinTable.ROW_OVERHEAD * batch.count();
        });
        Emitter<Object, Object> out = collector.emitter();
        ShuffleFormat format = shuffle.format();
        ByteInput in = new ByteInput();
        host.readAll(shuffle, (key, value) -> {
            if (bytes[0] <= maxBytes) {
                Object decoded = format.keys().read(in.reset(key.bytes, key.offset, key.length));
                out.emit(decoded, format.values().read(in.reset(value.bytes, value.offset, value.length)));
            }
        });
        collector.flush();
        return bytes[0] <= maxBytes ? Optional.of(rows) : Optional.empty();
    }
}
