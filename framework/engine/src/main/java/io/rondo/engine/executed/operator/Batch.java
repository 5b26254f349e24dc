package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.executed.table.TextKeys;
import java.io.IOException;
import java.util.Arrays;

/**
 * Records on their way from one step to the next. A step that drops some passes on the same columns with a shorter
 * list. It changes nothing of what it is given, and keeps no array.
 *
 * @param rows begins with the {@code count} rows of the records: ascending, and below {@link Column#BATCH_ROWS}
 */
record Batch(int[] rows, int count, Columns keys, Columns values, Cursor.Origins origins) {
    private static final Column NO_NULL_RECORDS = Column.ofNumbers(Column.BATCH_ROWS);

    /** The columns of keys or of values, which a reader may decode only now. */
    interface Columns {
        /** A column, valid in the listed rows at least. These are among those of all earlier calls. */
        Column get(int index, int[] rows, int count) throws IOException;

        /** Decodes all columns that a later step may ask for. */
        default void load(int[] rows, int count) throws IOException {}

        static Columns of(Column[] columns) {
            return (index, rows, count) -> columns[index];
        }
    }

    /** None of these columns is compact. */
    Column[] keys(Shape shape) throws IOException {
        return Column.asObjects(keysInAnyForm(shape), rows, count);
    }

    Column[] keysInAnyForm(Shape shape) throws IOException {
        return columns(keys, shape);
    }

    /** The keys as a fold's table compares them: only texts stay compact. */
    Column[] groupKeys(Shape shape) throws IOException {
        Column[] columns = keysInAnyForm(shape);
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] != null && columns[i].compact != Compact.TEXT) {
                columns[i] = columns[i].asObjects(rows, count);
            }
        }
        return columns;
    }

    /** The keys as a join's table compares them. */
    Column[] joinKeys(Shape shape) throws IOException {
        return TextKeys.canonical(shape, keys(shape), rows, count);
    }

    Column[] values(Shape shape) throws IOException {
        return columns(values, shape);
    }

    /** The value of one row, for a failure. */
    Object value(Shape shape, int row) throws IOException {
        RowGetter getter = shape.getter();
        getter.bind(values(shape));
        return getter.get(row);
    }

    private Column[] columns(Columns source, Shape shape) throws IOException {
        Column[] columns = new Column[shape.width()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = shape.has(i) ? source.get(i, rows, count) : null;
        }
        return columns;
    }

    /** To be called before different parts of the batch go different ways. */
    void load() throws IOException {
        keys.load(rows, count);
        values.load(rows, count);
    }

    Batch withRows(int[] some, int howMany) {
        return new Batch(some, howMany, keys, values, origins);
    }

    /** A range of its list of rows. */
    Batch part(int from, int to) {
        return withRows(from == 0 ? rows : Arrays.copyOfRange(rows, from, to), to - from);
    }

    Batch withKeys(Column[] others) {
        return new Batch(rows, count, Columns.of(others), values, origins);
    }

    Batch withValues(Column[] others) {
        return withValues(Columns.of(others));
    }

    Batch withValues(Columns others) {
        return new Batch(rows, count, keys, others, origins);
    }

    Batch withKeysAsValues() {
        return new Batch(rows, count, Columns.of(new Column[0]), this.keys, origins);
    }

    /** Its keys get the shape of {@link Shape#ofPair}. */
    Batch withPairsAsKeys(Shape key, Shape value) throws IOException {
        Column[] both = Schema.concat(keys(key), values(value));
        Arrays.setAll(both, i -> both[i] == null ? NO_NULL_RECORDS : both[i]);
        return withKeys(both);
    }

    /** The reverse, for keys whose first columns stay keys. */
    Batch withKeysAsPairs(int keyWidth) {
        return new Batch(rows, count, keys, (index, some, n) -> keys.get(keyWidth + index, some, n), origins);
    }

    /** Leaves out the first columns of the values. */
    Batch withValuesFrom(int first) {
        return new Batch(rows, count, keys, (index, some, n) -> values.get(first + index, some, n), origins);
    }

    /** Points the cursor at this batch, for a loop over its rows. */
    Cursor enter(Cursor cursor) {
        cursor.origins = origins;
        cursor.row = rows[0];
        return cursor;
    }
}
