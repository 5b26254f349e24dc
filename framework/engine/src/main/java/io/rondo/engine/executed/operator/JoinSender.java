package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.KeyFilter;
import io.rondo.engine.executed.table.KeyHashes;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.util.Optional;

/** Sends one side of a join in chunks, with only the columns that the join and later steps need. */
final class JoinSender implements BatchOperator {
    private final Layout layout;
    private final BatchHost host;
    private final ChunkEmitter out;
    private final boolean onlyKeys;
    private final Optional<KeyFilter> filter;
    private final long[] hashes = new long[Column.BATCH_ROWS];
    private final int[] kept = new int[Column.BATCH_ROWS];
    private Emitter<Object, Object> size = (key, bytes) -> {};
    private long offered;

    /**
     * @param onlyKeys whether the join only asks if a key is there, so that its repetitions can stay behind
     * @param filter the keys of the other side, if rows without a match can stay behind
     */
    JoinSender(
            Layout layout,
            boolean onlyKeys,
            Optional<KeyFilter> filter,
            BatchHost host,
            Shuffle shuffle,
            Emitter<Object, Object> out) {
        this.layout = layout;
        this.host = host;
        this.out = new ChunkEmitter(layout.keys(), Schema.of(layout), shuffle, out);
        this.onlyKeys = onlyKeys;
        this.filter = filter;
    }

    @Override
    public void accept(Batch batch) throws IOException {
        Column[] keys = batch.joinKeys(layout.keys());
        Batch some = onlyKeys ? batch.withRows(kept, withoutRuns(keys, batch.rows(), batch.count())) : batch;
        if (filter.isPresent()) {
            some = some.withRows(kept, filter.get().passing(keys, some.rows(), some.count(), kept, hashes));
        }
        offered += batch.count();
        if (some.count() > 0) {
            out.add(Schema.concat(keys, some.values(layout.values())), some.rows(), some.count());
        }
    }

    private int withoutRuns(Column[] keys, int[] rows, int count) {
        kept[0] = rows[0];
        int found = 1;
        if (keys.length == 1 && keys[0] != null && keys[0].numbers != null && keys[0].nulls == null) {
            long[] numbers = keys[0].numbers;
            for (int i = 1; i < count; i++) {
                long difference = numbers[rows[i]] ^ numbers[rows[i - 1]];
                kept[found] = rows[i];
                found += (int) ((difference | -difference) >>> 63);
            }
            return found;
        }
        for (int i = 1; i < count; i++) {
            kept[found] = rows[i];
            found += KeyHashes.equal(keys, rows[i], keys, rows[i - 1]) ? 0 : 1;
        }
        return found;
    }

    @Override
    public void finish() throws IOException {
        out.flush();
        host.sent(offered);
        size.emit(TableWeight.CONTENT.key(), (double) out.tableBytes());
    }

    /** At the end, the emitter is told what the rows would take in a {@link JoinTable}. */
    void reportSizeTo(Emitter<Object, Object> planning) {
        size = planning;
    }
}
