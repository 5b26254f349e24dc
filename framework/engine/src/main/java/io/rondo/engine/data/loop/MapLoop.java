package io.rondo.engine.data.loop;

import io.rondo.api.Function1;

/** Stores a function's result for each row, in the same row of other columns. */
public abstract class MapLoop {
    Function1<Object, Object> function;
    RowGetter arguments;
    RowSetter results;
    BatchEnd end;

    public static MapLoop of(Function1<Object, Object> function, RowGetter arguments, RowSetter results) {
        MapLoop loop = Loops.copy(MapLoop.class, Template.class, function, arguments, results);
        loop.function = function;
        loop.arguments = arguments;
        loop.results = results;
        return loop;
    }

    /** @param batchEnd null to take all rows, as at first */
    public final MapLoop until(BatchEnd batchEnd) {
        end = batchEnd;
        return this;
    }

    /** Returns whether it has met the end of a batch. It has then left out the further rows. */
    public abstract boolean run(int[] rows, int count, Cursor cursor) throws Exception;

    static final class Template extends MapLoop {
        @Override
        public boolean run(int[] rows, int count, Cursor cursor) throws Exception {
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                cursor.row = row;
                results.set(row, function.apply(arguments.get(row)));
                if (end != null && end.isAfter(row)) {
                    return true;
                }
            }
            return false;
        }
    }
}
