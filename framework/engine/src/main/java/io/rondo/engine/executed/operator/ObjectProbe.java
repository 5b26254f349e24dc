package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;

/**
 * Probes a table for a join whose results no batch can hold. Each goes on before the function is called again. A mutable
 * value is encoded, so each call gets one that no earlier call has changed.
 */
final class ObjectProbe implements BatchOperator {
    private final JoinType type;
    private final Function2<Object, Object, Object> function;
    private final Emitter<Object, Object> out;
    private final Layout layout;
    private final JoinTable table;
    private final BatchHost host;

    private final RowGetter keys;
    private final RowGetter probe;
    private final RowGetter build;
    private final long[] hashes = new long[Column.BATCH_ROWS];
    private final int[] matchedRows = new int[Column.BATCH_ROWS];
    private final int[] matchedKeys = new int[Column.BATCH_ROWS];

    ObjectProbe(Action.Join join, JoinLayout layouts, JoinTable table, BatchHost host, Emitter<Object, Object> out) {
        this.type = join.type();
        this.function = join.function();
        this.out = out;
        this.layout = layouts.left();
        this.table = table;
        this.host = host;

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
            boolean hasMatch = match < matches && matchedRows[match] == row;
            try {
                switch (type.ofLeft(hasMatch)) {
                    case NOTHING -> {}
                    case ITSELF -> out.emit(keys.get(row), probe.get(row));
                    case PAIR_WITH_NULL -> out.emit(keys.get(row), function.apply(probe.get(row), null));
                    case PAIRS -> emitPairs(row, matchedKeys[match]);
                    case GROUPS -> throw new IllegalStateException("a cogroup has no result for a single record");
                }
            } catch (Exception | Error e) {
                host.failedAt(keys.get(row));
                throw e;
            }
            match += hasMatch ? 1 : 0;
        }
    }

    private void emitPairs(int row, int key) throws Exception {
        for (int place = table.start(key), end = table.start(key + 1); place < end; place++) {
            host.progress();
            Object match = build.get(table.row(place));
            out.emit(keys.get(row), function.apply(probe.get(row), match));
        }
    }
}
