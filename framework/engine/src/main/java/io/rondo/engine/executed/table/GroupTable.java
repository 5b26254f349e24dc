package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.FoldLoop;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.aggregate.Spills;
import java.util.ArrayList;
import java.util.List;

/**
 * The groups of a fold: their keys, and what is kept for each, all in columns. A batch first finds the group of each
 * row, and is then merged into them. A subclass holds the states. For one thread.
 */
public abstract sealed class GroupTable permits FoldTable, TopTable {
    final KeyTable keys;
    /** The group of each listed row of the last batch. */
    final int[] groups = new int[Column.BATCH_ROWS];

    final Schema ofStates;
    private final List<Shape> shapes = new ArrayList<>();
    private final Schema schema;
    private final KeyGrid grid;

    GroupTable(Shape keyShape, List<Shape> states) {
        this.keys = ByteKeys.holds(keyShape)
                ? new ByteKeys(!keyShape.isPacked())
                : new ColumnKeys(keyShape, Column.BATCH_ROWS);
        this.grid = new KeyGrid(keyShape, keys);
        shapes.add(keyShape);
        shapes.addAll(states);
        this.schema = Schema.ofGroups(shapes);
        this.ofStates = new Schema(states);
    }

    /** A table that is given the states of other tables. */
    public static GroupTable ofStates(Shape keys, Shape values, Columnar fold) {
        return fold.ranking().isPresent()
                ? new TopTable(keys, values, fold.ranking().get())
                : new FoldTable(
                        keys,
                        fold,
                        fold.parts().stream()
                                .map(part -> new FoldTable.Input(part.state(), FoldLoop.SAME, FoldLoop.SAME, null))
                                .toList());
    }

    /** That of the keys, and those of the states. */
    public final List<Shape> shapes() {
        return shapes;
    }

    public final Schema schema() {
        return schema;
    }

    /** The number of groups. */
    public final int size() {
        return keys.size();
    }

    /**
     * Finds the groups of a batch's rows, which are to be merged next.
     *
     * @param batch the keys, of which only texts may be compact
     * @param search false to give each row a group of its own, which must then hold until the table is cleared
     */
    public final void group(Column[] batch, int[] rows, int count, boolean search) {
        int before = size();
        if (search) {
            grid.add(batch, rows, count, groups);
        } else {
            keys.addUnsearched(batch, rows, count, groups);
        }
        grouped(before, count);
    }

    /** How often the group changes within the last batch. */
    public final int runs(int count) {
        int runs = 1;
        for (int i = 1; i < count; i++) {
            int difference = groups[i] ^ groups[i - 1];
            runs += (difference | -difference) >>> 31;
        }
        return runs;
    }

    /** Called after each batch has been grouped. The groups from {@code firstNew} on have no state yet. */
    abstract void grouped(int firstNew, int rows);

    /** Merges the rows of the last batch, whose columns are those of all states side by side. */
    public abstract void mergeStates(Column[] states, int[] rows, int count, Cursor cursor) throws Exception;

    /** The rows that its groups take in the columns of the schema. */
    public abstract int rows();

    /** All these rows, valid until more are added. */
    public abstract Column[] columns();

    /** The same for a range of them, at most a batch, from row 0 on. To be asked for in order. */
    public abstract Column[] range(int from, int count);

    /** Estimates its memory, in the way of {@link Schema#weigh}. */
    public abstract long bytes();

    /** Says that its states may have grown much, though by few rows. */
    public void weighAgain() {}

    /** Spills the values of each group that keeps more than so many bytes of them. Returns whether there was one. */
    public boolean spillLargeGroups(long maxBytes, Spills spills) {
        return false;
    }

    /** Removes all groups, and keeps the arrays. */
    public final void clear() {
        clearStates();
        keys.clear();
        grid.clear();
    }

    abstract void clearStates();

    /** Leaves its large arrays to later tables. To be called last. */
    public final void release() {
        keys.release();
    }
}
