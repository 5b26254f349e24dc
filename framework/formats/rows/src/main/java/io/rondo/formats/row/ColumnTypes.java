package io.rondo.formats.row;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.DataType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the column types of a record's components. */
final class ColumnTypes {
    private static final int MAX_DEPTH = 64;

    private ColumnTypes() {}

    /** @param depth the number of records around this one */
    static List<RowType.Field> fields(DataType record, int depth) {
        Class<?> type = record.type();
        if (!type.isRecord() || type.getRecordComponents().length == 0) {
            throw new IllegalPlan("Rows must be records whose components are the columns, and " + type.getTypeName()
                    + " is not. Map the values to such a record.");
        }
        if (depth > MAX_DEPTH) {
            throw new IllegalPlan("The record " + type.getName()
                    + " contains itself, so it has no fixed columns."
                    + " Put the nested values into a list of another type.");
        }
        Map<TypeVariable<?>, DataType> bound = new HashMap<>();
        TypeVariable<?>[] variables = type.getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
            bound.put(
                    variables[i],
                    record.arguments().isEmpty()
                            ? DataType.of(Object.class)
                            : record.arguments().get(i));
        }
        return Arrays.stream(type.getRecordComponents())
                .map(component -> field(component, bound, depth))
                .toList();
    }

    private static RowType.Field field(RecordComponent component, Map<TypeVariable<?>, DataType> bound, int depth) {
        Column column = component.getAnnotation(Column.class);
        boolean optional = column != null && column.optional();
        if (optional && component.getType().isPrimitive()) {
            throw refusal(component, "is optional, but cannot be null. Use a boxed type.");
        }
        Decimal digits = component.getAnnotation(Decimal.class);
        if (digits != null && (digits.precision() < 1 || digits.scale() < 0 || digits.scale() > digits.precision())) {
            throw refusal(component, "needs a precision of 1 or more, and a scale from 0 to the precision.");
        }
        DataType type = DataType.of(component.getGenericType(), bound);
        if (component.getType() == Optional.class && !type.arguments().isEmpty()) {
            type = type.arguments().get(0);
        }
        return new RowType.Field(
                column == null || column.value().isEmpty() ? component.getName() : column.value(),
                component.getName(),
                of(type, component.getType(), component, depth),
                optional);
    }

    /** @param declared shows whether the type is primitive, which a DataType does not */
    private static ColumnType of(DataType type, Class<?> declared, RecordComponent component, int depth) {
        Class<?> raw = type.type();
        Optional<TextParser> parser = TextParsers.of(raw);
        if (parser.isPresent()) {
            return scalar(declared.isPrimitive() ? declared : raw, parser.get(), component);
        } else if (raw.isRecord()) {
            return new RowType<>(raw, fields(type, depth + 1));
        } else if (raw.isArray()) {
            return new ListType(raw, of(DataType.of(raw.componentType()), raw.componentType(), component, depth));
        }
        List<DataType> parts = type.arguments();
        if ((raw == List.class || raw == Set.class) && !parts.isEmpty()) {
            return new ListType(raw, of(parts.get(0), parts.get(0).type(), component, depth));
        } else if (raw == Map.class && !parts.isEmpty()) {
            Class<?> key = parts.get(0).type();
            Optional<TextParser> keys = TextParsers.of(key);
            if (keys.isPresent()) {
                return new MapType(
                        new ScalarType(key, keys.get(), component.getAnnotation(Decimal.class), null, true),
                        of(parts.get(1), parts.get(1).type(), component, depth));
            }
        }
        throw refusal(
                component,
                "holds " + type + ", which no column can. Use numbers, text, enums, times, UUID, byte[],"
                        + " or records, arrays, List, Set and Map of them.");
    }

    private static ScalarType scalar(Class<?> declared, TextParser parser, RecordComponent component) {
        try {
            return new ScalarType(
                    declared,
                    parser,
                    component.getAnnotation(Decimal.class),
                    component.getAnnotation(Column.class),
                    false);
        } catch (IllegalArgumentException e) {
            throw refusal(component, e.getMessage());
        }
    }

    private static IllegalPlan refusal(RecordComponent component, String problem) {
        return new IllegalPlan("The component " + component.getName() + " of "
                + component.getDeclaringRecord().getName() + " " + problem);
    }
}
