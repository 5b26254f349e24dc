package io.rondo.formats.avro;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.BitSet;
import org.apache.avro.Schema;

/** Tells from a file's schema where {@link ValueReaders} could refuse a value. In doubt, they could. */
final class Refusals {
    private Refusals() {}

    /** The fields that could make a row bad. */
    static BitSet ofFields(Schema rows, RowType<?> type) {
        BitSet fields = new BitSet();
        if (rows.getType() != Schema.Type.RECORD) {
            fields.set(0, type.fields().size());
            return fields;
        }
        int[] positions = positions(rows, type);
        for (int field = 0; field < positions.length; field++) {
            fields.set(
                    field,
                    positions[field] < 0
                            ? type.refusesAbsent(field)
                            : arePossible(
                                    rows.getFields().get(positions[field]).schema(),
                                    type.fields().get(field).type()));
        }
        return fields;
    }

    private static int[] positions(Schema record, RowType<?> type) {
        return AvroLayout.positionsIn(record.getFields(), type);
    }

    private static boolean arePossible(Schema schema, ColumnType type) {
        return switch (schema.getType()) {
            case NULL -> !type.nullable();
            case UNION -> schema.getTypes().stream().anyMatch(branch -> arePossible(branch, type));
            case RECORD -> !(type instanceof RowType<?> row) || arePossibleInRecord(schema, row);
            case ARRAY -> !(type instanceof ListType list) || arePossible(schema.getElementType(), list.element());
            case MAP ->
                !(type instanceof MapType map)
                        || map.key().kind() != ScalarType.Kind.STRING
                        || arePossible(schema.getValueType(), map.value());
            default -> {
                Class<?> stored = classOf(schema);
                yield stored == null || !(type instanceof ScalarType scalar) || !scalar.takesAll(stored);
            }
        };
    }

    private static boolean arePossibleInRecord(Schema schema, RowType<?> type) {
        try {
            return type.mayRefuse(positions(schema, type))
                    || !ofFields(schema, type).isEmpty();
        } catch (BadValue unfitBranchOfUnion) {
            return true;
        }
    }

    /** The class of the values; null if some that the file can hold are invalid, as a time beyond the day is. */
    private static Class<?> classOf(Schema schema) {
        String logical = schema.getProp("logicalType");
        return switch (schema.getType().getName() + (logical == null ? "" : " " + logical)) {
            case "boolean" -> Boolean.class;
            case "int" -> Integer.class;
            case "long" -> Long.class;
            case "float" -> Float.class;
            case "double" -> Double.class;
            case "string", "string uuid", "enum" -> String.class;
            case "bytes", "fixed" -> byte[].class;
            case "bytes decimal", "fixed decimal" -> BigDecimal.class;
            case "int date" -> LocalDate.class;
            case "long timestamp-millis", "long timestamp-micros", "long timestamp-nanos" -> Instant.class;
            case "long local-timestamp-millis", "long local-timestamp-micros", "long local-timestamp-nanos" ->
                LocalDateTime.class;
            default -> null;
        };
    }
}
