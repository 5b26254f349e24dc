package io.rondo.engine.data.loop;

import io.rondo.api.Function1;

/** Stores a function's result for each row, in the same row of other columns. */
public abstract class MapLoop {
    Function1<Object, Object> function;
    RowGetter arguments;
    RowSetter results;

    public static MapLoop of(Function1<Object, Object> function, RowGetter arguments, RowSetter results) {
        MapLoop loop = Loops.copy(MapLoop.class, Template.class, function, arguments, results);
        loop.function = function;
        loop.arguments = arguments;
        loop.results = results;
        return loop;
    }

    public abstract void run(int[] rows, int count, Cursor cursor) throws Exception;

    static final class Template extends MapLoop {
        @Override
        public void run(int[] rows, int count, Cursor cursor) throws Exception {
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                cursor.row = row;
                results.set(row, function.apply(arguments.get(row)));
            }
        }
    }
}
