package io.rondo.formats.avro;

import static io.rondo.formats.row.StoredValues.MICROS_PER_SECOND;
import static io.rondo.formats.row.StoredValues.MILLIS_PER_SECOND;
import static io.rondo.formats.row.StoredValues.NANOS_PER_SECOND;

import io.rondo.formats.file.Intervals;
import io.rondo.formats.file.JulianTimes;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.Decoder;

/**
 * Makes readers from a file's schema to a record's types. Classes that a schema names are never loaded. A reader that
 * throws {@link BadValue} has passed its whole value, so that the next row can be read.
 */
final class ValueReaders {
    /** The property with which {@link #markJulian} notes the writer's zone. */
    static final String JULIAN_ZONE = "rondo.julian";

    private ValueReaders() {}

    /** @param seen the names of the records so far, which may contain themselves */
    static void markJulian(Schema schema, JulianTimes julian, Set<String> seen) {
        switch (schema.getType()) {
            case RECORD -> {
                if (seen.add(schema.getFullName())) {
                    schema.getFields().forEach(field -> markJulian(field.schema(), julian, seen));
                }
            }
            case UNION -> schema.getTypes().forEach(branch -> markJulian(branch, julian, seen));
            case ARRAY -> markJulian(schema.getElementType(), julian, seen);
            case MAP -> markJulian(schema.getValueType(), julian, seen);
            default -> {
                if (schema.getProp("logicalType") != null) {
                    schema.addProp(JULIAN_ZONE, julian.zone().getId());
                }
            }
        }
    }

    /** Throws {@link BadValue} if the shapes differ. */
    static ValueReader of(Schema schema, ColumnType type) {
        Schema.Type stored = schema.getType();
        if (stored == Schema.Type.NULL) {
            return in -> null;
        } else if (stored == Schema.Type.UNION) {
            ValueReader[] branches = schema.getTypes().stream()
                    .map(branch -> branch(branch, type))
                    .toArray(ValueReader[]::new);
            return in -> branches[in.readIndex()].read(in);
        } else if (stored == Schema.Type.RECORD && type instanceof RowType<?> row) {
            return record(schema, row);
        } else if (stored == Schema.Type.ARRAY && type instanceof ListType list) {
            return list(of(schema.getElementType(), list.element()), list);
        } else if (stored == Schema.Type.MAP && type instanceof MapType map) {
            return map(map.key(), of(schema.getValueType(), map.value()));
        } else if (type instanceof ScalarType scalar && isDuration(schema) && Intervals.suit(scalar)) {
            return in -> Intervals.read(bytes(in, Intervals.BYTES), scalar);
        } else if (type instanceof ScalarType scalar) {
            ValueReader values = logical(schema, physical(schema, scalar));
            if (schema.getProp(JULIAN_ZONE) != null) {
                var julian = new JulianTimes(ZoneId.of(schema.getProp(JULIAN_ZONE)));
                return in -> scalar.convert(julian.converted(values.read(in)));
            }
            return in -> scalar.convert(values.read(in));
        }
        throw BadValue.mismatch(stored.getName(), type);
    }

    static boolean isDuration(Schema schema) {
        return schema.getType() == Schema.Type.FIXED
                && schema.getFixedSize() == Intervals.BYTES
                && "duration".equals(schema.getProp("logicalType"));
    }

    /** A branch of a union need not fit as long as no row takes it. */
    static ValueReader branch(Schema schema, ColumnType type) {
        try {
            return of(schema, type);
        } catch (BadValue e) {
            return in -> {
                GenericDatumReader.skip(schema, in);
                throw e;
            };
        }
    }

