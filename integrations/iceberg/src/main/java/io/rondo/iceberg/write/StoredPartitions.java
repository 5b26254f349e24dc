package io.rondo.iceberg.write;

import io.rondo.iceberg.read.StoredBatch;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types.NestedField;

/** Finds the partitions that stored rows have in the table's present partitioning. */
final class StoredPartitions {
    private final List<NestedField> columns;
    private final Set<Integer> sources = new HashSet<>();
    private final Partitioner partitioner;

    StoredPartitions(Table table) {
        this.columns = table.schema().columns();
        this.partitioner = new Partitioner(table.spec(), id -> {
            List<Integer> path = pathTo(id, columns);
            sources.add(path.get(0));
            return row -> {
                Object value = row;
                for (int place : path) {
                    value = value == null ? null : ((Object[]) value)[place];
                }
                return value;
            };
        });
    }

    /** The places of the structs around a column, and its own; empty if it is not among these. */
    private static List<Integer> pathTo(int id, List<NestedField> fields) {
        for (int i = 0; i < fields.size(); i++) {
            NestedField field = fields.get(i);
            List<Integer> inner = field.type().isStructType()
                    ? pathTo(id, field.type().asStructType().fields())
                    : List.of();
            if (field.fieldId() == id || !inner.isEmpty()) {
                return Stream.concat(Stream.of(i), inner.stream()).toList();
            }
        }
        return List.of();
    }

    /** The numbers of a batch's rows, by the text of their partition. The batch begins with the table's columns. */
    Map<String, IntStream.Builder> of(StoredBatch batch) throws IOException {
        Map<String, IntStream.Builder> partitions = new LinkedHashMap<>();
        Object[] values = new Object[columns.size()];
        for (int i = 0; i < batch.count(); i++) {
            int row = batch.rows()[i];
            for (int source : sources) {
                values[source] = batch.value(source, row);
            }
            partitions
                    .computeIfAbsent(partitioner.of(values), absent -> IntStream.builder())
                    .add(row);
        }
        return partitions;
    }
}
