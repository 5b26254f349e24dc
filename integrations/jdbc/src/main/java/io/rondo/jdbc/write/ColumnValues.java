package io.rondo.jdbc.write;

import io.rondo.engine.data.batch.Column;
import java.util.function.UnaryOperator;

/**
 * The values that one of the engine's batches has for a staged column.
 *
 * @param type the class of the values, which is the box of a primitive
 * @param asTheyAre whether the encoder is the {@linkplain Server#encoder server's own}, and so gives no value another meaning
 */
public record ColumnValues(Column column, Class<?> type, UnaryOperator<Object> encoder, boolean asTheyAre) {
    /** What {@link Batch#add(long, Object[])} takes. */
    public Object encoded(int row) {
        Object value = column.get(row, type);
        return value == null ? null : encoder.apply(value);
    }
}
