package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.KeyFilter;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.graph.Action;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Makes the operators that drop rows before the joins which they would not outlast. No result depends on which of those rows a sieve
 * lets through, so it rests while it drops hardly any. That follows from the rows alone, and a repeated task does the same.
 */
final class Sieves implements BatchOperator {
    /** A sieve is judged after this many rows. */
    private static final int TRIAL_ROWS = 16 * Column.BATCH_ROWS;

    private static final double MAX_PASSING = 0.8;

    /** It tries again after so many rows, since a file may be sorted by what it tests. */
    private static final int RESTING_ROWS = 16 * TRIAL_ROWS;

    private final Mesh mesh;
    private final BatchOperator next;
    private final Shape rows;
    private final TaskHost host;
    private final int[] kept = new int[Column.BATCH_ROWS];
    private int tried;
    private int passed;
    private int resting;
    private long dropped;

    interface Mesh {
        /** Lists the rows that stay, and returns how many these are. */
        int passing(Batch batch, int[] kept) throws IOException;
    }

    private Sieves(Mesh mesh, OperatorContext context) {
        this.mesh = mesh;
        this.rows = context.input().values();
        this.next = context.batches();
        this.host = context.host();
    }

    static BatchOperator byRanges(OperatorContext context) {
        Shape rows = context.input().values();
        Ranges ranges = context.task()
                .graph()
                .rangesOf(context.action(Action.Read.class).input());
        return ranges.components().stream().allMatch(rows::has)
                ? new Sieves(new RangeMesh(ranges, rows), context)
                : context.batches();
    }

    static BatchOperator byKeys(OperatorContext context) throws Exception {
        KeyFilter filter = JoinOperators.keyFilter(context).orElse(null);
        if (filter == null) {
            return context.batches();
        }
        Shape shape = context.table().keys();
        List<Integer> components = context.node().keyFilter().orElseThrow().components();
        long[] hashes = new long[Column.BATCH_ROWS];
        Mesh mesh = (batch, kept) -> {
            Column[] keys = new Column[shape.width()];
            for (int i = 0; i < components.size(); i++) {
                keys[i] = batch.values().get(components.get(i), batch.rows(), batch.count());
            }
            return filter.passing(batch.withKeys(keys).joinKeys(shape), batch.rows(), batch.count(), kept, hashes);
        };
        return new Sieves(mesh, context);
    }

    @Override
    public void accept(Batch batch) throws Exception {
        // The functions may do anything with a row that is itself null.
        if (resting > 0 || hasNullRow(batch)) {
            resting = Math.max(0, resting - batch.count());
            next.accept(batch);
            return;
        }
        int count = mesh.passing(batch, kept);
        dropped += batch.count() - count;
        tried += batch.count();
        passed += count;
        if (tried >= TRIAL_ROWS) {
            resting = passed > MAX_PASSING * tried ? RESTING_ROWS : 0;
            tried = 0;
            passed = 0;
        }
        if (count > 0) {
            next.accept(batch.withRows(kept, count));
        }
    }

    private boolean hasNullRow(Batch batch) throws IOException {
        Column nulls = batch.values().get(rows.width() - 1, batch.rows(), batch.count());
        return nulls != null && Arrays.stream(batch.rows(), 0, batch.count()).anyMatch(row -> rows.isNull(nulls, row));
    }

    @Override
    public void finish() {
        host.count(CounterNames.SIEVED_RECORDS, dropped);
    }
}
