package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.Crew;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.stage.Layouts.Layout;
import io.rondo.engine.planned.stage.Operation;
import io.rondo.engine.planned.stage.Shuffle;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.plan.bytes.ByteInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The whole right side of a join.
 *
 * @param table empty if the side came as sorted records, and is too large as objects; it was measured as bytes, and is
 *     then joined as bytes
 */
record BroadcastSide(Optional<JoinTable> table) {
    private static final int CHUNKS_PER_RANGE = 256;

    /** @param maxBytes for a table of sorted records */
    static BroadcastSide load(Layout layout, Operation.HashJoin join, long maxBytes, BatchHost host, Crew crew)
            throws Exception {
        Optional<ColumnBuffer> all = join.right().inChunks()
                ? Optional.of(ofChunks(layout, join.right(), host, crew))
                : ofRecords(layout, join.right(), maxBytes, host);
        return new BroadcastSide(all.map(rows -> new JoinTable(
                layout.keys(), layout.values(), rows, join.join().type().filters(), crew)));
    }

    /** Chunks are smaller than columns, so they are kept until the number of rows is known. */
    private static ColumnBuffer ofChunks(Layout layout, Shuffle shuffle, BatchHost host, Crew crew) throws Exception {
        List<ByteView> all = new ArrayList<>();
        host.readAll(shuffle, (bucket, chunk) -> all.add(new ByteView(chunk.copy())));
        int[] starts = new int[all.size() + 1];
        for (int i = 0; i < all.size(); i++) {
            starts[i + 1] = Math.addExact(starts[i], Chunks.rowsOf(all.get(i)));
        }
        ColumnBuffer rows = ColumnBuffer.ofSize(schemaOf(layout).width(), starts[all.size()]);
        crew.forRanges(all.size(), CHUNKS_PER_RANGE, (from, to) -> {
            Chunks chunks = new Chunks(schemaOf(layout));
            for (int i = from; i < to; i++) {
                chunks.decode(all.set(i, null), rows, starts[i]);
            }
        });
        return rows;
    }

    private static Schema schemaOf(Layout layout) {
        return new Schema(List.of(layout.keys(), layout.values()));
    }

    private static Optional<ColumnBuffer> ofRecords(Layout layout, Shuffle shuffle, long maxBytes, BatchHost host)
            throws Exception {
        Schema schema = schemaOf(layout);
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
