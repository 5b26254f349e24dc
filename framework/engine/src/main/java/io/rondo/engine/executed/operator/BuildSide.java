package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.shuffle.PartitionRecords;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.KeyFilter;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.plan.bytes.ByteInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Loads the whole right side of a join into a table. */
final class BuildSide {
    private static final int CHUNKS_PER_RANGE = 256;

    /** Until a table is loaded, it is taken to have this many bytes for each byte of its chunks. */
    private static final int EXPANSION = 4;

    private BuildSide() {}

    static JoinTable load(OperatorContext context, JoinType type, ParallelWork work) throws Exception {
        Layout layout = context.table();
        Shuffle shuffle = context.shuffle();
        List<SegmentSource> segments = context.batchHost().allSegments(shuffle);
        context.batchHost()
                .pinTable(
                        shuffle,
                        EXPANSION
                                * segments.stream()
                                        .mapToLong(SegmentSource::length)
                                        .sum());
        ColumnBuffer rows = shuffle.inChunks()
                ? ofChunks(layout, segments, context.batchHost(), work)
                : ofRecords(layout, segments, shuffle.format(context.plan()), context.batchHost());
        return new JoinTable(layout.keys(), layout.values(), rows, type.filters(), work);
    }

    /** A filter of the keys in a shuffle, which has the columns of the node's table. */
    static KeyFilter keys(OperatorContext context, Shuffle side) throws Exception {
        Layout layout = context.table();
        BatchHost host = context.batchHost();
        KeyFilter.Builder keys = new KeyFilter.Builder(layout.keys());
        if (side.inChunks()) {
            readChunks(host.allSegments(side), host, keys::add);
        } else {
            readRecords(
                    layout,
                    host.allSegments(side),
                    side.format(context.plan()),
                    host,
                    batch -> keys.add(batch.joinKeys(layout.keys()), batch.rows(), batch.count()));
        }
        return keys.build();
    }

    /** Reads the segments of a hashed shuffle. */
    private static void readChunks(List<SegmentSource> segments, BatchHost host, Consumer<ByteView> visitor)
            throws Exception {
        ByteView chunk = new ByteView();
        for (SegmentSource segment : segments) {
            try (SegmentCursor cursor = new SegmentCursor(segment)) {
                while (cursor.next(chunk)) {
                    host.progress();
                    visitor.accept(chunk);
                }
            }
        }
    }

    /** Chunks are smaller than columns, so they are kept until the number of rows is known. */
    private static ColumnBuffer ofChunks(Layout layout, List<SegmentSource> segments, BatchHost host, ParallelWork work)
            throws Exception {
        List<ByteView> all = new ArrayList<>();
        readChunks(segments, host, chunk -> all.add(new ByteView(chunk.copy())));
        int[] starts = new int[all.size() + 1];
        for (int i = 0; i < all.size(); i++) {
            starts[i + 1] = Math.addExact(starts[i], Chunks.rowsOf(all.get(i)));
        }
        ColumnBuffer rows = ColumnBuffer.ofSize(Schema.of(layout).width(), starts[all.size()]);
        work.forRanges(all.size(), CHUNKS_PER_RANGE, (from, to) -> {
            Chunks chunks = new Chunks(Schema.of(layout));
            for (int i = from; i < to; i++) {
                chunks.decode(all.set(i, null), rows, starts[i]);
            }
        });
        return rows;
    }

    private static Column[] columns(Batch batch, Layout layout) throws IOException {
        return Schema.concat(batch.keys(layout.keys()), batch.values(layout.values()));
    }

    private static ColumnBuffer ofRecords(
            Layout layout, List<SegmentSource> segments, ShuffleFormat format, BatchHost host) throws Exception {
        ColumnBuffer rows = new ColumnBuffer(Schema.of(layout).width(), Column.BATCH_ROWS);
        readRecords(
                layout,
                segments,
                format,
                host,
                batch -> rows.append(columns(batch, layout), batch.rows(), batch.count()));
        return rows;
    }

    private static void readRecords(
            Layout layout, List<SegmentSource> segments, ShuffleFormat format, BatchHost host, BatchOperator taker)
            throws Exception {
        Collector collector = new Collector(layout, host, taker);
        Emitter<Object, Object> out = collector.input();

        ByteInput in = new ByteInput();
        PartitionRecords.readEncoded(segments, (key, value) -> {
            Object decoded = format.keys().read(in.reset(key.bytes, key.offset, key.length));
            out.emit(decoded, format.values().read(in.reset(value.bytes, value.offset, value.length)));
        });
        collector.flush();
    }

    /** Measures what records would take in such a table. It stops when they are too many for one. */
    static final class Size implements BatchOperator {
        private final Layout layout;
        private final Schema schema;
        private final long limit;
        private final Emitter<Object, Object> out;
        private long bytes;
        private long headers;

        Size(Layout layout, long limit, Emitter<Object, Object> out) {
            this.out = out;
            this.layout = layout;
            this.schema = Schema.of(layout);
            this.limit = limit;
        }

        @Override
        public void accept(Batch batch) throws IOException {
            Column[] columns = columns(batch, layout);
            for (int i = 0; i < batch.count() && bytes - headers <= limit; i++) {
                bytes += schema.weigh(columns, batch.rows()[i], batch.rows()[i] + 1) + JoinTable.ROW_OVERHEAD;
                headers += schema.weighStringHeaders(columns, batch.rows()[i]);
            }
        }

        /**
         * The headers of strings count against the heap, but not against the limit for broadcasts. They can be most of a
         * table, and a join whose side is measured here would otherwise sort its large side.
         */
        @Override
        public void finish() {
            out.emit(TableWeight.CONTENT.key(), (double) (bytes - headers));
            out.emit(TableWeight.HEAP_ONLY.key(), (double) headers);
        }
    }
}
