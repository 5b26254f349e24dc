package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.ColumnFold;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.FoldLoop;
import io.rondo.engine.data.loop.MapLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.EncodedKey;
import io.rondo.engine.executed.table.FoldTable;
import io.rondo.engine.executed.table.GroupTable;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.executed.table.TextKeys;
import io.rondo.engine.executed.table.Texts;
import io.rondo.engine.planned.physical.Fold;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.aggregate.Spillable;
import io.rondo.engine.recorded.aggregate.Spills;
import java.util.List;

/**
 * Folds a task's records in a table before they are sent. When the table has outgrown the processor's cache, what it
 * has done so far decides how it goes on:
 *
 * <ul>
 *   <li>Hardly any key came twice: the next tables only collect rows, without a search. Those of a top need
 *       no table at all.
 *   <li>Equal keys came side by side: a small table folds them as well as a large one, so it is emptied.
 *   <li>Keys came back later: it grows as far as its memory allows.
 * </ul>
 */
final class FoldSender implements BatchOperator {
    private static final int CACHED_GROUPS = 1 << 16;

    /** With fewer rows or runs than this for each group, keys do not come back. */
    private static final double REPETITION = 1.1;

    /** This many tables are filled without a search before the next one tries again. */
    private static final int UNSEARCHED_TABLES = 15;

    /** A partial result is encoded and then put into a chunk, each time in an array with room to grow. */
    private static final int COPIES = 4;

    private static final int SHORT_BATCH = Column.BATCH_ROWS / 8;

    private final Fold fold;
    private final GroupTable table;
    /** Merges a batch whose groups have been found. */
    private final BatchOperator merge;

    private final BatchHost host;
    private final long maxBytes;
    private final Shuffle shuffle;
    private final Emitter<Object, Object> out;

    /** Null if the shuffle takes sorted records. */
    private final ChunkEmitter chunks;

    private final FoldedRows groups;
    /** Null unless the keys are packed. */
    private final EncodedKey encodedKey;

    /** The keys of the batch that is passing the table by; otherwise null. */
    private Column[] passingKeys;

    private int unsearched;
    private boolean growing;
    private long rows;
    private long runs;
    private long offered;
    private long emitted;
    private long unweighed;

    /** The most bytes of values that a partial result has kept, or a size that needs no reservation. */
    private long largest = Spills.MIN_BYTES;

    /**
     * @param shuffle the one that {@code out} gives the records to; null if it does something else with them
     * @param out takes chunks, or keys with partial results
     */
    FoldSender(Fold fold, long maxBytes, BatchHost host, Shuffle shuffle, Emitter<Object, Object> out) {
        this.fold = fold;
        this.host = host;
        if (fold.columnar().ranking().isPresent()) {
            this.table = GroupTable.ofStates(fold.keys(), fold.values(), fold.columnar());
            this.merge = ranking(fold.columnar().ranking().get());
        } else {
            List<Feed> feeds = fold.columnar().parts().stream().map(this::feed).toList();
            FoldTable states = new FoldTable(
                    fold.keys(),
                    fold.columnar(),
                    feeds.stream().map(Feed::input).toList());
            this.table = states;
            this.merge = batch -> {
                for (int part = 0; part < feeds.size(); part++) {
                    Column[] values = feeds.get(part).values.of(batch);
                    noteLongTexts(values, batch);
                    states.merge(part, values, batch.rows(), batch.count(), batch.enter(host.cursor()));
                }
            };
        }
        this.maxBytes = maxBytes;
        this.encodedKey = fold.keys().isPacked() ? new EncodedKey(fold.keys().codec(0)) : null;
        this.shuffle = shuffle;
        this.out = out;
        this.chunks = shuffle != null && shuffle.inChunks()
                ? new ChunkEmitter(fold.keys(), table.schema(), shuffle, out)
                : null;
        this.groups = new FoldedRows(table);
        host.reserve(maxBytes);
    }

    /** A few long texts may fill the table before it would weigh its states again. They make a batch short, or else end it. */
    private void noteLongTexts(Column[] values, Batch batch) {
        int count = batch.count();
        unweighed += Texts.bytesOfLong(values, batch.rows(), count > SHORT_BATCH ? count - 1 : 0, count);
        if (unweighed > maxBytes / FoldReceiver.WEIGHINGS) {
            table.weighAgain();
            unweighed = 0;
        }
    }

    private interface Values {
        Column[] of(Batch batch) throws Exception;
    }

    /** What a part of the fold is given. */
    private record Feed(FoldTable.Input input, Values values) {}

