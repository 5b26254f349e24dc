package io.rondo.formats.parquet;

import io.rondo.engine.data.batch.Column;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * A condition for one record class. Safe for several threads.
 *
 * @param fields those that it tests; all rows meet a condition that tests none
 * @param group whether some row of a row group may meet it, by the statistics of each field; null stands for a field
 *     without a single chunk
 */
record RowFilter(BitSet fields, Rows rows, Predicate<ChunkStatistics[]> group) {
    static final RowFilter ALL = new RowFilter(new BitSet(), null, null);

    interface Rows {
        /** Moves those of the first {@code count} rows that meet the condition to the front, and returns how many. */
        int keep(Column[] columns, int[] rows, int count);
    }

    static RowFilter of(int field, Rows rows, Predicate<ChunkStatistics[]> group) {
        BitSet fields = new BitSet();
        fields.set(field);
        return new RowFilter(fields, rows, group);
    }

    static RowFilter allOf(List<RowFilter> conditions) {
        List<RowFilter> parts =
                conditions.stream().filter(part -> !part.fields.isEmpty()).toList();
        return new RowFilter(
                fieldsOf(parts),
                (columns, rows, count) -> {
                    int kept = count;
                    for (RowFilter part : parts) {
                        kept = part.rows.keep(columns, rows, kept);
                    }
                    return kept;
                },
                chunks -> parts.stream().allMatch(part -> part.group.test(chunks)));
    }

    static RowFilter anyOf(List<RowFilter> parts) {
        if (parts.stream().anyMatch(part -> part.fields.isEmpty())) {
            return ALL;
        }
        return new RowFilter(
                fieldsOf(parts),
                (columns, rows, count) -> keepAny(parts, columns, rows, count),
                chunks -> parts.stream().anyMatch(part -> part.group.test(chunks)));
    }

    private static int keepAny(List<RowFilter> parts, Column[] columns, int[] rows, int count) {
        boolean[] met = new boolean[Column.BATCH_ROWS];
        int[] trial = new int[count];
        for (RowFilter part : parts) {
            System.arraycopy(rows, 0, trial, 0, count);
            for (int i = part.rows.keep(columns, trial, count) - 1; i >= 0; i--) {
                met[trial[i]] = true;
            }
        }
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            rows[kept] = row;
            kept += met[row] ? 1 : 0;
        }
        return kept;
    }

    private static BitSet fieldsOf(List<RowFilter> parts) {
        BitSet fields = new BitSet();
        parts.forEach(part -> fields.or(part.fields));
        return fields;
    }
}
