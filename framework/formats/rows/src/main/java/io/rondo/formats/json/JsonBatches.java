package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads a slice of a JSON file. Lines belong to the slice in which they begin. In a document, nothing tells where a row
 * begins but all that comes before it, so the first slice reads it whole.
 */
final class JsonBatches implements SliceBatches {
    private final RowType<?> type;
    private final JsonFile file;
    private final boolean fromStart;
    private final JsonFactory parsers = JsonText.parsers();

    /** Null for a later slice of a document. */
    private final JsonRows source;

    private JsonObjects objects;
    private JsonRows.ObjectReader reader;
    private BadRows badRows;

    /** @param members the path to the rows; empty if they are at the top */
    JsonBatches(JsonFile file, RowType<?> type, List<String> members, RowShape shape) throws IOException {
        this.type = type;
        this.file = file;
        fromStart = file.slice().start() == 0;
        List<String> columns = IntStream.range(0, type.fields().size())
                .filter(field -> !type.hasDefault(field))
                .mapToObj(field -> type.fields().get(field).name())
                .toList();
        JsonHead head = members.isEmpty() && shape == RowShape.OBJECTS ? new JsonHead(file, parsers) : null;
        boolean hasLines = head != null && head.hasLines();
        boolean onlyKey = shape == RowShape.MEMBERS && columns.equals(List.of(RowShape.KEY));
        if (fromStart && shape != RowShape.ARRAYS && !onlyKey) {
            MemberSearch search = new MemberSearch(type, members);
            if (head == null || !search.matchesIn(head)) {
                try (JsonRows all = hasLines
                        ? new LineRows(file.whole(), parsers)
                        : new DocumentRows(file, members, shape, columns, parsers).withoutTexts()) {
                    search.requireMatchIn(all);
                }
            }
        }
        source = hasLines
                ? new LineRows(file, parsers)
                : fromStart ? new DocumentRows(file, members, shape, columns, parsers) : null;
    }

    @Override
    public void reportTo(BadRows taker) {
        badRows = taker;
    }

    @Override
    public void select(BitSet fields) {
        objects = new JsonObjects(type, fields, Column.BATCH_ROWS);
        reader = objects::read;
        if (source instanceof LineRows lines) {
            lines.tryFirst(new PlainObjects(objects, new LineTokens(parsers.streamReadConstraints())));
        }
    }

    /** {@link #nextBatch} has reported the values that do not fit, which leaves the missing ones. */
    @Override
    public boolean mayBeBad(int field) {
        return !type.fields().get(field).type().nullable();
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        if (source == null) {
            return -1;
        } else if (!source.nextBatch()) {
            refuseMisspelling();
            return -1;
        }
        objects.beginBatch(file.slice().length());
        int count = 0;
        for (int row = 0; row < Column.BATCH_ROWS; row++) {
            try {
                if (!source.next(row, reader)) {
                    break;
                }
                rows[count++] = row;
            } catch (BadValue e) {
                badRows.add(row, e);
            }
        }
        return count;
    }

    /** Only the first slice judges. With a suspicion it looks at the rest of its file, until that is dispelled. */
    private void refuseMisspelling() throws IOException {
        if (!fromStart) {
            return;
        }
        if (source instanceof LineRows
                && file.slice().length() < file.slice().fileLength()
                && objects.misspelling().isPresent()) {
            try (JsonRows all = new LineRows(file.whole(), parsers)) {
                while (objects.misspelling().isPresent() && all.nextBatch()) {
                    while (skipsRow(all)) {
                        // The objects note the names that they meet.
                    }
                }
            }
        }
        Optional<BadValue> refusal = objects.misspelling();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private boolean skipsRow(JsonRows all) throws IOException {
        try {
            return all.next(0, reader);
        } catch (BadValue ofAnotherSlice) {
            return true;
        }
    }

    @Override
    public void decode(int field, int[] rows, int count) {}

    @Override
    public Column column(int field) {
        return objects.column(field);
    }

    @Override
    public long key(int row) {
        return source.positions[row];
    }

    @Override
    public long offset(int row) {
        return source.offsets[row];
    }

    @Override
    public String place(int row) {
        return fromStart ? "line " + line(row) : "byte " + offset(row);
    }

    @Override
    public String text(int row) {
        return source.text(row);
    }

    @Override
    public long line(int row) {
        return source.lines[row];
    }

    @Override
    public long lines() {
        return source == null ? 0 : source.linesRead();
    }

    @Override
    public void close() throws IOException {
        if (source != null) {
            source.close();
        }
    }
}
