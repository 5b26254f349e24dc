package io.rondo.formats.parquet;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;
import org.apache.parquet.schema.Types;

/** The schema with which a type is written, and the writer of its values that are not null. */
record ParquetLayout(Type schema, BiConsumer<Object, RecordConsumer> writer) {
    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;

    /** The layout of whole rows, whose schema is a MessageType. */
    static ParquetLayout ofRows(RowType<?> type) {
        List<ParquetLayout> fields = fields(type);
        return new ParquetLayout(new MessageType(type.javaClass().getSimpleName(), schemas(fields)), (row, out) -> {
            out.startMessage();
            writeFields(type, fields, row, out);
            out.endMessage();
        });
    }

    private static ParquetLayout of(String name, ColumnType type) {
        if (type instanceof ScalarType scalar) {
            return scalar(new Leaf(name, type.nullable() ? Repetition.OPTIONAL : Repetition.REQUIRED), scalar);
        } else if (type instanceof ListType list) {
            ParquetLayout element = of("element", list.element());
            ParquetLayout each = group(
                    new GroupType(Repetition.REPEATED, "list", element.schema),
                    (value, out) -> element.writeField(0, value, out));
            return repeated(name, LogicalTypeAnnotation.listType(), each, list::elements);
        } else if (type instanceof MapType map) {
            return repeated(name, LogicalTypeAnnotation.mapType(), entry(map), value -> ((Map<?, ?>) value).entrySet());
        }
        RowType<?> row = (RowType<?>) type;
        List<ParquetLayout> fields = fields(row);
        return group(
                new GroupType(Repetition.OPTIONAL, name, schemas(fields)),
                (value, out) -> writeFields(row, fields, value, out));
    }

    private static List<ParquetLayout> fields(RowType<?> type) {
        return type.fields().stream()
                .map(field -> of(field.name(), field.type()))
                .toList();
    }

    private static List<Type> schemas(List<ParquetLayout> fields) {
        return fields.stream().map(ParquetLayout::schema).toList();
    }

    private static void writeFields(RowType<?> type, List<ParquetLayout> fields, Object row, RecordConsumer out) {
        for (int i = 0; i < fields.size(); i++) {
            try {
                fields.get(i).writeField(i, type.get(row, i), out);
            } catch (BadValue e) {
                throw e.in(type.fields().get(i).name());
            }
        }
    }

    private void writeField(int index, Object value, RecordConsumer out) {
        if (value != null) {
            out.startField(schema.getName(), index);
            writer.accept(value, out);
            out.endField(schema.getName(), index);
        }
    }

    private static ParquetLayout entry(MapType type) {
        ParquetLayout keys = scalar(new Leaf("key", Repetition.REQUIRED), type.key());
        ParquetLayout values = of("value", type.value());
        return group(new GroupType(Repetition.REPEATED, "key_value", keys.schema, values.schema), (value, out) -> {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) value;
            keys.writeField(0, MapType.keyOf(entry), out);
            values.writeField(1, entry.getValue(), out);
        });
    }

    private static ParquetLayout repeated(
            String name, LogicalTypeAnnotation logical, ParquetLayout each, Function<Object, Collection<?>> parts) {
        return group(Types.optionalGroup().as(logical).addField(each.schema).named(name), (value, out) -> {
            Collection<?> all = parts.apply(value);
            if (!all.isEmpty()) {
                out.startField(each.schema.getName(), 0);
                all.forEach(part -> each.writer.accept(part, out));
                out.endField(each.schema.getName(), 0);
            }
        });
    }

    private static ParquetLayout group(GroupType schema, BiConsumer<Object, RecordConsumer> content) {
        return new ParquetLayout(schema, (value, out) -> {
            out.startGroup();
            content.accept(value, out);
            out.endGroup();
        });
    }

    private static ParquetLayout scalar(Leaf leaf, ScalarType type) {
        return switch (type.kind()) {
            case BOOLEAN -> leaf.of(PrimitiveTypeName.BOOLEAN, null, (value, out) -> out.addBoolean((Boolean) value));
            case BYTE -> leaf.ints(LogicalTypeAnnotation.intType(Byte.SIZE, true), value -> (Byte) value);
            case SHORT -> leaf.ints(LogicalTypeAnnotation.intType(Short.SIZE, true), value -> (Short) value);
            case INT -> leaf.ints(null, value -> (Integer) value);
            case LONG -> leaf.longs(null, value -> (Long) value);
            case FLOAT -> leaf.of(PrimitiveTypeName.FLOAT, null, (value, out) -> out.addFloat((Float) value));
            case DOUBLE -> leaf.of(PrimitiveTypeName.DOUBLE, null, (value, out) -> out.addDouble((Double) value));
            case DECIMAL -> decimal(leaf, type);
            case STRING, FORMATTED -> leaf.bytes(LogicalTypeAnnotation.stringType(), StoredValues::utf8);
            case BYTES -> leaf.bytes(null, value -> ((byte[]) value).clone()); // the caller may use its array again
            case DATE -> leaf.ints(LogicalTypeAnnotation.dateType(), value -> StoredValues.days((LocalDate) value));
            case TIME -> leaf.longs(LogicalTypeAnnotation.timeType(false, TimeUnit.MICROS), StoredValues::micros);
            case INSTANT ->
                leaf.longs(LogicalTypeAnnotation.timestampType(true, TimeUnit.MICROS), StoredValues::micros);
            case LOCAL_DATE_TIME ->
                leaf.longs(LogicalTypeAnnotation.timestampType(false, TimeUnit.MICROS), StoredValues::micros);
        };
    }

    private static ParquetLayout decimal(Leaf leaf, ScalarType type) {
        LogicalTypeAnnotation logical = LogicalTypeAnnotation.decimalType(type.scale(), type.precision());
        if (type.precision() <= INT_DIGITS) {
            return leaf.ints(logical, value -> type.unscaled(value).intValue());
        } else if (type.precision() <= LONG_DIGITS) {
            return leaf.longs(logical, value -> type.unscaled(value).longValue());
        }
        return leaf.bytes(logical, value -> type.unscaled(value).toByteArray());
    }

    /** A column without parts. Its logical type may be null. */
    private record Leaf(String name, Repetition repetition) {
        ParquetLayout of(
                PrimitiveTypeName stored, LogicalTypeAnnotation logical, BiConsumer<Object, RecordConsumer> writer) {
            return new ParquetLayout(
                    Types.primitive(stored, repetition).as(logical).named(name), writer);
        }

        ParquetLayout ints(LogicalTypeAnnotation logical, ToIntFunction<Object> stored) {
            return of(PrimitiveTypeName.INT32, logical, (value, out) -> out.addInteger(stored.applyAsInt(value)));
        }

        ParquetLayout longs(LogicalTypeAnnotation logical, ToLongFunction<Object> stored) {
            return of(PrimitiveTypeName.INT64, logical, (value, out) -> out.addLong(stored.applyAsLong(value)));
        }

        ParquetLayout bytes(LogicalTypeAnnotation logical, Function<Object, byte[]> stored) {
            return of(
                    PrimitiveTypeName.BINARY,
                    logical,
                    (value, out) -> out.addBinary(Binary.fromConstantByteArray(stored.apply(value))));
        }
    }
}
