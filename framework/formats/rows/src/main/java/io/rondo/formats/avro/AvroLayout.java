package io.rondo.formats.avro;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.JsonProperties;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.Encoder;

/** The schema with which a type is written, and the writer that follows it. */
record AvroLayout(Schema schema, ValueWriter writer) {
    /** The branch of a union with null that has the value. */
    static final int PRESENT = 1;

    /** As the specification has it. The Java library also takes other alphabets, and other readers then refuse the file. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private static final Pattern NOT_IN_NAME = Pattern.compile("^\\d|\\W");

    /** The property of a field that has the name of its column, if Avro does not allow that. */
    private static final String COLUMN = "rondo.column";

    /** Throws {@link IllegalPlan} if Avro allows neither the name of a column nor that of its component. */
    static AvroLayout of(RowType<?> type) {
        try {
            return record(type, type.javaClass().getSimpleName().replaceAll("\\W", "_"));
        } catch (AvroRuntimeException e) {
            throw new IllegalPlan(
                    "Avro cannot hold " + type + ": " + e.getMessage()
                            + ". Give the component a name of ASCII letters, digits and underscores, and keep the name of its column in @Column.",
                    e);
        }
    }

    /** The column's name, or the component's if Avro allows only that. Rows without a record escape it as Iceberg does. */
    private static String nameOf(RowType<?> type, RowType.Field field) {
        if (GeneratedClass.of(type.javaClass()).isPresent()) {
            return NOT_IN_NAME
                    .matcher(field.name())
                    .replaceAll(found ->
                            String.format(Locale.ROOT, "_x%X", found.group().codePointAt(0)));
        }
        return Stream.of(field.name(), field.component())
                .filter(name -> NAME.matcher(name).matches())
                .findFirst()
                .orElseThrow(() -> new AvroRuntimeException("it does not allow the name " + field.name()));
    }

    static String columnOf(Schema.Field field) {
        return Objects.requireNonNullElse(field.getProp(COLUMN), field.name());
    }

    /** As {@link RowType#positionsIn}. A field that was written under its component's name is found by its column's too. */
    static int[] positionsIn(List<Schema.Field> stored, RowType<?> type) {
        return type.positionsIn(stored.stream()
                .map(field -> field.getProp(COLUMN) != null && type.fieldOf(field.getProp(COLUMN)) >= 0
                        ? field.getProp(COLUMN)
                        : field.name())
                .toList());
    }

    /** The writer of each field's values, null or not. */
    static ValueWriter[] writersOfFields(RowType<?> type) {
        return type.fields().stream()
                .map(field -> column(field.type(), "field").writer)
                .toArray(ValueWriter[]::new);
    }

    /** @param path the name for a record at this place; Avro wants each name defined once */
    private static AvroLayout column(ColumnType type, String path) {
        AvroLayout present;
        if (type instanceof ScalarType scalar) {
            present = scalar(scalar);
        } else if (type instanceof ListType list) {
            present = list(list, column(list.element(), path));
        } else if (type instanceof MapType map) {
            present = map(column(map.value(), path));
        } else {
            present = record((RowType<?>) type, path);
        }
        return type.nullable() ? present.orNull() : present;
    }

    private AvroLayout orNull() {
        return new AvroLayout(Schema.createUnion(Schema.create(Schema.Type.NULL), schema), (value, out) -> {
            out.writeIndex(value == null ? 0 : PRESENT);
            if (value != null) {
                writer.write(value, out);
            }
        });
    }

