package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.NumberCodec;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.recorded.aggregate.Columnar;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps the rows of each group that have the largest ranks: each is the columns of its rank, and then those of its value.
 * A group has a fixed number of places, which name its rows from the best on. While a batch is merged, a place may name a
 * row of that batch. Only those that are still there at its end are copied, column by column, over the rows that lost.
 */
final class TopTable extends GroupTable {
    /** A place that names no row. A row of the batch is named by its complement, and so is negative too. */
    private static final int FREE = Integer.MIN_VALUE;

    private final Columnar.Ranking ranking;
    private final int perGroup;
    private final boolean wholeNumbers;
    private final boolean doubles;
    private final ColumnBuffer kept;
    private final Side keptSide;
    private final Side batchSide;
    private final ColumnBuffer keysOfRows;
    private final ColumnBuffer range;

    private int[] places = {};
    /** By group: no row with a lower {@link #score} can enter it. */
    private long[] bars = {};

    private int[] groupOfRow = {};
    private long[] bytesOfRow = {};
    /** The bytes of the kept rows. */
    private long bytes;
    /** The place up to which {@link #range} has given the rows, and the keys from which it takes theirs. */
    private int given;

    private Column[] allKeys;

    @SuppressWarnings("unused") // see Column.readAhead
    private long touched;

    // Of the batch that is being merged.
    private final int[] candidates = new int[Column.BATCH_ROWS];
    private final int[] changedGroups = new int[Column.BATCH_ROWS];
    private final int[] rivals = new int[Column.BATCH_ROWS];
    private final int[] losers = new int[Column.BATCH_ROWS];
    private int lost;
    private final int[] winners = new int[Column.BATCH_ROWS];
    private final int[] targets = new int[Column.BATCH_ROWS];

    /** Rows that are compared: those that are kept, or those of a batch. */
    private static final class Side {
        final RowGetter ranks;
        final RowGetter values;
        final int rankWidth;
        Column rank;
        boolean hasTimes;

        Side(Shape ranks, Shape values) {
            this.ranks = ranks.getter();
            this.values = values.getter();
            this.rankWidth = ranks.width();
        }

        void bind(Column[] columns) {
            rank = rankWidth == 0 ? null : columns[0];
            hasTimes = rankWidth == 1 && rank.compact != null && rank.compact.isOrdered();
            ranks.bind(columns);
            values.bind(Arrays.copyOfRange(columns, rankWidth, columns.length));
        }
    }

    TopTable(Shape keyShape, Shape values, Columnar.Ranking ranking) {
        super(keyShape, List.of(ranking.ranks(), values));
        this.ranking = ranking;
        this.perGroup = ranking.count();
        this.wholeNumbers =
                ranking.ranks().type() == Long.class || ranking.ranks().type() == Integer.class;
        this.doubles = ranking.ranks().type() == Double.class;
        this.kept = new ColumnBuffer(ofStates.width(), Column.BATCH_ROWS);
        this.keptSide = new Side(ranking.ranks(), values);
        this.batchSide = new Side(ranking.ranks(), values);
        this.keysOfRows = new ColumnBuffer(keyShape.width(), 0);
        this.range = new ColumnBuffer(ofStates.width(), 0);
    }

    @Override
    void grouped(int firstNew, int rows) {
        if (places.length < size() * perGroup) {
            places = Arrays.copyOf(places, Math.multiplyExact(size() + size() / 2, perGroup));
            bars = Arrays.copyOf(bars, size() + size() / 2);
        }
        Arrays.fill(places, firstNew * perGroup, size() * perGroup, FREE);
        Arrays.fill(bars, firstNew, size(), Long.MIN_VALUE);
    }

    @Override
    public void mergeStates(Column[] states, int[] rows, int count, Cursor cursor) {
        batchSide.bind(states);
        int found = findCandidates(rows, count);
        if (kept.size() > 0) {
            keptSide.bind(kept.columns);
            if (size() > FoldTable.CACHED_GROUPS && keptSide.rank != null) {
                readAhead(found);
            }
        }
        int changed = 0;
        for (int i = 0; i < found; i++) {
            int row = rows[candidates[i]];
            int group = groups[candidates[i]];
            cursor.row = row;
            changedGroups[changed] = group;
            changed += enters(row, group * perGroup) ? 1 : 0;
        }
        if (changed > 0) {
            copyWinners(states, changed);
            raiseBars(changed);
        }
    }

    /** Lists the places in the batch's list whose rows reach the bar of their group. */
    private int findCandidates(int[] rows, int count) {
        if (!hasScores(batchSide) || batchSide.rank.hasNull(rows, count)) {
            System.arraycopy(Column.ALL_ROWS, 0, candidates, 0, count);
            return count;
        }
        touched += size() > FoldTable.CACHED_GROUPS ? Column.readAhead(bars, groups, count) : 0;
        long[] ranks = batchSide.rank.numbers;
        int found = 0;
        for (int i = 0; i < count; i++) {
            candidates[found] = i;
            found += score(ranks[rows[i]]) >= bars[groups[i]] ? 1 : 0;
        }
        return found;
    }

