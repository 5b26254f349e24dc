package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;

/**
 * Probes a table for a join whose results no batch can hold. Each goes on before the function is called again. A mutable
 * value is encoded, so each call gets one that no earlier call has changed.
 */
final class ObjectProbe implements BatchSink {
    private final JoinType type;
    private final Function2<Object, Object, Object> function;
    private final Layouts.Layout layout;
    private final JoinTable table;
    private final BatchHost host;
    private final Emitter<Object, Object> out;
    private final RowGetter keys;
    private final RowGetter probe;
    private final RowGetter build;
    private final long[] hashes = new long[Column.BATCH_ROWS];
    private final int[] matchedRows = new int[Column.BATCH_ROWS];
    private final int[] matchedKeys = new int[Column.BATCH_ROWS];

    ObjectProbe(Action.Join join, Layouts.Join layouts, JoinTable table, BatchHost host, Emitter<Object, Object> out) {
        this.type = join.type();
        this.function = join.function();
        this.layout = layouts.left();
        this.table = table;
        this.host = host;
        this.out = out;
        this.keys = layout.keys().getter();
        this.probe = layout.values().getter();
        this.build = layouts.right().values().getter();
        build.bind(table.values());
    }

    @Override
    public void accept(Batch batch) throws Exception {
        Column[] wanted = batch.joinKeys(layout.keys());
        int matches = table.find(wanted, batch.rows(), batch.count(), matchedRows, matchedKeys, hashes);
        keys.bind(wanted);
        probe.bind(batch.values(layout.values()));
        for (int i = 0, match = 0; i < batch.count(); i++) {
            int row = batch.rows()[i];
            batch.enter(host.cursor()).row = row;
            try {
                if (match < matches && matchedRows[match] == row) {
                    emitMatches(row, matchedKeys[match++]);
                } else if (type.keepsLeft()) {
                    out.emit(keys.get(row), type.filters() ? probe.get(row) : function.apply(probe.get(row), null));
                }
            } catch (Exception | Error e) {
                host.failedAt(keys.get(row));
                throw e;
            }
        }
    }

    private void emitMatches(int row, int key) throws Exception {
        if (type == JoinType.SEMI) {
            out.emit(keys.get(row), probe.get(row));
        } else if (!type.filters()) {
            for (int place = table.start(key); place < table.start(key + 1); place++) {
                host.progress();
                out.emit(keys.get(row), function.apply(probe.get(row), build.get(table.row(place))));
            }
        }
    }
}
