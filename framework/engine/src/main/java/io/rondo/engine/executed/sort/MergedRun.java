package io.rondo.engine.executed.sort;

import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Merges sorted runs with a tree of losers (Knuth, TAOCP 3, 5.4.1) over cached key prefixes. Equal keys keep the order of
 * their runs. The tree only notes which rows win. They are copied later, column by column.
 */
final class MergedRun extends ComputedRun {
    private final Run[] runs;

    // By run: its batch, the rows of that batch, and the one that is in the tree. A run without rows has ended.
    private final Column[][] batches;
    private final int[] counts;
    private final int[] rows;

    /** By run: the first and second eight bytes of its key, with the sign flipped so that they compare as signed. */
    private final long[] firsts;

    private final long[] seconds;

    /** tree[0] is the winner; tree[i] is the loser of the match at node i. */
    private final int[] tree;

    /** Null if the keys' bytes sort. Otherwise no prefix is cached, so that each match is a tie which this order breaks. */
    private final EncodedOrder order;

    /** By column: an empty column of its form, once a run has had it. */
    private final Column[] forms;

    // Where each row of the merged batch comes from.
    private final int[] wonRuns = new int[Column.BATCH_ROWS];
    private final int[] wonRows = new int[Column.BATCH_ROWS];

    private boolean started;

    /** @param order empty for that of the keys' bytes */
    MergedRun(List<Run> runs, int width, Optional<EncodedOrder> order) {
        super(width);
        this.runs = runs.toArray(new Run[0]);
        this.order = order.orElse(null);
        this.batches = new Column[runs.size()][];
        this.counts = new int[runs.size()];
        this.rows = new int[runs.size()];
        this.firsts = new long[runs.size()];
        this.seconds = new long[runs.size()];
        this.tree = new int[runs.size()];
        this.forms = new Column[width];
    }

    /** Whether the keys have an order of their own. */
    boolean callsOrder() {
        return order != null;
    }

    @Override
    int fill(Column[] merged) throws IOException {
        if (runs.length == 0) {
            return 0;
        } else if (!started) {
            started = true;
            build();
        }
        int count = 0;
        int copied = 0;
        for (long bytes = 0; count < Column.BATCH_ROWS && bytes <= BATCH_BYTES && counts[tree[0]] > 0; ) {
            int run = tree[0];
            wonRuns[count] = run;
            wonRows[count++] = rows[run];
            bytes += Run.textBytes(batches[run], rows[run]);
            if (++rows[run] == counts[run]) {
                copy(merged, copied, count);
                copied = count;
                load(run);
            }
            cacheKey(run);
            replay(run);
        }
        copy(merged, copied, count);
        return count;
    }

    private void load(int run) throws IOException {
        counts[run] = runs[run].next();
        batches[run] = runs[run].columns();
        rows[run] = 0;
        for (int i = 0; i < forms.length; i++) {
            if (forms[i] == null && batches[run][i] != null) {
                forms[i] = batches[run][i].alike(0);
            }
        }
    }

    private void copy(Column[] merged, int from, int to) {
        for (int i = 0; i < merged.length; i++) {
            if (merged[i] == null && forms[i] != null) {
                merged[i] = forms[i].alike(Column.BATCH_ROWS);
            }
            if (merged[i] != null) {
                copy(merged[i], i, from, to);
            }
        }
    }

    private void copy(Column target, int column, int from, int to) {
        ByteOutput texts = target.packed;
        if (texts != null && from == 0) {
            texts.position = 0;
        }
        for (int i = from; i < to; i++) {
            Column source = batches[wonRuns[i]][column];
            int row = wonRows[i];
            if (source == null) {
                target.setNumber(i, 0);
            } else if (source.nulls != null && source.nulls[row]) {
                target.numbers[i] = 0;
                target.setNull(i);
            } else if (texts == null) {
                target.setNumber(i, source.numbers[row]);
            } else {
                int start = texts.position;
                texts.write(source.packed.bytes, source.start(row), source.length(row));
                target.setNumber(i, Column.span(start, texts.position));
            }
        }
    }

    private void cacheKey(int run) {
        if (counts[run] == 0) {
            firsts[run] = Long.MAX_VALUE;
            seconds[run] = Long.MAX_VALUE;
        } else if (order == null) {
            Column keys = batches[run][FlatRows.KEYS];
            int start = keys.start(rows[run]);
            int length = keys.length(rows[run]);
            firsts[run] = KeyOrder.prefix(keys.packed.bytes, start, length, 0) ^ Long.MIN_VALUE;
            seconds[run] = KeyOrder.prefix(keys.packed.bytes, start, length, Long.BYTES) ^ Long.MIN_VALUE;
        }
    }

    private void build() throws IOException {
        int[] winners = new int[2 * runs.length];
        for (int run = 0; run < runs.length; run++) {
            load(run);
            cacheKey(run);
            winners[runs.length + run] = run;
        }
        for (int node = runs.length - 1; node > 0; node--) {
            int left = winners[2 * node];
            int right = winners[2 * node + 1];
            boolean leftWins = comesFirst(left, right);
            winners[node] = leftWins ? left : right;
            tree[node] = leftWins ? right : left;
        }
        tree[0] = winners[1];
    }

    private void replay(int run) {
        int winner = run;
        long first = firsts[run];
        long second = seconds[run];
        for (int node = (run + runs.length) >>> 1; node > 0; node >>>= 1) {
            // Who wins is hard to predict, so the two change places by a mask and not by a branch.
            int other = tree[node];
            long otherFirst = firsts[other];
            long otherSecond = seconds[other];
            int otherWins = otherFirst == first && otherSecond == second
                    ? (comesFirst(other, winner) ? -1 : 0)
                    : -(less(otherFirst, first) | (~less(first, otherFirst) & less(otherSecond, second)));
            int swap = (other ^ winner) & otherWins;
            tree[node] = other ^ swap;
            winner ^= swap;
            first ^= (otherFirst ^ first) & otherWins;
            second ^= (otherSecond ^ second) & otherWins;
        }
        tree[0] = winner;
    }

    /** 1 if x is less than y, else 0: the sign of their difference, corrected for overflow (Hacker's Delight, 2-12). */
    private static int less(long x, long y) {
        long difference = x - y;
        return (int) ((difference ^ ((x ^ y) & (difference ^ x))) >>> 63);
    }

    private boolean comesFirst(int one, int other) {
        if (counts[one] == 0 || counts[other] == 0) {
            return counts[one] > 0;
        }
        Column left = batches[one][FlatRows.KEYS];
        Column right = batches[other][FlatRows.KEYS];
        int sign = compare(
                left.packed.bytes,
                left.start(rows[one]),
                left.length(rows[one]),
                right.packed.bytes,
                right.start(rows[other]),
                right.length(rows[other]));
        return sign != 0 ? sign < 0 : one < other;
    }

    private int compare(byte[] left, int leftStart, int leftLength, byte[] right, int rightStart, int rightLength) {
        return order == null
                ? Arrays.compareUnsigned(
                        left, leftStart, leftStart + leftLength, right, rightStart, rightStart + rightLength)
                : order.compare(left, leftStart, leftLength, right, rightStart, rightLength);
    }

    @Override
    public void close() {
        try (Closer all = new Closer()) {
            List.of(runs).forEach(all::add);
        }
    }
}