    private static ValueReader record(Schema schema, RowType<?> type) {
        List<Schema.Field> columns = schema.getFields();
        int[] positions = AvroLayout.positionsIn(columns, type);
        ValueReader[] readers = new ValueReader[columns.size()];
        int[] targets = new int[columns.size()];
        for (int i = 0; i < positions.length; i++) {
            if (positions[i] >= 0) {
                Schema.Field column = columns.get(positions[i]);
                targets[column.pos()] = i;
                try {
                    readers[column.pos()] =
                            of(column.schema(), type.fields().get(i).type());
                } catch (BadValue e) {
                    throw e.in(column.name());
                }
            }
        }
        Object[] values = type.blankRow(positions);
        return in -> {
            BadValue first = null;
            for (int i = 0; i < readers.length; i++) {
                if (readers[i] == null) {
                    GenericDatumReader.skip(columns.get(i).schema(), in);
                    continue;
                }
                try {
                    values[targets[i]] = readers[i].read(in);
                } catch (BadValue e) {
                    first = first != null ? first : e.in(columns.get(i).name());
                }
            }
            throwIfAny(first);
            return type.create(values);
        };
    }

    private static ValueReader list(ValueReader element, ListType type) {
        return in -> {
            List<Object> elements = new ArrayList<>();
            BadValue first = null;
            for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
                for (long i = 0; i < count; i++) {
                    try {
                        elements.add(element.read(in));
                    } catch (BadValue e) {
                        first = first != null ? first : e;
                    }
                }
            }
            throwIfAny(first);
            return type.create(elements);
        };
    }

    private static ValueReader map(ScalarType key, ValueReader value) {
        return in -> {
            Map<Object, Object> entries = new LinkedHashMap<>();
            BadValue first = null;
            for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
                for (long i = 0; i < count; i++) {
                    try {
                        String name = in.readString();
                        Object entry = value.read(in);
                        entries.put(key.parse(name), entry);
                    } catch (BadValue e) {
                        first = first != null ? first : e;
                    }
                }
            }
            throwIfAny(first);
            return entries;
        };
    }

    static void throwIfAny(BadValue problem) {
        if (problem != null) {
            throw problem;
        }
    }

    private static ValueReader physical(Schema schema, ScalarType wanted) {
        return switch (schema.getType()) {
            case BOOLEAN -> Decoder::readBoolean;
            case INT -> Decoder::readInt;
            case LONG -> Decoder::readLong;
            case FLOAT -> Decoder::readFloat;
            case DOUBLE -> Decoder::readDouble;
            case STRING -> Decoder::readString;
            case ENUM -> in -> schema.getEnumSymbols().get(in.readEnum());
            case BYTES -> in -> bytes(in, in.readInt());
            case FIXED -> in -> bytes(in, schema.getFixedSize());
            default -> throw BadValue.mismatch(schema.getType().getName(), wanted);
        };
    }

    private static byte[] bytes(Decoder in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFixed(bytes);
        return bytes;
    }

    /**
     * Logical types are found by name, since the library's versions know different ones. Unknown ones are ignored, as
     * specified.
     */
    private static ValueReader logical(Schema schema, ValueReader physical) {
        return switch (schema.getType().getName() + " " + schema.getProp("logicalType")) {
            case "bytes decimal", "fixed decimal" -> {
                int scale = schema.getObjectProp("scale") instanceof Integer given ? given : 0;
                yield in -> new BigDecimal(new BigInteger((byte[]) physical.read(in)), scale);
            }
            case "fixed uuid" -> in -> StoredValues.uuid((byte[]) physical.read(in));
            case "int date" -> in -> LocalDate.ofEpochDay(in.readInt());
            case "int time-millis" -> in -> StoredValues.time(in.readInt(), MILLIS_PER_SECOND);
            case "long time-micros" -> in -> StoredValues.time(in.readLong(), MICROS_PER_SECOND);
            case "long timestamp-millis" -> timestamps(MILLIS_PER_SECOND, true);
            case "long timestamp-micros" -> timestamps(MICROS_PER_SECOND, true);
            case "long timestamp-nanos" -> timestamps(NANOS_PER_SECOND, true);
            case "long local-timestamp-millis" -> timestamps(MILLIS_PER_SECOND, false);
            case "long local-timestamp-micros" -> timestamps(MICROS_PER_SECOND, false);
            case "long local-timestamp-nanos" -> timestamps(NANOS_PER_SECOND, false);
            default -> physical;
        };
    }

    private static ValueReader timestamps(long perSecond, boolean utc) {
        return in -> StoredValues.timestamp(in.readLong(), perSecond, utc);
    }
}
