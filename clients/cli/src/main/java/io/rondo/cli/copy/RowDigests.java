package io.rondo.cli.copy;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.base.text.Excerpt;
import io.rondo.formats.table.Row;

/** Turns each row of one side of a comparison into digests of its key and of its values, so that little is shuffled. */
final class RowDigests implements Mapper<Object, Row, RowDigests.Key, RowDigests.Balance> {
    private static final int SHOWN_CHARS = 80;

    /**
     * A row's primary key, or all its values if its table has none.
     *
     * @param shown the beginning of the key, for the user
     * @param digest tells long keys with the same beginning apart
     */
    record Key(int table, String shown, long digest) {}

    /**
     * The rows that have one key.
     *
     * @param digests the sum of the digests of the source's rows, less those of the copy's
     */
    record Balance(long inSource, long inCopy, long digests) {
        Balance plus(Balance other) {
            return new Balance(inSource + other.inSource, inCopy + other.inCopy, digests + other.digests);
        }
    }

    private final int table;
    private final boolean ofSource;
    private final boolean hasKey;
    private final ComparedRows rows;

    RowDigests(CopyArguments given, int table, TablePair pair, boolean ofSource) {
        this.table = table;
        this.ofSource = ofSource;
        this.hasKey = !pair.key().isEmpty();
        this.rows = new ComparedRows(given, pair, ofSource);
    }

    @Override
    public void map(Object position, Row row, Emitter<Key, Balance> out) {
        String id = rows.spellKey(row);
        String shown = Excerpt.shortened(id, SHOWN_CHARS);
        long digest = hasKey ? rows.digest(row) : 0;
        out.emit(
                new Key(table, shown, shown.equals(id) ? 0 : rows.digestOfKey(row)),
                ofSource ? new Balance(1, 0, digest) : new Balance(0, 1, -digest));
    }
}
