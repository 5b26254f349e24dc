package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.executed.table.Texts;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates the memory of each row of a batch while that is filled. Strings and byte arrays know their lengths. Other
 * objects would have to be encoded, so one row of every few stands for its neighbours. For one thread.
 */
final class RowWeights {
    private static final int SAMPLED_EVERY = 16;

    /** A sample stands for fewer rows if they would weigh more than this. */
    private static final long SAMPLED_BYTES = 1 << 20;

    private final Schema schema;
    private final Column[] columns;
    private final Object[][] measured;
    private final Column[] compact;
    private final boolean samples;
    private int step = 1;
    private int untilSample = 1;

    RowWeights(Schema schema, Column[] columns) {
        this.schema = schema;
        this.columns = columns;
        int[] varying = schema.varying();
        List<Object[]> withLengths = new ArrayList<>();
        List<Column> texts = new ArrayList<>();
        for (int column : varying) {
            if (columns[column].compact == Compact.TEXT) {
                texts.add(columns[column]);
            } else if (schema.type(column) == String.class || schema.type(column) == byte[].class) {
                withLengths.add(columns[column].objects);
            }
        }
        this.measured = withLengths.toArray(new Object[0][]);
        this.compact = texts.toArray(new Column[0]);
        this.samples = measured.length + compact.length < varying.length;
    }

    /** The bytes that a row adds to its batch. */
    long of(int row) {
        long bytes = 0;
        for (Object[] objects : measured) {
            bytes += Texts.length(objects[row]);
        }
        for (Column texts : compact) {
            bytes += texts.isNull(row) ? 0 : texts.length(row);
        }
        return samples && --untilSample == 0 ? bytes + sample(row, bytes) : bytes;
    }

    /** The length of its longest string or byte array. Several columns may hold the same one. */
    int longest(int row) {
        int longest = 0;
        for (Object[] objects : measured) {
            longest = Math.max(longest, Texts.length(objects[row]));
        }
        return longest;
    }

    private long sample(int row, long known) {
        long others = Math.max(1, schema.weigh(columns, row, row + 1) - known);
        long bytes = step * others;
        step = (int) Math.max(1, Math.min(SAMPLED_EVERY, SAMPLED_BYTES / others));
        untilSample = step;
        return bytes;
    }
}
