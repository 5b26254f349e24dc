package io.rondo.orc;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.hive.ql.exec.vector.BytesColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.ColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.DecimalColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.DoubleColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.ListColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.LongColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.MapColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.StructColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.TimestampColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.UnionColumnVector;
import org.apache.orc.TypeDescription;

/** Makes readers from the library's vectors to a record's types. */
final class VectorReaders {
    private VectorReaders() {}

    interface VectorReader {
        /** Throws {@link BadValue} if the value does not fit. */
        Object read(ColumnVector vector, int row);
    }

    /** Throws {@link BadValue} if the shapes differ. */
    static VectorReader of(TypeDescription stored, ColumnType type) {
        VectorReader values = notNull(stored, type);
        return (vector, row) -> {
            int at = vector.isRepeating ? 0 : row;
            return !vector.noNulls && vector.isNull[at] ? null : values.read(vector, at);
        };
    }

    private static VectorReader notNull(TypeDescription stored, ColumnType type) {
        TypeDescription.Category category = stored.getCategory();
        List<TypeDescription> parts = stored.getChildren();
        if (category == TypeDescription.Category.UNION) {
            List<VectorReader> branches =
                    parts.stream().map(part -> branch(part, type)).toList();
            return (vector, row) -> {
                var union = (UnionColumnVector) vector;
                return branches.get(union.tags[row]).read(union.fields[union.tags[row]], row);
            };
        } else if (category == TypeDescription.Category.STRUCT && type instanceof RowType<?> record) {
            return record(stored, record);
        } else if (category == TypeDescription.Category.LIST && type instanceof ListType list) {
            return list(of(parts.get(0), list.element()), list);
        } else if (category == TypeDescription.Category.MAP && type instanceof MapType map) {
            return map(of(parts.get(0), map.key()), of(parts.get(1), map.value()));
        } else if (category.isPrimitive() && type instanceof ScalarType scalar) {
            VectorReader values = scalars(stored);
            return (vector, row) -> scalar.convert(values.read(vector, row));
        }
        throw BadValue.mismatch(category.getName(), type);
    }

    /** A branch of a union need not fit as long as no row takes it. */
    private static VectorReader branch(TypeDescription stored, ColumnType type) {
        try {
            return of(stored, type);
        } catch (BadValue e) {
            return (vector, row) -> {
                throw e;
            };
        }
    }

    /** A reader for each field of the record; null if the struct lacks it. */
    static VectorReader[] ofFields(TypeDescription struct, RowType<?> type, int[] positions) {
        VectorReader[] readers = new VectorReader[positions.length];
        for (int i = 0; i < positions.length; i++) {
            RowType.Field field = type.fields().get(i);
            try {
                readers[i] = positions[i] < 0 ? null : of(struct.getChildren().get(positions[i]), field.type());
            } catch (BadValue e) {
                throw e.in(field.name());
            }
        }
        return readers;
    }

    private static VectorReader record(TypeDescription stored, RowType<?> type) {
        int[] positions = type.positionsIn(stored.getFieldNames());
        VectorReader[] readers = ofFields(stored, type, positions);
        Object[] values = type.blankRow(positions);
        return (vector, row) -> {
            for (int i = 0; i < readers.length; i++) {
                try {
                    values[i] = readers[i] == null
                            ? values[i]
                            : readers[i].read(((StructColumnVector) vector).fields[positions[i]], row);
                } catch (BadValue e) {
                    throw e.in(type.fields().get(i).name());
                }
            }
            return type.create(values);
        };
    }

    private static VectorReader list(VectorReader element, ListType type) {
        return (vector, row) -> {
            var lists = (ListColumnVector) vector;
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < lists.lengths[row]; i++) {
                elements.add(element.read(lists.child, (int) lists.offsets[row] + i));
            }
            return type.create(elements);
        };
    }

    private static VectorReader map(VectorReader key, VectorReader value) {
        return (vector, row) -> {
            var maps = (MapColumnVector) vector;
            Map<Object, Object> entries = new LinkedHashMap<>();
            for (int i = 0; i < maps.lengths[row]; i++) {
                int at = (int) maps.offsets[row] + i;
                entries.put(key.read(maps.keys, at), value.read(maps.values, at));
            }
            return entries;
        };
    }

    private static VectorReader scalars(TypeDescription stored) {
        return switch (stored.getCategory()) {
            case BOOLEAN -> (vector, row) -> whole(vector, row) != 0;
            case BYTE, SHORT, INT, LONG -> VectorReaders::whole;
            case FLOAT -> (vector, row) -> (float) ((DoubleColumnVector) vector).vector[row];
            case DOUBLE -> (vector, row) -> ((DoubleColumnVector) vector).vector[row];
            case DECIMAL ->
                (vector, row) -> {
                    BigDecimal number = ((DecimalColumnVector) vector)
                            .vector[row]
                            .getHiveDecimal()
                            .bigDecimalValue();
                    return number.setScale(Math.max(number.scale(), stored.getScale()));
                };
            case DATE -> (vector, row) -> LocalDate.ofEpochDay(whole(vector, row));
            case TIMESTAMP -> (vector, row) -> LocalDateTime.ofInstant(instant(vector, row), ZoneOffset.UTC);
            case TIMESTAMP_INSTANT -> VectorReaders::instant;
            case STRING, VARCHAR, CHAR ->
                (vector, row) -> {
                    var texts = (BytesColumnVector) vector;
                    return texts.length[row] == 0
                            ? ""
                            : Utf8.decode(texts.vector[row], texts.start[row], texts.length[row]);
                };
            default ->
                (vector, row) -> {
                    var bytes = (BytesColumnVector) vector;
                    return bytes.length[row] == 0
                            ? new byte[0]
                            : Arrays.copyOfRange(
                                    bytes.vector[row], bytes.start[row], bytes.start[row] + bytes.length[row]);
                };
        };
    }

    private static long whole(ColumnVector vector, int row) {
        return ((LongColumnVector) vector).vector[row];
    }

    /** The milliseconds include those of the fraction, which Arrow stores as a negative number before 1970. */
    static Instant instant(ColumnVector vector, int row) {
        var times = (TimestampColumnVector) vector;
        int nanos = times.nanos[row];
        return Instant.ofEpochSecond(Math.floorDiv(times.time[row] - nanos / 1_000_000, 1000), nanos);
    }
}
