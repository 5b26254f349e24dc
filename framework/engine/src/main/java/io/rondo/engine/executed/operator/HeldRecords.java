package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.Shuffle;

/**
 * Records that wait in a shuffle for a lookup that was made of them. Each batch is a chunk, and they keep their order.
 *
 * <p>Computing them again instead would count twice in the program's counters.
 */
final class HeldRecords {
    private HeldRecords() {}

    static BatchOperator sender(OperatorContext context) {
        Layout layout = context.input();
        Shuffle shuffle = context.shuffle();
        int partition = context.ownPartition(shuffle.partitions());
        BatchHost host = context.batchHost();
        Emitter<Object, Object> out = context.objects();
        Chunks chunks = new Chunks(Schema.of(layout));
        return batch -> {
            Column[] columns = Schema.concat(batch.keys(layout.keys()), batch.values(layout.values()));
            out.emit(partition * shuffle.buckets(), chunks.encode(columns, batch.rows(), 0, batch.count()));
            host.sent(batch.count());
        };
    }

    static ChunkReceiver receiver(Layout layout, BatchHost host, BatchOperator next) {
        Chunks chunks = new Chunks(Schema.of(layout));
        ColumnBuffer decoded = new ColumnBuffer(Schema.of(layout).width(), Column.BATCH_ROWS);
        KeyOrigins origins = new KeyOrigins(layout.keys());
        return new ChunkReceiver(host) {

            @Override
            void add(ByteView chunk) throws Exception {
                decoded.clear();
                chunks.decode(chunk, decoded);

                next.accept(origins.batch(decoded.columns(), decoded.size()));
            }
        };
    }
}
