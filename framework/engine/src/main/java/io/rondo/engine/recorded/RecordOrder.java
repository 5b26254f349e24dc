package io.rondo.engine.recorded;

import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.ResultTypes;

/**
 * An order of all records of a dataset.
 *
 * @param rank gives what a key and a value are sorted by
 * @param type of the ranks
 * @param function the user's function that {@code rank} calls; null if there is none
 */
record RecordOrder(
        Function2<Object, Object, Object> rank, DataType type, boolean descending, Function1<Object, Object> function) {
    static RecordOrder byValues(String verb, Function1<Object, Object> function, boolean descending) {
        return new RecordOrder(
                (key, value) -> function.apply(value), ResultTypes.of(function, verb), descending, function);
    }

    static RecordOrder byKeys(DataType keys) {
        return new RecordOrder((key, value) -> key, keys, false, null);
    }
}
