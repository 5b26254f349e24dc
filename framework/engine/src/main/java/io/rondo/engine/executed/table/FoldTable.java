package io.rondo.engine.executed.table;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.FoldLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.RowSetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.recorded.aggregate.Columnar;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The groups of a fold: their keys, and a state for each of its parts, all in columns. A batch first finds the group
 * of each row, and then each part merges all rows in a loop of its own. For one thread.
 */
public final class FoldTable {
    public static final Function1<Object, Object> SAME = state -> state;

    private final KeyTable keys;
    private final List<Part> parts = new ArrayList<>();
    private final List<Shape> shapes = new ArrayList<>();
    private final Schema schema;
    private final Schema ofStates;
    private final ColumnBuffer range;
    private final int[] groups = new int[Column.BATCH_ROWS];
    private int capacity;

    /** The groups that {@link #bytes} has counted, and the rows that were added since it counted the first. */
    private int weighed;

    private long rowsSinceWeighed;
    private long rowsInAll;
    private long bytes;

    private record Part(
            Shape shape, Column[] states, RowGetter values, RowGetter getter, RowSetter setter, FoldLoop loop) {}

    /** The values that a part is given, and how a state is made of one; see {@link Columnar.Part}. */
    public record Input(Shape values, Function1<Object, Object> of, Function1<Object, Object> start) {}

    /** A table that is given the states of other tables. */
    public static FoldTable ofStates(Shape keyShape, Columnar fold) {
        return new FoldTable(
                keyShape,
                fold,
                fold.parts().stream()
                        .map(part -> new Input(part.state(), SAME, SAME))
                        .toList());
    }

    public FoldTable(Shape keyShape, Columnar fold, List<Input> inputs) {
        this.keys = ByteKeys.holds(keyShape) ? new ByteKeys(keyShape) : new ColumnKeys(keyShape, Column.BATCH_ROWS);
        shapes.add(keyShape);
        for (Columnar.Part part : fold.parts()) {
            Shape shape = part.state();
            Input input = inputs.get(parts.size());
            RowGetter in = input.values.getter();
            RowGetter getter = shape.type() == Long.class ? new LongStates() : shape.getter();
            RowSetter setter = shape.setter();
            FoldLoop loop = FoldLoop.of(input.of, input.start, part.merge(), in, getter, setter);
            Column[] states = shape.allocate(0);
            if (shape.isRecord()) {
                states[states.length - 1] = Column.ofNumbers(0);
            }
            parts.add(new Part(shape, states, in, getter, setter, loop));
            shapes.add(shape);
        }
        this.schema = new Schema(shapes);
        this.ofStates = new Schema(shapes.subList(1, shapes.size()));
        this.range = new ColumnBuffer(ofStates.width(), 0);
    }

    /** That of the keys, and that of each part's states. */
    public List<Shape> shapes() {
        return shapes;
    }

    public Schema schema() {
        return schema;
    }

    public int size() {
        return keys.size();
    }

    /** Whether it compares strings by their bytes, so that they need not be {@linkplain TextKeys canonical}. */
    public boolean comparesBytes() {
        return keys instanceof ByteKeys;
    }

    /** All columns of the schema, valid until rows are added. */
    public Column[] columns() {
        return Schema.concat(keys.columns(), states());
    }

    /** The same columns for a range of groups, at most a batch, from row 0 on. Valid until the next call. */
    public Column[] range(int from, int count) {
        return Schema.concat(keys.range(from, count), range.copyOf(states(), from, count));
    }

    private Column[] states() {
        Column[] all = {};
        for (Part part : parts) {
            all = Schema.concat(all, part.states);
        }
        return all;
    }

    /**
     * Finds the groups of a batch's rows, for {@link #merge}.
     *
     * @param search false to give each row a group of its own, which must then hold until the table is cleared
     */
    public void group(Column[] batch, int[] rows, int count, boolean search) {
        int before = size();
        if (search) {
            keys.add(batch, rows, count, groups);
        } else {
            keys.addUnsearched(batch, rows, count, groups);
        }
        rowsSinceWeighed += count;
        rowsInAll += count;
        if (size() > before) {
            addStates(before);
        }
    }

    /** How often the group changes within the last batch. */
    public int runs(int count) {
        int runs = 1;
        for (int i = 1; i < count; i++) {
            int difference = groups[i] ^ groups[i - 1];
            runs += (difference | -difference) >>> 31;
        }
        return runs;
    }

    /** Makes the states of new groups null. */
    private void addStates(int from) {
        boolean grows = size() > capacity;
        capacity = grows ? Math.max(size(), 2 * capacity) : capacity;
        for (Part part : parts) {
            for (int i = 0; grows && i < part.states.length; i++) {
                part.states[i].resize(capacity);
            }
            Column last = part.states[part.states.length - 1];
            if (part.shape.isRecord()) {
                for (int i = 0; i < part.states.length - 1; i++) {
                    erase(part.states[i], from, size());
                }
                Arrays.fill(last.numbers, from, size(), 1);
            } else if (last.numbers != null) {
                last.setNull(from);
                Arrays.fill(last.nulls, from, size(), true);
            }
            part.setter.bind(part.states, capacity);
            part.loop.added(size() - from);
        }
    }

    private static void erase(Column column, int from, int to) {
        if (column.numbers == null) {
            Arrays.fill(column.objects, from, to, null);
        } else {
            Arrays.fill(column.numbers, from, to, 0);
        }
    }

    /** Merges the rows of the last batch into one part's states. */
    public void merge(int index, Column[] values, int[] rows, int count, Cursor cursor) throws Exception {
        Part part = parts.get(index);
        for (int i = 0; part.shape.isRecord() && i < part.states.length - 1; i++) {
            Column column = part.states[i];
            if (column.nulls == null
                    && column.numbers != null
                    && !part.shape.columns().get(i).isPrimitive()) {
                column.nulls = new boolean[capacity]; // the getter would miss an array that is made during the loop
            }
        }
        part.values.bind(values);
        part.getter.bind(part.states);
        part.loop.run(rows, groups, count, cursor);
    }

    /**
     * Estimates its memory. States may grow, so all are weighed again after twice as many rows as there are groups. Where
     * that encodes them, the intervals grow too, so that weighing costs no more than folding.
     */
    public long bytes() {
        if (ofStates.varies() && rowsSinceWeighed >= 2L * size() + (ofStates.hasMutable() ? rowsInAll / 4 : 0)) {
            forgetWeight();
        }
        if (weighed < size()) {
            bytes += ofStates.weigh(states(), weighed, size());
            weighed = size();
        }
        return keys.bytes() + bytes;
    }

    private void forgetWeight() {
        weighed = 0;
        bytes = 0;
        rowsSinceWeighed = 0;
    }

    /** Removes all groups, and keeps the arrays. */
    public void clear() {
        for (Part part : parts) {
            part.loop.clear();
            for (Column column : part.states) {
                if (column.objects != null) {
                    erase(column, 0, size());
                }
            }
        }
        keys.clear();
        rowsInAll = 0;
        forgetWeight();
    }
}
