package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.GroupTable;
import io.rondo.engine.planned.physical.Fold;
import io.rondo.engine.recorded.aggregate.Spills;
import java.io.IOException;
import java.util.Arrays;

/**
 * Merges the states that the {@link FoldSender}s have sent. If a bucket's groups do not fit into the table, it is
 * emptied into an {@link Overflow} each time that it is full, whose buckets are then merged in the same way. No cut
 * helps a group whose values outgrow the table by themselves, so these spill.
 */
final class FoldReceiver extends ChunkReceiver {
    /** How often the table is weighed at least, while chunks of its own size arrive. */
    static final int WEIGHINGS = 4;

    private final Shape keys;

    private final GroupTable table;
    private final long maxBytes;
    private final Spills spills;
    private final BatchOperator next;
    private final Chunks chunks;
    private final ColumnBuffer decoded;
    private final KeyOrigins origins;
    private final FoldedRows results;
    private final Bucket bucket = new Bucket(1);

    private long unweighed;

    /** @param next takes the groups as {@link FoldedRows} gives them */
    FoldReceiver(Fold fold, long maxBytes, Spills spills, BatchHost host, BatchOperator next) {
        super(host);
        this.keys = fold.keys();
        this.table = GroupTable.ofStates(keys, fold.values(), fold.columnar());
        this.maxBytes = maxBytes;
        this.spills = spills;
        this.next = next;
        this.chunks = new Chunks(table.schema());
        this.decoded = new ColumnBuffer(table.schema().width(), Column.BATCH_ROWS);
        this.origins = new KeyOrigins(keys);
        this.results = new FoldedRows(table);
        host.reserve(maxBytes);
    }

    @Override
    void add(ByteView chunk) throws Exception {
        bucket.add(chunk);
    }

    @Override
    void end() throws Exception {
        bucket.end();
    }

    @Override
    public void close() throws IOException {
        bucket.close();
    }

    private final class Bucket implements AutoCloseable {
        private final int level;

        /** Null while all groups fit. */
        private Overflow overflow;

        /** Whether a group in the table has spilled its values. The table counts as full all the same. */
        private boolean outgrown;

        Bucket(int level) {
            this.level = level;
        }

        void add(ByteView chunk) throws Exception {
            host.progress();
            chunks.decodeAlone(chunk, decoded);
            Batch batch = origins.batch(decoded.columns(), decoded.size());
            table.group(batch.keysInAnyForm(keys), batch.rows(), batch.count(), true);
            Column[] states = Arrays.copyOfRange(decoded.columns(), keys.width(), decoded.columns().length);
            table.mergeStates(states, batch.rows(), batch.count(), batch.enter(host.cursor()));
            // One row may bring all values of a frequent key.
            unweighed += table.schema().varies() ? chunk.length : 0;
            if (unweighed > maxBytes / WEIGHINGS) {
                table.weighAgain();
                unweighed = 0;
            }
            boolean full = table.size() > 1 && (outgrown || table.bytes() > maxBytes);
            if (full || table.size() == 1) {
                outgrown |= table.spillLargeGroups(Math.max(Spills.MIN_BYTES, maxBytes), spills);
            }
            if (full && level <= Overflow.MAX_LEVEL) {
                overflow = overflow == null ? new Overflow(host, level, chunk) : overflow;
                spill();
            }
        }

        private void spill() throws IOException {
            overflow.write(keys, table.schema(), table.columns(), table.rows());
            table.clear();
            outgrown = false;
        }

        void end() throws Exception {
            if (overflow == null) {
                host.grouped(table.size());
                results.drain(host, next);
                return;
            }
            spill();
            for (int number = 0; number < Overflow.BUCKETS; number++) {
                try (Bucket smaller = new Bucket(level + 1)) {
                    overflow.read(number, smaller::add);
                    smaller.end();
                }
            }
            close();
        }

        @Override
        public void close() throws IOException {
            if (overflow != null) {
                overflow.close();
                overflow = null;
            }
        }
    }
}
