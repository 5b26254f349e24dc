package io.rondo.engine.recorded;

import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.DataType;
import java.util.function.Supplier;

/**
 * Describes a step in which a reducer is the combiner. It is a step of its own and not the fold of the shuffle, since a
 * reducer needs the key and may emit any number of records. The step's operator has the table that combines them.
 *
 * @param leftOut whether the records are not combined, as in a test's run without combiners
 */
public record Combining(
        Supplier<Reducer<Object, Object, Object, Object>> reducer, DataType keys, DataType values, boolean leftOut)
        implements Supplier<Mapper<Object, Object, Object, Object>> {
    @Override
    public Mapper<Object, Object, Object, Object> get() {
        if (!leftOut) {
            throw new IllegalStateException("a combiner needs the table of its operator");
        }
        return (key, value, out) -> out.emit(key, value);
    }
}
