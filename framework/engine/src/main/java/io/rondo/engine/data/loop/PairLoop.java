package io.rondo.engine.data.loop;

import io.rondo.api.Function2;

/** Stores a function's result for pairs of rows: a key and its value, or two rows that match in a join. */
public abstract class PairLoop {
    Function2<Object, Object, Object> function;
    RowGetter first;
    RowGetter second;
    RowSetter results;
    BatchEnd end;

    public static PairLoop of(
            Function2<Object, Object, Object> function, RowGetter first, RowGetter second, RowSetter results) {
        PairLoop loop = Loops.copy(PairLoop.class, Template.class, function, first, second, results);
        loop.function = function;
        loop.first = first;
        loop.second = second;
        loop.results = results;
        return loop;
    }

    /** @param batchEnd null to take all rows, as at first */
    public final PairLoop until(BatchEnd batchEnd) {
        end = batchEnd;
        return this;
    }

    /** The arrays name the two arguments and the result of each call. Returns what {@link MapLoop#run} does. */
    public abstract boolean run(int[] firstRows, int[] secondRows, int[] rows, int count, Cursor cursor)
            throws Exception;

    static final class Template extends PairLoop {
        @Override
        public boolean run(int[] firstRows, int[] secondRows, int[] rows, int count, Cursor cursor) throws Exception {
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                cursor.row = row;
                results.set(row, function.apply(first.get(firstRows[i]), second.get(secondRows[i])));
                if (end != null && end.isAfter(row)) {
                    return true;
                }
            }
            return false;
        }
    }
}
