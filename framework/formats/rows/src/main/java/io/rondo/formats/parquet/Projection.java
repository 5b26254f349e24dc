package io.rondo.formats.parquet;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.ListLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapKeyValueTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;

/** The part of a file's schema that a type needs, and the converter that assembles its values. */
record Projection(Type schema, Converter converter) {
    /**
     * The projection of whole rows. {@code target} gets the values of each row's fields, in an array that is used
     * again.
     */
    static Projection ofRows(MessageType stored, RowType<?> type, Consumer<Object[]> target) {
        return fields(stored, type, "", target);
    }

    /** @param path names the column in messages */
    private static Projection of(Type stored, ColumnType type, String path, Consumer<Object> target) {
        LogicalTypeAnnotation logical = stored.getLogicalTypeAnnotation();
        boolean isList = logical instanceof ListLogicalTypeAnnotation;
        boolean isMap = logical instanceof MapLogicalTypeAnnotation || logical instanceof MapKeyValueTypeAnnotation;
        if (stored.isPrimitive()) {
            if (type instanceof ScalarType scalar) {
                return new Projection(stored, new ScalarConverter(stored.asPrimitiveType(), scalar, path, target));
            }
            throw BadValue.mismatch("a single value", type).in(path);
        } else if (isList && type instanceof ListType list) {
            return list(stored.asGroupType(), list, path, target);
        } else if (isMap && type instanceof MapType map) {
            return map(stored.asGroupType(), map, path, target);
        } else if (!isList && !isMap && type instanceof RowType<?> row) {
            return fields(stored.asGroupType(), row, path, values -> target.accept(in(path, () -> row.create(values))));
        }
        throw BadValue.mismatch(isList ? "a list" : isMap ? "a map" : "a struct", type)
                .in(path);
    }

    private static Projection fields(GroupType stored, RowType<?> type, String path, Consumer<Object[]> target) {
        int[] positions = in(
                path,
                () -> type.positionsIn(
                        stored.getFields().stream().map(Type::getName).toList()));
        Object[] blank = type.blankRow(positions);
        Object[] values = new Object[positions.length];
        Map<Integer, Projection> parts = new TreeMap<>();
        List<Runnable> bareLists = new ArrayList<>();
        for (int i = 0; i < positions.length; i++) {
            if (positions[i] < 0) {
                continue;
            }
            int field = i;
            Type column = stored.getType(positions[i]);
            ColumnType wanted = type.fields().get(i).type();
            String name = path.isEmpty() ? column.getName() : path + "." + column.getName();
            if (!column.isRepetition(Repetition.REPEATED)) {
                parts.put(positions[i], of(column, wanted, name, value -> values[field] = value));
            } else if (wanted instanceof ListType list) { // protobuf's lists have no group around them
                List<Object> elements = new ArrayList<>();
                parts.put(positions[i], of(column, list.element(), name, elements::add));
                bareLists.add(() -> values[field] = take(elements, list, name));
            } else {
                throw BadValue.mismatch("a list", wanted).in(name);
            }
        }
        return group(
                stored,
                parts.isEmpty() ? List.of(ignored(stored.getType(0))) : List.copyOf(parts.values()),
                () -> System.arraycopy(blank, 0, values, 0, blank.length),
                () -> {
                    bareLists.forEach(Runnable::run);
                    target.accept(values);
                });
    }

    /** Some column must be read to learn whether a struct is null, even if the record wants none of them. */
    private static Projection ignored(Type stored) {
        if (stored.isPrimitive()) {
            record AnyValue(String text) {}
            return of(stored, RowType.of(AnyValue.class).fields().get(0).type(), stored.getName(), value -> {});
        }
        return group(stored.asGroupType(), List.of(ignored(stored.asGroupType().getType(0))), () -> {}, () -> {});
    }

    private static Projection list(GroupType stored, ListType type, String path, Consumer<Object> target) {
        List<Object> elements = new ArrayList<>();
        Type repeated = stored.getType(0);
        Projection each;
        if (isElement(repeated, stored.getName())) {
            each = of(repeated, type.element(), path, elements::add);
        } else {
            Projection element = of(
                    repeated.asGroupType().getType(0),
                    type.element(),
                    path,
                    value -> elements.set(elements.size() - 1, value));
            each = group(repeated.asGroupType(), List.of(element), () -> elements.add(null), () -> {});
        }
        return group(stored, List.of(each), () -> {}, () -> target.accept(take(elements, type, path)));
    }

    /** Older lists have two levels, not three. These are the rules of the format's LogicalTypes.md. */
    private static boolean isElement(Type repeated, String list) {
        return repeated.isPrimitive()
                || repeated.asGroupType().getFieldCount() > 1
                || repeated.asGroupType().getType(0).isRepetition(Repetition.REPEATED)
                || repeated.getName().equals("array")
                || repeated.getName().equals(list + "_tuple");
    }

    private static Object take(List<Object> elements, ListType type, String path) {
        List<Object> taken = new ArrayList<>(elements);
        elements.clear();
        return in(path, () -> type.create(taken));
    }

    private static Projection map(GroupType stored, MapType type, String path, Consumer<Object> target) {
        GroupType repeated = stored.getType(0).asGroupType();
        Map<Object, Object> entries = new LinkedHashMap<>();
        Object[] entry = new Object[2];
        List<Projection> parts = new ArrayList<>();
        parts.add(of(repeated.getType(0), type.key(), path, key -> entry[0] = key));
        if (repeated.getFieldCount() > 1) {
            parts.add(of(repeated.getType(1), type.value(), path, value -> entry[1] = value));
        }
        Projection each = group(repeated, parts, () -> Arrays.fill(entry, null), () -> entries.put(entry[0], entry[1]));
        return group(stored, List.of(each), entries::clear, () -> target.accept(new LinkedHashMap<>(entries)));
    }

    private static Projection group(GroupType stored, List<Projection> parts, Runnable atStart, Runnable atEnd) {
        GroupConverter converter = new GroupConverter() {
            @Override
            public Converter getConverter(int index) {
                return parts.get(index).converter();
            }

            @Override
            public void start() {
                atStart.run();
            }

            @Override
            public void end() {
                atEnd.run();
            }
        };
        return new Projection(
                stored.withNewFields(parts.stream().map(Projection::schema).toList()), converter);
    }

    private static <T> T in(String path, Supplier<T> step) {
        try {
            return step.get();
        } catch (BadValue e) {
            throw path.isEmpty() ? e : e.in(path);
        }
    }
}
