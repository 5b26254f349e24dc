package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.graph.Action;

/**
 * Probes a table for a join whose results no batch can hold. Each goes on before the function is called again. A mutable
 * value is encoded, so each call gets one that no earlier call has changed.
 */
final class ObjectProbe extends Matches implements BatchOperator {
    private final Layout layout;
    private final JoinTable table;
    private final BatchHost host;

    private final RowGetter keys;
    private final RowGetter probe;
    private final RowGetter build;
    private final long[] hashes = new long[Column.BATCH_ROWS];
    private final int[] matchedRows = new int[Column.BATCH_ROWS];
    private final int[] matchedKeys = new int[Column.BATCH_ROWS];

    private int row;

    // The places in the table of the row's remaining matches.
    private int place;
    private int end;
    private final boolean hasValues;

    ObjectProbe(Action.Join join, JoinLayout layouts, JoinTable table, BatchHost host, Emitter<Object, Object> out) {
        super(join, out);
        this.layout = layouts.left();
        this.table = table;
        this.hasValues = !join.type().filters();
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
            row = batch.rows()[i];
            batch.enter(host.cursor()).row = row;
            boolean hasMatch = match < matches && matchedRows[match] == row;
            if (hasMatch && hasValues) {
                place = table.start(matchedKeys[match]);
                end = table.start(matchedKeys[match] + 1);
            }
            match += hasMatch ? 1 : 0;
            try {
                emit(hasMatch);
            } catch (Exception | Error e) {
                host.failedAt(keys.get(row));
                throw e;
            }
        }
    }

    @Override
    Object key() {
        return keys.get(row);
    }

    @Override
    Object left() {
        return probe.get(row);
    }

    @Override
    boolean hasNext() {
        return place < end;
    }

    @Override
    Object next() {
        host.progress();
        return build.get(table.row(place++));
    }
}