    private static AvroLayout record(RowType<?> type, String path) {
        List<Schema.Field> columns = new ArrayList<>();
        ValueWriter[] writers = new ValueWriter[type.fields().size()];
        for (int i = 0; i < writers.length; i++) {
            RowType.Field field = type.fields().get(i);
            String name = nameOf(type, field);
            AvroLayout layout = column(field.type(), path + "." + name + "_record");
            Schema.Field column = new Schema.Field(
                    name, layout.schema, null, field.type().nullable() ? JsonProperties.NULL_VALUE : null);
            if (!name.equals(field.name())) {
                column.addProp(COLUMN, field.name());
            }
            columns.add(column);
            writers[i] = layout.writer;
        }
        return new AvroLayout(Schema.createRecord(path, null, null, false, columns), (row, out) -> {
            for (int i = 0; i < writers.length; i++) {
                try {
                    writers[i].write(type.get(row, i), out);
                } catch (BadValue e) {
                    throw e.in(columns.get(i).name());
                }
            }
        });
    }

    private static AvroLayout list(ListType type, AvroLayout element) {
        return new AvroLayout(Schema.createArray(element.schema), (value, out) -> {
            Collection<?> elements = type.elements(value);
            out.writeArrayStart();
            out.setItemCount(elements.size());
            for (Object each : elements) {
                out.startItem();
                element.writer.write(each, out);
            }
            out.writeArrayEnd();
        });
    }

    private static AvroLayout map(AvroLayout values) {
        return new AvroLayout(Schema.createMap(values.schema), (value, out) -> {
            Map<?, ?> entries = (Map<?, ?>) value;
            out.writeMapStart();
            out.setItemCount(entries.size());
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                out.startItem();
                text(MapType.keyOf(entry), out);
                values.writer.write(entry.getValue(), out);
            }
            out.writeMapEnd();
        });
    }

    private static AvroLayout scalar(ScalarType type) {
        ValueWriter micros = (value, out) -> out.writeLong(StoredValues.wholeMicros(value));
        return switch (type.kind()) {
            case BOOLEAN -> plain(Schema.Type.BOOLEAN, (value, out) -> out.writeBoolean((Boolean) value));
            case BYTE, SHORT, INT -> plain(Schema.Type.INT, (value, out) -> out.writeInt(((Number) value).intValue()));
            case LONG -> plain(Schema.Type.LONG, (value, out) -> out.writeLong((Long) value));
            case FLOAT -> plain(Schema.Type.FLOAT, (value, out) -> out.writeFloat((Float) value));
            case DOUBLE -> plain(Schema.Type.DOUBLE, (value, out) -> out.writeDouble((Double) value));
            case BYTES -> plain(Schema.Type.BYTES, (value, out) -> out.writeBytes((byte[]) value));
            case STRING, FORMATTED ->
                type.javaClass() == UUID.class
                        ? logical(LogicalTypes.uuid(), Schema.Type.STRING, AvroLayout::text)
                        : plain(Schema.Type.STRING, AvroLayout::text);
            case DECIMAL ->
                logical(
                        LogicalTypes.decimal(type.precision(), type.scale()),
                        Schema.Type.BYTES,
                        (value, out) -> out.writeBytes(type.unscaled(value).toByteArray()));
            case DATE ->
                logical(
                        LogicalTypes.date(),
                        Schema.Type.INT,
                        (value, out) -> out.writeInt(StoredValues.days((LocalDate) value)));
            case TIME -> logical(LogicalTypes.timeMicros(), Schema.Type.LONG, micros);
            case INSTANT -> logical(LogicalTypes.timestampMicros(), Schema.Type.LONG, micros);
            case LOCAL_DATE_TIME -> logical(LogicalTypes.localTimestampMicros(), Schema.Type.LONG, micros);
        };
    }

    /** Strings and bytes have the same binary encoding. */
    private static void text(Object value, Encoder out) throws IOException {
        out.writeBytes(StoredValues.utf8(value));
    }

    private static AvroLayout plain(Schema.Type stored, ValueWriter writer) {
        return new AvroLayout(Schema.create(stored), writer);
    }

    private static AvroLayout logical(LogicalType meaning, Schema.Type stored, ValueWriter writer) {
        return new AvroLayout(meaning.addToSchema(Schema.create(stored)), writer);
    }
}
