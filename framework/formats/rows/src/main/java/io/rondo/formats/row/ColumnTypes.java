package io.rondo.formats.row;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.data.codec.DataType;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the column type of one component of a record, a bean or a data class. */
final class ColumnTypes {
    private static final int MAX_DEPTH = 64;
    private static final String FREE_FORM = " Free-form JSON is a Map<String, Object>, a List<Object> or an Object.";

    private final Class<?> owner;
    private final Component component;

    /** The number of records around the owner. */
    private final int depth;

    private ColumnTypes(Class<?> owner, Component component, int depth) {
        this.owner = owner;
        this.component = component;
        this.depth = depth;
    }

    /** @param depth the number of records around this one */
    static List<RowType.Field> fields(DataType record, int depth) {
        Class<?> type = record.type();
        if (!RowClass.mayBeOne(type) || RowClass.of(type).components().isEmpty()) {
            throw new IllegalPlan("Rows must be records, beans or data classes whose components are the columns, and "
                    + type.getTypeName() + " is not. Map the values to such a record; mapWithKey has their keys too.");
        }
        if (depth > MAX_DEPTH) {
            throw new IllegalPlan("The " + (type.isRecord() ? "record " : "class ") + type.getName()
                    + " contains itself, so it has no fixed columns."
                    + " Put the nested values into a list of another type." + FREE_FORM);
        }
        Map<TypeVariable<?>, DataType> bound = new HashMap<>(record.bindings());
        for (Class<?> level = type; level != Object.class; level = level.getSuperclass()) {
            bound.putAll(DataType.of(level.getGenericSuperclass(), bound).bindings());
        }
        RowClass row = RowClass.of(type);
        List<RowType.Field> fields = new ArrayList<>();
        for (Component component : row.components()) {
            fields.add(new ColumnTypes(type, component, depth).field(bound, row.hasDefault(fields.size())));
        }
        return List.copyOf(fields);
    }

    private RowType.Field field(Map<TypeVariable<?>, DataType> bound, boolean hasDefault) {
        Column column = component.annotation(Column.class);
        boolean optional = column != null && column.optional();
        if (optional && !hasDefault && component.type().isPrimitive()) {
            throw refusal("is optional, but cannot be null. Use a boxed type.");
        }
        Decimal digits = component.annotation(Decimal.class);
        if (digits != null && (digits.precision() < 1 || digits.scale() < 0 || digits.scale() > digits.precision())) {
            throw refusal("needs a precision of 1 or more, and a scale from 0 to the precision.");
        }
        DataType type = DataType.of(component.generic(), bound);
        StoredForm form = StoredForm.of(component, owner);
        if (form != null) {
            type = form.type();
        } else if (component.type() == Optional.class && !type.arguments().isEmpty()) {
            type = type.arguments().get(0);
        } else if (component.generic() instanceof TypeVariable && type.type() == Object.class) {
            throw refusal("has the type parameter " + component.generic()
                    + ", of which Java keeps nothing. Map the values to a record without type parameters.");
        }
        ColumnType values = of(type, hasDefault ? type.type() : component.type());
        return new RowType.Field(
                column == null || column.value().isEmpty() ? component.name() : column.value(),
                component.name(),
                StoredForm.isFree(component.generic()) ? ((ScalarType) values).asDocument() : values,
                optional || hasDefault);
    }

    /** @param declared shows whether the type is primitive, which a DataType does not */
    private ColumnType of(DataType type, Class<?> declared) {
        Class<?> raw = type.type();
        Optional<TextParser> parser = TextParsers.of(raw);
        if (parser.isPresent()) {
            return scalar(declared.isPrimitive() ? declared : raw, parser.get());
        } else if (raw.isArray()) {
            return new ListType(raw, of(DataType.of(raw.componentType()), raw.componentType()));
        } else if (StoredForm.of(raw, owner) != null) {
            throw refusal("holds " + type + " within another type, and only a component itself is converted."
                    + " Put it into a record of its own.");
        } else if (RowClass.mayBeOne(raw)) {
            return nested(type);
        }
        List<DataType> parts = type.arguments();
        if ((raw == List.class || raw == Set.class) && !parts.isEmpty()) {
            return new ListType(raw, of(parts.get(0), parts.get(0).type()));
        } else if (raw == Map.class && !parts.isEmpty()) {
            Class<?> key = parts.get(0).type();
            Optional<TextParser> keys = TextParsers.of(key);
            if (keys.isPresent()) {
                return new MapType(
                        new ScalarType(key, keys.get(), component.annotation(Decimal.class), null, true, origin()),
                        of(parts.get(1), parts.get(1).type()));
            }
        }
        throw refusal("holds " + type + ", which no column can. Use numbers, text, enums, times, UUID, URI, byte[],"
                + " or records, beans, arrays, List, Set and Map of them, or register a ValueCodec for it."
                + FREE_FORM);
    }

    private RowType<?> nested(DataType type) {
        try {
            RowClass.of(type.type());
        } catch (IllegalPlan e) {
            throw refusal("holds " + type + ". " + e.getMessage() + " If it is not yours, register a ValueCodec for it."
                    + FREE_FORM);
        }
        return new RowType<>(type.type(), fields(type, depth + 1));
    }

    private ScalarType scalar(Class<?> declared, TextParser parser) {
        try {
            return new ScalarType(
                    declared,
                    parser,
                    component.annotation(Decimal.class),
                    component.annotation(Column.class),
                    false,
                    origin());
        } catch (IllegalArgumentException e) {
            throw refusal(e.getMessage());
        }
    }

    private ScalarType.Origin origin() {
        if (component.annotation(Lossless.class) != null) {
            return ScalarType.Origin.INFERENCE;
        }
        return GeneratedClass.of(owner).isPresent() ? ScalarType.Origin.SCHEMA : ScalarType.Origin.RECORD;
    }

    private IllegalPlan refusal(String problem) {
        return new IllegalPlan((origin() == ScalarType.Origin.RECORD
                        ? "The component " + component.name() + " of " + owner.getName()
                        : "The column " + component.annotation(Column.class).value())
                + " " + problem);
    }
}
