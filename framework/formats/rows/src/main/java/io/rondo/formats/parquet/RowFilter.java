package io.rondo.formats.parquet;

import java.util.List;
import java.util.function.Predicate;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;

/**
 * A condition for one record class.
 *
 * @param row whether the values of a row's fields meet it
 * @param group whether some row of a row group may meet it, by the chunk of each field; null stands for a field without
 *     a single one
 */
record RowFilter(Predicate<Object[]> row, Predicate<ColumnChunkMetaData[]> group) {
    static RowFilter allOf(List<RowFilter> parts) {
        return new RowFilter(
                values -> !anyAnswers(false, parts, values),
                chunks -> parts.stream().allMatch(part -> part.group.test(chunks)));
    }

    static RowFilter anyOf(List<RowFilter> parts) {
        return new RowFilter(
                values -> anyAnswers(true, parts, values),
                chunks -> parts.stream().anyMatch(part -> part.group.test(chunks)));
    }

    private static boolean anyAnswers(boolean answer, List<RowFilter> parts, Object[] values) {
        for (RowFilter part : parts) {
            if (part.row.test(values) == answer) {
                return true;
            }
        }
        return false;
    }
}
