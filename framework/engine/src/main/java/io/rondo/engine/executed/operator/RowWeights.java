package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.Schema;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates the memory of each row of a batch while that is filled. Strings and byte arrays know their lengths. Other
 * objects would have to be encoded, so one row of every few stands for its neighbours. For one thread.
 */
final class RowWeights {
    private static final int SAMPLED_EVERY = 64;

    private final Schema schema;
    private final Column[] columns;
    private final Object[][] measured;
    private final boolean samples;

    RowWeights(Schema schema, Column[] columns) {
        this.schema = schema;
        this.columns = columns;
        int[] varying = schema.varying();
        List<Object[]> withLengths = new ArrayList<>();
        for (int column : varying) {
            if (schema.type(column) == String.class || schema.type(column) == byte[].class) {
                withLengths.add(columns[column].objects);
            }
        }
        this.measured = withLengths.toArray(new Object[0][]);
        this.samples = measured.length < varying.length;
    }

    /** The bytes that a row adds to its batch. */
    long of(int row) {
        long bytes = 0;
        for (Object[] objects : measured) {
            Object value = objects[row];
            bytes += value instanceof String text ? text.length() : value instanceof byte[] array ? array.length : 0;
        }
        return samples && row % SAMPLED_EVERY == SAMPLED_EVERY - 1 ? bytes + sample(row, bytes) : bytes;
    }

    private long sample(int row, long known) {
        return SAMPLED_EVERY * (schema.weigh(columns, row, row + 1) - known);
    }
}
