package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.stage.Layouts.Layout;
import io.rondo.engine.planned.stage.Shuffle;

/**
 * Records that wait in a shuffle for a lookup that was made of them. Each batch is a chunk, and they keep their order.
 *
 * <p>Computing them again instead would count twice in the program's counters.
 */
final class HeldRecords {
    private HeldRecords() {}

    /** @param partition the one that gets all records of this task */
    static BatchSink sender(
            Layout layout, Shuffle shuffle, int partition, BatchHost host, Emitter<Object, Object> out) {
        Chunks chunks = new Chunks(Schema.of(layout), shuffle.compact());
        return batch -> {
            Column[] columns = Schema.concat(batch.keys(layout.keys()), batch.values(layout.values()));
            out.emit(partition * shuffle.buckets(), chunks.encode(columns, batch.rows(), 0, batch.count()));
            host.sent(shuffle, batch.count() - 1, batch.count() - 1);
        };
    }

    static ChunkReceiver receiver(Layout layout, BatchHost host, BatchSink next) {
        Chunks chunks = new Chunks(Schema.of(layout));
        ColumnBuffer decoded = new ColumnBuffer(Schema.of(layout).width(), Column.BATCH_ROWS);
        KeyOrigins origins = new KeyOrigins(layout.keys());
        return new ChunkReceiver(host) {
            private long records;

            @Override
            void add(ByteView chunk) throws Exception {
                decoded.clear();
                chunks.decode(chunk, decoded);
                records += decoded.size();
                host.received(records, 1);
                next.accept(origins.batch(decoded.columns(), decoded.size()));
            }
        };
    }
}
