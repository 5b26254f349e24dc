package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.types.Types.StructType;

/** Matches a record with a table's columns, and refuses it if no row could be read. Values convert as in files. */
final class RecordFit {
    /** One that any number can hold, and two that stand for a year and a date. */
    private static final List<Object> WHOLE_NUMBERS = List.of(1L, 2024L, 20240131L);

    private RecordFit() {}

    /** The column of each component; empty for an optional one that the table lacks. */
    static List<Optional<NestedField>> columns(RowType<?> type, Schema schema) {
        try {
            return members(type, schema.asStruct());
        } catch (BadValue e) {
            throw new IllegalPlan("The table does not fit " + type + ": " + e.getMessage() + ".");
        }
    }

    private static List<Optional<NestedField>> members(RowType<?> type, StructType struct) {
        int[] positions =
                type.positionsIn(struct.fields().stream().map(NestedField::name).toList());
        List<Optional<NestedField>> columns = new ArrayList<>();
        for (int field = 0; field < positions.length; field++) {
            if (positions[field] < 0) {
                columns.add(Optional.empty());
                continue;
            }
            NestedField column = struct.fields().get(positions[field]);
            try {
                check(type.fields().get(field).type(), column.type());
            } catch (BadValue e) {
                throw e.in(column.name());
            }
            columns.add(Optional.of(column));
        }
        return columns;
    }

    private static void check(ColumnType wanted, Type stored) {
        if (wanted instanceof RowType<?> row && stored.isStructType()) {
            members(row, stored.asStructType());
        } else if (wanted instanceof ListType list && stored.isListType()) {
            check(list.element(), stored.asListType().elementType());
        } else if (wanted instanceof MapType map && stored.isMapType()) {
            check(map.key(), stored.asMapType().keyType());
            check(map.value(), stored.asMapType().valueType());
        } else if (stored.isNestedType() || !(wanted instanceof ScalarType scalar) || !mayConvert(stored, scalar)) {
            throw BadValue.mismatch(stored.toString(), wanted);
        }
    }

    private static boolean mayConvert(Type stored, ScalarType wanted) {
        List<Object> samples = switch (stored.typeId()) {
            case STRING, BINARY, FIXED -> List.of(); // text may stand for anything
            case BOOLEAN -> List.of(true);
            case INTEGER, LONG -> WHOLE_NUMBERS;
            case FLOAT, DOUBLE -> List.of(1.0);
            case DECIMAL -> List.of(BigDecimal.ONE);
            case DATE -> List.of(LocalDate.EPOCH);
            case TIME -> List.of(LocalTime.NOON);
            case TIMESTAMP, TIMESTAMP_NANO -> List.of(Instant.EPOCH, LocalDate.EPOCH.atStartOfDay());
            case UUID -> List.of(UUID.nameUUIDFromBytes(new byte[0]));
            default -> throw new BadValue("Rondo cannot read the type " + stored + ". Leave the component out");
        };
        return samples.isEmpty()
                || !wanted.pattern().isEmpty()
                || samples.stream().anyMatch(sample -> converts(sample, wanted));
    }

    private static boolean converts(Object sample, ScalarType wanted) {
        try {
            return wanted.convert(sample) != null;
        } catch (BadValue e) {
            return false;
        }
    }
}
