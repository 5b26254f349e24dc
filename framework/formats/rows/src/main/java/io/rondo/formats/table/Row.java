package io.rondo.formats.table;

import io.rondo.api.DoNotImplement;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.data.bytecode.Stateless;

/**
 * The values of one row of a {@link Schema}. Any may be null, and a nested record is a row too. Rondo implements it, with
 * a class for each schema.
 */
@DoNotImplement
public interface Row extends Stateless {
    default Schema schema() {
        return (Schema) GeneratedClass.of(getClass()).orElseThrow().description();
    }

    /** The value at a position, from 0. */
    Object get(int position);

    /**
     * The value of a column. If all names in a function are constants, the other columns are not decoded for it.
     *
     * @throws io.rondo.api.IllegalPlan if no column has exactly this name; the message lists the columns
     */
    default Object get(String column) {
        return get(schema().positionOf(column));
    }

    /**
     * The same with its class, or a superclass such as {@code Number}.
     *
     * @throws io.rondo.api.IllegalPlan also if the column has another type, even where its value is null
     */
    @SuppressWarnings("unchecked") // Class.cast would refuse long.class
    default <T> T get(String column, Class<T> type) {
        return (T) get(schema().positionOf(column, type));
    }
}
