package io.rondo.formats.table;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.data.bytecode.RowClassWriter;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import io.rondo.formats.row.Lossless;
import io.rondo.formats.shape.Sampled;
import io.rondo.formats.shape.Shape;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each schema the record that an author would have written for it, so that readers, writers and operators need not
 * know of schemas. Its public methods are no part of the API.
 */
public final class GeneratedRows {
    /** By their names, which are the same in all processes. Each task asks again, and should find compiled code. */
    private static final Map<String, SoftReference<Class<?>>> CLASSES = new HashMap<>();

    private GeneratedRows() {}

    @SuppressWarnings("unchecked")
    static synchronized Class<Row> classOf(Schema schema) {
        String name =
                Row.class.getName() + "_" + new TableText.Writer().add(schema).digest();
        Class<?> type = CLASSES.containsKey(name) ? CLASSES.get(name).get() : null;
        if (type == null) {
            type = define(name, schema);
            CLASSES.values().removeIf(known -> known.refersTo(null));
            CLASSES.put(name, new SoftReference<>(type));
        }
        return (Class<Row>) type;
    }

    /** The name of a sink may end with that of its rows' class, which means nothing to a person if it is generated. */
    public static String withoutClassNames(String message) {
        return message.replaceAll(" \\(" + Row.class.getSimpleName() + "_\\w+\\)", "");
    }

    static void checkWidth(Schema schema) {
        int width = schema.members().size();
        if (width == 0 || width > RowClassWriter.MAX_COMPONENTS) {
            throw new IllegalPlan(
                    "A row has from 1 to " + RowClassWriter.MAX_COMPONENTS + " columns, not " + width + ".");
        }
    }

    private static Class<?> define(String name, Schema schema) {
        checkWidth(schema);
        boolean sampled = schema.isSampled();
        List<Class<?>> nested = new ArrayList<>();
        List<RowClassWriter.Part> parts = new ArrayList<>();
        for (Shape.Member member : schema.members()) {
            parts.add(new RowClassWriter.Part(
                    member.name(), signature(member.shape(), sampled, nested), annotations(member)));
        }
        List<Class<?>> interfaces = sampled ? List.of(Row.class, Sampled.class) : List.of(Row.class);
        return GeneratedClass.define(
                RowClassWriter.write(name, interfaces, parts, GeneratedRows.class), nested, schema);
    }

    private static String signature(Shape shape, boolean sampled, List<Class<?>> nested) {
        if (shape instanceof Shape.ListOf list) {
            return "Ljava/util/List<" + signature(list.element(), sampled, nested) + ">;";
        } else if (shape instanceof Shape.MapOf map) {
            return "Ljava/util/Map<" + signature(map.key(), sampled, nested) + signature(map.value(), sampled, nested)
                    + ">;";
        } else if (shape instanceof Shape.Struct struct) {
            Class<Row> type = new Schema(struct.members(), sampled).rowClass();
            nested.add(type);
            return type.descriptorString();
        }
        return Shapes.classOf(shape).descriptorString();
    }

    private static Map<Class<?>, Map<String, Object>> annotations(Shape.Member member) {
        Shape.Scalar scalar = Shapes.innermost(member.shape());
        Map<String, Object> column = Map.of(
                "value",
                member.name().isEmpty() ? " " : member.name(), // spaces are ignored in matching
                "optional",
                member.optional(),
                "pattern",
                scalar.pattern(),
                "strict",
                member.lossless() && Number.class.isAssignableFrom(scalar.type()));
        Map<Class<?>, Map<String, Object>> all = new LinkedHashMap<>(Map.of(Column.class, column));
        if (scalar.precision() > 0) {
            all.put(Decimal.class, Map.of("precision", scalar.precision(), "scale", scalar.scale()));
        }
        if (member.lossless()) {
            all.put(Lossless.class, Map.of());
        }
        return all;
    }

    public static String toString(Object row) {
        return "Row" + values(row).entrySet();
    }

    public static int hashCode(Object row) {
        return values(row).hashCode();
    }

    public static boolean equals(Object row, Object other) {
        return row.getClass().isInstance(other) && values(row).equals(values(other));
    }

    private static Map<String, Object> values(Object generated) {
        Row row = (Row) generated;
        Map<String, Object> values = new LinkedHashMap<>();
        row.schema().names().forEach(name -> values.put(name, row.get(name)));
        return values;
    }
}