    private void raiseBars(int changed) {
        keptSide.bind(kept.columns);
        for (int i = 0; i < changed && hasScores(keptSide); i++) {
            int last = places[changedGroups[i] * perGroup + perGroup - 1];
            if (last != FREE && !keptSide.rank.isNull(last)) {
                bars[changedGroups[i]] = score(keptSide.rank.numbers[last]);
            }
        }
    }

    private boolean hasScores(Side side) {
        return wholeNumbers || doubles || side.hasTimes;
    }

    /** A long that has the order of a rank, which is not null. */
    private long score(long rank) {
        return doubles ? NumberCodec.sortable(Double.longBitsToDouble(rank)) : rank;
    }

    /** Brings the last place of each candidate's group into the cache, and then the rank that it has to beat. */
    private void readAhead(int count) {
        for (int i = 0; i < count; i++) {
            rivals[i] = Math.max(0, places[groups[candidates[i]] * perGroup + perGroup - 1]);
        }
        touched += keptSide.rank.readAhead(rivals, count);
    }

    private boolean enters(int row, int first) {
        int place = first + perGroup - 1;
        int last = places[place];
        if (last != FREE && !beats(row, last)) {
            return false;
        }
        if (last >= 0) {
            losers[lost++] = last;
        }
        for (; place > first && (places[place - 1] == FREE || beats(row, places[place - 1])); place--) {
            places[place] = places[place - 1];
        }
        places[place] = ~row;
        return true;
    }

    private boolean beats(int row, int named) {
        Side side = named < 0 ? batchSide : keptSide;
        int other = named < 0 ? ~named : named;
        int sign;
        if (hasScores(batchSide) && hasScores(side) && !batchSide.rank.isNull(row) && !side.rank.isNull(other)) {
            sign = Long.compare(score(batchSide.rank.numbers[row]), score(side.rank.numbers[other]));
        } else {
            sign = ranking.order().compare(batchSide.ranks.get(row), side.ranks.get(other));
        }
        return sign == 0 ? ranking.ties().compare(batchSide.values.get(row), side.values.get(other)) < 0 : sign > 0;
    }

    private void copyWinners(Column[] states, int changed) {
        if (groupOfRow.length < kept.size() + changed) {
            groupOfRow = Arrays.copyOf(groupOfRow, 2 * (kept.size() + changed));
            bytesOfRow = Arrays.copyOf(bytesOfRow, groupOfRow.length);
        }
        for (int i = 0; i < lost; i++) {
            bytes -= bytesOfRow[losers[i]];
        }
        int count = 0;
        for (int i = 0; i < changed; i++) {
            int group = changedGroups[i];
            for (int place = group * perGroup; place < (group + 1) * perGroup && places[place] != FREE; place++) {
                if (places[place] < 0) {
                    winners[count] = ~places[place];
                    places[place] = lost > 0 ? losers[--lost] : kept.extend(1);
                    groupOfRow[places[place]] = group;
                    targets[count++] = places[place];
                }
            }
        }
        ofStates.weigh(states, winners, targets, count, bytesOfRow);
        for (int i = 0; i < count; i++) {
            bytes += bytesOfRow[targets[i]];
        }
        kept.set(states, winners, targets, count);
    }

    @Override
    public int rows() {
        return kept.size();
    }

    @Override
    public Column[] columns() {
        keysOfRows.clear();
        keysOfRows.append(keys.columns(), groupOfRow, rows());
        return Schema.concat(keysOfRows.columns, kept.columns);
    }

    /** The rows of a group follow each other, from the best on. */
    @Override
    public Column[] range(int from, int count) {
        allKeys = from == 0 ? keys.columns() : allKeys;
        int[] rowsInOrder = new int[count];
        int[] theirGroups = new int[count];
        for (int found = 0; found < count; given++) {
            rowsInOrder[found] = places[given];
            theirGroups[found] = given / perGroup;
            found += places[given] == FREE ? 0 : 1;
        }
        keysOfRows.clear();
        keysOfRows.append(allKeys, theirGroups, count);
        for (Column column : range.borrow(kept.columns, rowsInOrder, count)) {
            if (column != null && column.packed != null) {
                Texts.readAhead(column, Column.ALL_ROWS, count);
            }
        }
        return Schema.concat(keysOfRows.columns, range.columns);
    }

    @Override
    public long bytes() {
        return keys.bytes()
                + bytes
                + (long) Integer.BYTES * perGroup * size()
                + (long) (Integer.BYTES + Long.BYTES) * rows();
    }

    @Override
    void clearStates() {
        kept.clear();
        bytes = 0;
        given = 0;
    }
}
