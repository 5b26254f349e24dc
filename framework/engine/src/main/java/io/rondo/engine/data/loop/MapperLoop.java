package io.rondo.engine.data.loop;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;

/** Gives each row to a mapper. */
public abstract class MapperLoop {
    Mapper<Object, Object, Object, Object> mapper;
    RowGetter keys;
    RowGetter values;
    Emitter<Object, Object> out;

    public static MapperLoop of(
            Mapper<Object, Object, Object, Object> mapper,
            RowGetter keys,
            RowGetter values,
            Emitter<Object, Object> out) {
        MapperLoop loop = Loops.copy(MapperLoop.class, Template.class, mapper, keys, values);
        loop.mapper = mapper;
        loop.keys = keys;
        loop.values = values;
        loop.out = out;
        return loop;
    }

    public abstract void run(int[] rows, int count, Cursor cursor) throws Exception;

    static final class Template extends MapperLoop {
        @Override
        public void run(int[] rows, int count, Cursor cursor) throws Exception {
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                cursor.row = row;
                mapper.map(keys.get(row), values.get(row), out);
            }
        }
    }
}