    /** A part gets the results of its function as a column if they are one already, or if it adds a column in place. */
    private Feed feed(Columnar.Part part) {
        Argument argument = Argument.of(part.of(), fold.values());
        Shape column = argument.resultsAsColumn();
        ColumnFold inPlace = part.inPlace().orElse(null);
        if (column != null) {
            boolean suits = inPlace != null && inPlace.type() == column.type();
            return new Feed(
                    new FoldTable.Input(column, FoldLoop.SAME, part.start(), suits ? inPlace : null),
                    batch -> argument.results(batch, host.cursor()));
        } else if (inPlace == null
                || inPlace.type() == String.class
                || (inPlace.type() == Double.class && part.state().type() == Object.class)) {
            // A batch of computed texts could be of any size.
            // A state that keeps its doubles sends the bits of a NaN as they came, and a setter would change them.
            return new Feed(
                    new FoldTable.Input(argument.shape(), part.of(), part.start(), null),
                    batch -> batch.values(argument.shape()));
        }
        RowGetter getter = argument.shape().getter();
        NarrowSteps.Results results = NarrowSteps.Results.of(Shape.of(inPlace.type()));
        MapLoop loop = MapLoop.of(part.of(), getter, results.setter());
        return new Feed(new FoldTable.Input(Shape.of(inPlace.type()), FoldLoop.SAME, part.start(), inPlace), batch -> {
            getter.bind(batch.values(argument.shape()));
            loop.run(batch.rows(), batch.count(), batch.enter(host.cursor()));
            return results.columns();
        });
    }

    /** The ranks take the place of the keys, which have found their groups. */
    private BatchOperator ranking(Columnar.Ranking ranking) {
        return new NarrowSteps(host.cursor()).keyBy(ranking.rank(), fold.values(), ranking.ranks(), false, ranked -> {
            Column[] states = Schema.concat(ranked.keysInAnyForm(ranking.ranks()), ranked.values(fold.values()));
            if (passingKeys == null) {
                table.mergeStates(states, ranked.rows(), ranked.count(), ranked.enter(host.cursor()));
            } else {
                chunks.add(Schema.concat(passingKeys, states), ranked.rows(), ranked.count());
            }
        });
    }

    /** Sends the rows of a top as they are, since each is its own state. */
    private void pass(Batch batch) throws Exception {
        passingKeys = TextKeys.canonical(fold.keys(), batch.groupKeys(fold.keys()), batch.rows(), batch.count());
        merge.accept(batch);
        passingKeys = null;
        if (rows >= CACHED_GROUPS) {
            unsearched--;
            rows = 0;
        }
    }

    @Override
    public void accept(Batch batch) throws Exception {
        offered += batch.count();
        rows += batch.count();
        if (unsearched > 0 && chunks != null && fold.columnar().ranking().isPresent()) {
            pass(batch);
            return;
        }

        table.group(batch.groupKeys(fold.keys()), batch.rows(), batch.count(), unsearched == 0);
        merge.accept(batch);

        runs += table.size() > CACHED_GROUPS / 64 ? table.runs(batch.count()) : batch.count();
        boolean large = !growing && table.size() >= CACHED_GROUPS;
        boolean full = table.bytes() > maxBytes;
        if (full || (large && runs < REPETITION * table.size())) {
            boolean useless = rows < REPETITION * table.size();

            unsearched = unsearched > 0 ? unsearched - 1 : useless ? UNSEARCHED_TABLES : 0;
            flush();

        } else {
            growing |= large;
        }
    }

    private void flush() throws Exception {
        emitted += table.rows();
        if (chunks == null) {
            groups.drain(host, partials());
        } else {
            chunks.emit(table.columns(), table.rows());
            table.clear();
        }
        growing = false;
        rows = 0;
        runs = 0;
    }

    private BatchOperator partials() {
        List<Shape> states = table.shapes().subList(1, table.shapes().size());
        RowGetter keys = fold.keys().getter();
        FoldedRows.Parts parts = new FoldedRows.Parts(states);
        Columnar columnar = fold.columnar();
        return batch -> {
            Column[] keyColumns = batch.keys(fold.keys());
            keys.bind(keyColumns);
            for (int part = 0; part < states.size(); part++) {
                parts.bind(part, FoldedRows.states(batch, states, part));
            }
            Cursor cursor = batch.enter(host.cursor());
            for (int row = 0; row < batch.count(); row++) {
                cursor.row = row;
                Object key = encodedKey != null ? encoded(keyColumns[0], row) : keys.get(row);
                Object partial = columnar.partial().apply(parts.get(row));
                reserveCopies(Spillable.bytesOf(partial));
                out.emit(key, partial);
            }
        };
    }

    /** The values of one group may fill the table, and travel as one row. */
    private void reserveCopies(long bytes) {
        if (bytes > largest) {
            host.reserve(COPIES * (bytes - largest));
            largest = bytes;
        }
    }

    private EncodedKey encoded(Column keys, int row) {
        encodedKey.bytes = keys.packed.bytes;
        encodedKey.offset = keys.start(row);
        encodedKey.length = keys.length(row);
        return encodedKey;
    }

    @Override
    public void finish() throws Exception {
        flush();
        table.release();
        host.cursor().leave();
        if (shuffle != null) {
            host.sent(chunks != null ? offered : offered - emitted);
        }
    }
}
