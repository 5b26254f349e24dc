package io.rondo.engine.executed.merge;

import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.engine.executed.segment.KeyOrder;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Merges sorted segments with a tree of losers (Knuth, TAOCP 3, 5.4.1) over cached key prefixes. Equal keys keep the
 * order of their segments.
 */
final class Merger implements AutoCloseable {
    private final SegmentCursor[] cursors;
    /** tree[0] is the winner; tree[i] is the loser of the match at node i. */
    private final int[] tree;

    private final boolean[] done;
    /** Null if the keys' bytes sort. Otherwise no prefix is cached, so that each match is a tie which this order breaks. */
    private final EncodedOrder order;

    /** By cursor: the first and second eight bytes of its key, with the sign flipped so that they compare as signed. */
    private final long[] firsts;

    private final long[] seconds;

    /** Those of the record before the current one. */
    private long lastFirst;

    private long lastSecond;

    private boolean started;

    /** @param order empty for that of the keys' bytes */
    Merger(List<? extends SegmentSource> sources, Optional<EncodedOrder> order) throws IOException {
        this.order = order.orElse(null);
        List<SegmentCursor> open = new ArrayList<>();
        boolean all = false;
        try {
            for (SegmentSource source : sources) {
                open.add(new SegmentCursor(source));
            }
            all = true;
        } finally {
            if (!all) {
                closeAll(open);
            }
        }
        cursors = open.toArray(SegmentCursor[]::new);
        tree = new int[Math.max(1, cursors.length)];
        done = new boolean[cursors.length];
        firsts = new long[cursors.length];
        seconds = new long[cursors.length];
    }

    /** Moves to the next record, which is then {@link #current} until the next call. */
    boolean next() throws IOException {
        if (cursors.length == 0) {
            return false;
        }
        if (started) {
            lastFirst = firsts[tree[0]];
            lastSecond = seconds[tree[0]];
            if (advance(tree[0])) {
                replay(tree[0]);
            }
        } else {
            started = true;
            for (int i = 0; i < cursors.length; i++) {
                advance(i);
            }
            build();
        }
        return !done[tree[0]];
    }

    SegmentCursor current() {
        return cursors[tree[0]];
    }

    /** False if the first bytes of the current key differ from those of the key before it. */
    boolean mayRepeatKey() {
        return (firsts[tree[0]] ^ lastFirst | seconds[tree[0]] ^ lastSecond) == 0;
    }

    /** Returns false if the cursor is known to have the same key again, so that a winner stays the winner. */
    private boolean advance(int cursor) throws IOException {
        SegmentCursor record = cursors[cursor];
        if (record.next()) {
            if (record.repeatsKey) {
                return false;
            }
            if (order == null) {
                firsts[cursor] = record.prefix ^ Long.MIN_VALUE;
                seconds[cursor] = KeyOrder.prefix(record.key, 0, record.keyLength, Long.BYTES) ^ Long.MIN_VALUE;
            }
        } else {
            done[cursor] = true;
            firsts[cursor] = Long.MAX_VALUE;
            seconds[cursor] = Long.MAX_VALUE;
        }
        return true;
    }

    private void build() {
        int count = cursors.length;
        int[] winners = new int[2 * count];
        for (int i = 0; i < count; i++) {
            winners[count + i] = i;
        }
        for (int node = count - 1; node > 0; node--) {
            int left = winners[2 * node];
            int right = winners[2 * node + 1];
            boolean leftWins = before(left, right) == 1;
            winners[node] = leftWins ? left : right;
            tree[node] = leftWins ? right : left;
        }
        tree[0] = count == 1 ? 0 : winners[1];
    }

    private void replay(int cursor) {
        int winner = cursor;
        long first = firsts[cursor];
        long second = seconds[cursor];
        for (int node = (cursor + cursors.length) >>> 1; node > 0; node >>>= 1) {
            // Who wins is hard to predict, so the two change places by a mask and not by a branch.
            int other = tree[node];
            long otherFirst = firsts[other];
            long otherSecond = seconds[other];
            int otherWins = (otherFirst ^ first | otherSecond ^ second) != 0
                    ? -(less(otherFirst, first) | ~less(first, otherFirst) & less(otherSecond, second))
                    : -before(other, winner);
            int swap = (other ^ winner) & otherWins;
            tree[node] = other ^ swap;
            winner ^= swap;
            first ^= (otherFirst ^ first) & otherWins;
            second ^= (otherSecond ^ second) & otherWins;
        }
        tree[0] = winner;
    }

    /** 1 if the record of cursor a comes before that of b, else 0. */
    private int before(int a, int b) {
        if (firsts[a] != firsts[b]) {
            return less(firsts[a], firsts[b]);
        }
        if (seconds[a] != seconds[b]) {
            return less(seconds[a], seconds[b]);
        }
        return breakTie(a, b) ? 1 : 0;
    }

    /** 1 if x is less than y, else 0: the sign of their difference, corrected for overflow (Hacker's Delight, 2-12). */
    private static int less(long x, long y) {
        long difference = x - y;
        return (int) ((difference ^ (x ^ y) & (difference ^ x)) >>> 63);
    }

    private boolean breakTie(int a, int b) {
        if (done[a] || done[b]) {
            return done[a] == done[b] ? a < b : done[b];
        }
        SegmentCursor left = cursors[a];
        SegmentCursor right = cursors[b];

        int sign = order == null
                ? KeyOrder.compareRest(left.key, 0, left.keyLength, right.key, 0, right.keyLength)
                : order.compare(left.key, 0, left.keyLength, right.key, 0, right.keyLength);
        return sign != 0 ? sign < 0 : a < b;
    }

    @Override
    public void close() throws IOException {
        closeAll(List.of(cursors));
    }

    /** Closes all cursors, even if some fail to close. */
    private static void closeAll(List<SegmentCursor> cursors) throws IOException {
        IOException failure = null;
        for (SegmentCursor cursor : cursors) {
            try {
                cursor.close();
            } catch (IOException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
