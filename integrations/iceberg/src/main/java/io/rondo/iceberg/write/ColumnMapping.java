package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.recorded.Advice;
import io.rondo.formats.parquet.write.FileField;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.iceberg.read.StoredScalars;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * How a column of a table gets its values from a record. A struct's value is the array of its members' values.
 *
 * @param field the column in a file
 * @param value gives the column's value for that of the component, or of the record around a member; throws {@link
 *     BadValue}
 * @param members of a struct, in the table's order, without those that a file can leave out
 */
record ColumnMapping(FileField field, UnaryOperator<Object> value, List<ColumnMapping> members) {
    static final String NULL_IN_REQUIRED = "the value is null, and the table requires one";

    /**
     * The mapping of whole rows.
     *
     * @throws IllegalPlan if the record does not fit
     */
    static ColumnMapping of(RowType<?> row, Schema schema) {
        try {
            return struct(row, NestedField.required(0, "table", schema.asStruct()));
        } catch (BadValue e) {
            throw unfit(row, e);
        }
    }

    /** The same for only some components, in the given order. */
    static ColumnMapping ofSome(RowType<?> row, Schema schema, List<Integer> chosen) {
        try {
            List<Integer> components =
                    IntStream.of(components(row, schema.asStruct())).boxed().toList();
            List<ColumnMapping> members = new ArrayList<>();
            for (int component : chosen) {
                NestedField column = schema.columns().get(components.indexOf(component));
                try {
                    members.add(member(row, component, column));
                } catch (BadValue e) {
                    throw e.in(column.name());
                }
            }
            return struct(NestedField.required(0, "table", schema.asStruct()), members);
        } catch (BadValue e) {
            throw unfit(row, e);
        }
    }

    /** For each of the members the component that has its values as they are stored. Empty unless all members are such scalars. */
    Optional<int[]> componentsAsStored(RowType<?> row) {
        int[] positions = row.positionsIn(
                members.stream().map(member -> member.field.name()).toList());
        int[] components = new int[members.size()];
        int found = 0;
        for (int i = 0; i < positions.length; i++) {
            if (positions[i] >= 0
                    && row.fields().get(i).type() instanceof ScalarType own
                    && members.get(positions[i]).field.type() instanceof ScalarType stored
                    && own.javaClass() == stored.javaClass()) {
                components[positions[i]] = i;
                found++;
            }
        }
        return found == components.length && !row.converts() ? Optional.of(components) : Optional.empty();
    }

    private static IllegalPlan unfit(RowType<?> row, BadValue problem) {
        var subject = new Advice("The record " + row.javaClass().getSimpleName(), "The source");
        return subject.on(Advice.pass(
                problem, new IllegalPlan(subject + " does not fit the table: " + problem.getMessage() + ".")));
    }

    /** The columns of which a record that fits gives no value, or not all members. */
    static List<NestedField> lacking(RowType<?> row, Schema schema) {
        return lacking(row, schema.asStruct());
    }

