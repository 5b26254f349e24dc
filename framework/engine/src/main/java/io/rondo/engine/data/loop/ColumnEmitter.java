package io.rondo.engine.data.loop;

import io.rondo.api.Emitter;

/** Takes emitted records apart into columns. It is the body of a loop that a mapper or a reader runs. */
public abstract class ColumnEmitter implements Emitter<Object, Object> {
    /** Has the columns, and passes them on when they are full. */
    public interface Rows {
        /** The row for the next record. */
        int next();

        /** Called when that row is filled. */
        void filled();

        /** Called in place of that if the record cannot be taken apart or encoded. It throws. */
        void refused(Object key, Object value, Throwable e);
    }

    RowSetter keys;
    RowSetter values;
    Rows rows;

    public static ColumnEmitter of(RowSetter keys, RowSetter values, Rows rows) {
        ColumnEmitter emitter = Loops.copy(ColumnEmitter.class, Template.class, keys, values);
        emitter.keys = keys;
        emitter.values = values;
        emitter.rows = rows;
        return emitter;
    }

    static final class Template extends ColumnEmitter {
        @Override
        public void emit(Object key, Object value) {
            int row = rows.next();
            try {
                keys.set(row, key);
                values.set(row, value);
            } catch (RuntimeException | Error e) {
                rows.refused(key, value, e);
            }
            rows.filled();
        }
    }
}
