package io.rondo.engine.data.loop;

import io.rondo.api.Function1;

/** Finds the rows that pass a test. */
public abstract class FilterLoop {
    Function1<Object, Object> test;
    RowGetter values;

    /** @param stops whether it ends at the first row that does not pass */
    public static FilterLoop of(Function1<Object, Object> test, RowGetter values, boolean stops) {
        FilterLoop loop = Loops.copy(FilterLoop.class, stops ? Stopping.class : Template.class, test, values);
        loop.test = test;
        loop.values = values;
        return loop;
    }

    /** Puts the rows that pass into {@code kept}, and returns their number. */
    public abstract int run(int[] rows, int count, int[] kept, Cursor cursor) throws Exception;

    static final class Template extends FilterLoop {
        @Override
        public int run(int[] rows, int count, int[] kept, Cursor cursor) throws Exception {
            int passed = 0;
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                cursor.row = row;
                kept[passed] = row;
                passed += (Boolean) test.apply(values.get(row)) ? 1 : 0;
            }
            return passed;
        }
    }

    static final class Stopping extends FilterLoop {
        @Override
        public int run(int[] rows, int count, int[] kept, Cursor cursor) throws Exception {
            for (int i = 0; i < count; i++) {
                cursor.row = rows[i];
                kept[i] = rows[i];
                if (!(Boolean) test.apply(values.get(rows[i]))) {
                    return i;
                }
            }
            return count;
        }
    }
}