    private static List<NestedField> lacking(RowType<?> row, Types.StructType struct) {
        int[] components = components(row, struct);
        List<NestedField> lacking = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            NestedField column = struct.fields().get(i);
            if (components[i] < 0
                    || lacksMembers(row.fields().get(components[i]).type(), column.type())) {
                lacking.add(column);
            }
        }
        return lacking;
    }

    private static boolean lacksMembers(ColumnType from, Type to) {
        if (from instanceof ListType list) {
            return lacksMembers(list.element(), to.asListType().elementType());
        } else if (from instanceof MapType map) {
            return lacksMembers(map.value(), to.asMapType().valueType());
        }
        return from instanceof RowType<?> row
                && !lacking(row, to.asStructType()).isEmpty();
    }

    private static ColumnMapping of(ColumnType from, NestedField to) {
        ColumnMapping present;
        if (from instanceof RowType<?> row && to.type().isStructType()) {
            present = struct(row, to);
        } else if (from instanceof ListType list && to.type().isListType()) {
            present = list(list, to);
        } else if (from instanceof MapType map && to.type().isMapType()) {
            present = map(map, to);
        } else if (from instanceof ScalarType scalar && !to.type().isNestedType()) {
            ScalarType stored = stored(to);
            present =
                    scalar(to, stored, StoredScalars.conversion(scalar, stored).orElseThrow(() -> mismatch(from, to)));
        } else {
            throw mismatch(from, to);
        }
        boolean required = to.isRequired();
        return present.with(value -> {
            if (value == null && required) {
                throw new BadValue(NULL_IN_REQUIRED);
            }
            return value == null ? null : present.value.apply(value);
        });
    }

    private ColumnMapping with(UnaryOperator<Object> other) {
        return new ColumnMapping(field, other, members);
    }

    private static BadValue mismatch(ColumnType from, NestedField to) {
        String start = "the table has " + to.type() + ", and ";
        String record = "the record has " + from + ". ";
        return StoredScalars.of(to.type())
                .map(stored -> new Advice(
                        record + "Declare it as " + stored.javaClass().getSimpleName()
                                + ", or let the table follow with mirroring()",
                        "the source has " + from + ". " + Advice.AS_IN_TARGET))
                .map(advice -> advice.on(new BadValue(start + advice)))
                .orElseGet(() -> new BadValue(start + record + "Change the record or the table"));
    }

    private static ScalarType stored(NestedField column) {
        return StoredScalars.of(column.type())
                .orElseThrow(() -> new BadValue("Rondo cannot write the type " + column.type()));
    }

    private static ColumnMapping scalar(NestedField to, ScalarType stored, UnaryOperator<Object> value) {
        int fixedBytes = StoredScalars.fixedBytes(to.type());
        FileField field = new FileField(to.name(), stored, to.fieldId(), to.isRequired(), fixedBytes, List.of());
        return new ColumnMapping(field, value, List.of());
    }

    private static FileField group(NestedField to, ColumnType type, List<ColumnMapping> parts) {
        List<FileField> fields = parts.stream().map(ColumnMapping::field).toList();
        return new FileField(to.name(), type, to.fieldId(), to.isRequired(), 0, fields);
    }

    private static ColumnMapping list(ListType from, NestedField to) {
        ColumnMapping element =
                of(from.element(), to.type().asListType().fields().get(0));
        return new ColumnMapping(
                group(to, new ListType(List.class, element.field.type()), List.of(element)),
                value -> {
                    List<Object> elements = new ArrayList<>();
                    from.elements(value).forEach(each -> elements.add(element.value.apply(each)));
                    return elements;
                },
                List.of());
    }

    private static ColumnMapping map(MapType from, NestedField to) {
        ColumnMapping keys = of(from.key(), to.type().asMapType().fields().get(0));
        ColumnMapping values = of(from.value(), to.type().asMapType().fields().get(1));
        return new ColumnMapping(
                group(to, new MapType((ScalarType) keys.field.type(), values.field.type()), List.of(keys, values)),
                value -> {
                    Map<?, ?> given = (Map<?, ?>) value;
                    Map<Object, Object> entries = new LinkedHashMap<>();
                    for (Map.Entry<?, ?> entry : given.entrySet()) {
                        entries.put(keys.value.apply(MapType.keyOf(entry)), values.value.apply(entry.getValue()));
                    }
                    if (entries.size() < given.size()) {
                        throw new BadValue("two keys of a map are equal as "
                                + to.type().asMapType().keyType());
                    }
                    return entries;
                },
                List.of());
    }

    private static ColumnMapping struct(RowType<?> row, NestedField to) {
        Types.StructType struct = to.type().asStructType();
        int[] components = components(row, struct);
        List<ColumnMapping> members = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            NestedField column = struct.fields().get(i);
            try {
                if (components[i] >= 0) {
                    members.add(member(row, components[i], column));
                } else if (column.isRequired() || column.writeDefault() != null || column.initialDefault() != null) {
                    members.add(byDefault(column));
                }
            } catch (BadValue e) {
                throw e.in(column.name());
            }
        }
        return struct(to, members);
    }

    private static ColumnMapping struct(NestedField to, List<ColumnMapping> members) {
        RowType<?> stored = RowType.untyped(members.stream()
                .map(member -> new RowType.Field(member.field.name(), member.field.name(), member.field.type(), false))
                .toList());
        return new ColumnMapping(
                group(to, stored, members),
                record -> {
                    Object[] values = new Object[members.size()];
                    Arrays.setAll(values, i -> members.get(i).value.apply(record));
                    return values;
                },
                members);
    }

    /** For each column the index of its component, or -1. A component with a default needs no column. */
    private static int[] components(RowType<?> row, Types.StructType struct) {
        int[] positions =
                row.positionsIn(struct.fields().stream().map(NestedField::name).toList());
        int[] components = new int[struct.fields().size()];
        Arrays.fill(components, -1);
        for (int i = 0; i < positions.length; i++) {
            if (positions[i] >= 0) {
                components[positions[i]] = i;
            } else if (!row.hasDefault(i)) {
                throw new BadValue("there is no column " + row.fields().get(i).name() + " for " + row
                        + ". Add it to the table, as addingColumns() does, or remove the component");
            }
        }
        return components;
    }

    private static ColumnMapping member(RowType<?> row, int component, NestedField column) {
        ColumnMapping inner = of(row.fields().get(component).type(), column);
        return inner.with(record -> {
            try {
                return inner.value.apply(row.get(record, component));
            } catch (BadValue e) {
                throw e.in(column.name());
            }
        });
    }

    /** Even a null is written, since a reader would fill an absent column with its initial default. */
    private static ColumnMapping byDefault(NestedField column) {
        if (column.isRequired() && column.writeDefault() == null) {
            var advice = new Advice(
                    "the record has no such component. Add one, or let the table follow with mirroring()",
                    "the source has no such column. Add it to the source, or make it optional in the table");
            throw advice.on(new BadValue("the table requires a value, and " + advice));
        }
        ScalarType stored = stored(column);
        Object value =
                column.writeDefault() == null ? null : StoredScalars.fromIceberg(column.type(), column.writeDefault());
        return scalar(column, stored, record -> value);
    }

    /** Throws the {@link BadValue} that a file would, which is then useless. */
    void requireStorable(Object record) {
        requireStorable(field, value.apply(record));
    }

    private static void requireStorable(FileField field, Object stored) {
        List<FileField> parts = field.parts();
        if (stored instanceof Object[] struct) {
            for (int i = 0; i < struct.length; i++) {
                try {
                    requireStorable(parts.get(i), struct[i]);
                } catch (BadValue e) {
                    throw e.in(parts.get(i).name());
                }
            }
        } else if (stored instanceof List<?> list) {
            list.forEach(element -> requireStorable(parts.get(0), element));
        } else if (stored instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> requireStorable(parts.get(0), key));
            map.values().forEach(entry -> requireStorable(parts.get(1), entry));
        } else if (StoredScalars.toIceberg(stored) instanceof ByteBuffer bytes
                && field.fixedBytes() > 0
                && bytes.remaining() != field.fixedBytes()) {
            throw new BadValue(
                    "there are " + bytes.remaining() + " bytes, and the column takes exactly " + field.fixedBytes());
        }
    }

    /** Gives a record's value for the column with this id, which may lie within structs; null if files leave it out. */
    UnaryOperator<Object> find(int id) {
        for (ColumnMapping member : members) {
            List<Integer> path = new ArrayList<>();
            if (member.leadsTo(id, path)) {
                return record -> {
                    Object found = member.value.apply(record);
                    for (int i = 0; i < path.size() && found != null; i++) {
                        found = ((Object[]) found)[path.get(i)];
                    }
                    return found;
                };
            }
        }
        return record -> null;
    }

    private boolean leadsTo(int id, List<Integer> path) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).leadsTo(id, path)) {
                path.add(0, i);
                return true;
            }
        }
        return field.id() == id;
    }
}
