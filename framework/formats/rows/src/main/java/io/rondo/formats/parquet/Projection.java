package io.rondo.formats.parquet;

import io.rondo.formats.parquet.SchemaNode.Meaning;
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
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;

/** The part of a file's schema that a type needs, and the converter that assembles its values. */
record Projection(Type schema, Converter converter) {
    /**
     * A value that does not fit becomes null and is reported, since the library cannot go on after an exception.
     *
     * @param path names the column in messages
     */
    private record Place(String path, Consumer<BadValue> problems, LongUnaryOperator rowBytes, List<Risk> risks) {
        Place below(String name) {
            return new Place(path + "." + name, problems, rowBytes, risks);
        }

        Object attempt(Supplier<Object> step) {
            try {
                return step.get();
            } catch (BadValue e) {
                problems.accept(e.in(path));
                return null;
            }
        }
    }

    /**
     * The projection of rows onto one of their columns.
     *
     * @param target gets the column's value, unless that is null
     * @param problems gets those of the row that is being assembled
     * @param rowBytes adds to the bytes that have been assembled for that row, and returns their sum
     * @param risks gets the ways in which a row could have problems
     */
    static Projection ofColumn(
            SchemaNode stored,
            ColumnType type,
            Consumer<Object> target,
            Consumer<BadValue> problems,
            LongUnaryOperator rowBytes,
            List<Risk> risks) {
        List<Runnable> atEnd = new ArrayList<>();
        Projection column = field(stored, type, new Place(stored.name, problems, rowBytes, risks), target, atEnd);
        return group(stored, List.of(column), () -> {}, () -> atEnd.forEach(Runnable::run));
    }

    private static Projection of(SchemaNode stored, ColumnType type, Place place, Consumer<Object> target) {
        boolean isList = stored.meaning == Meaning.LIST;
        boolean isMap = stored.meaning == Meaning.MAP;
        if (stored.isColumn()) {
            if (type instanceof ScalarType scalar) {
                var conversion = new Conversion(
                        stored,
                        scalar,
                        place.path(),
                        (row, bad) -> place.problems().accept(bad));
                place.risks().add(conversion);
                return new Projection(
                        primitive(stored), new ScalarConverter(stored, conversion, target, place.rowBytes()));
            }
            BadValue mismatch = BadValue.mismatch("a single value", type).in(place.path());
            if (stored.repetition != FieldRepetitionType.OPTIONAL) {
                throw mismatch;
            }
            place.risks().add(Risk.ALWAYS);
            // A writer that has seen only nulls cannot know that they stand for records or lists.
            return asText(stored, value -> place.problems().accept(mismatch));
        } else if (isList && type instanceof ListType list) {
            return list(stored, list, place, target);
        } else if (isMap && type instanceof MapType map) {
            return map(stored, map, place, target);
        } else if (!isList && !isMap && type instanceof RowType<?> row) {
            return fields(stored, row, place, values -> target.accept(place.attempt(() -> row.create(values))));
        }
        throw BadValue.mismatch(isList ? "a list" : isMap ? "a map" : "a struct", type)
                .in(place.path());
    }

    private static Projection fields(SchemaNode stored, RowType<?> type, Place place, Consumer<Object[]> target) {
        Object[] blank = new Object[type.fields().size()];
        int[] positions = positions(stored, type, blank, place);
        if (type.mayRefuse(positions)) {
            place.risks().add(Risk.ALWAYS);
        }
        Object[] values = new Object[positions.length];
        Map<Integer, Projection> parts = new TreeMap<>();
        List<Runnable> bareLists = new ArrayList<>();
        for (int i = 0; i < positions.length; i++) {
            if (positions[i] < 0) {
                continue;
            }
            int field = i;
            SchemaNode column = stored.children.get(positions[i]);
            parts.put(
                    positions[i],
                    field(
                            column,
                            type.fields().get(i).type(),
                            place.below(column.name),
                            value -> values[field] = value,
                            bareLists));
        }
        return group(
                stored,
                parts.isEmpty() ? List.of(ignored(stored.children.get(0))) : List.copyOf(parts.values()),
                () -> {
                    for (int i = 0; i < blank.length; i++) {
                        values[i] = blank[i] instanceof byte[] bytes ? bytes.clone() : blank[i];
                    }
                },
                () -> {
                    bareLists.forEach(Runnable::run);
                    target.accept(values);
                });
    }

    /** @param atEnd gets what must run at the end of the group around the field */
    private static Projection field(
            SchemaNode stored, ColumnType type, Place place, Consumer<Object> target, List<Runnable> atEnd) {
        if (!stored.isRepeated()) {
            return of(stored, type, place, target);
        } else if (type instanceof ListType list) { // protobuf's lists have no group around them
            List<Object> elements = new ArrayList<>();
            atEnd.add(() -> target.accept(take(elements, list, place)));
            return of(stored, list.element(), place, elements::add);
        }
        throw BadValue.mismatch("a list", type).in(place.path());
    }

    /** Some column must be read to learn whether a struct is null, even if the record wants none of them. */
    private static Projection ignored(SchemaNode stored) {
        if (stored.isColumn()) {
            return asText(stored, value -> {});
        }
        return group(stored, List.of(ignored(stored.children.get(0))), () -> {}, () -> {});
    }

    private static Projection asText(SchemaNode column, Consumer<Object> target) {
        record AnyValue(String text) {}
        return of(
                column,
                RowType.of(AnyValue.class).fields().get(0).type(),
                new Place(column.name, bad -> {}, bytes -> bytes, new ArrayList<>()),
                target);
    }

    private static Projection list(SchemaNode stored, ListType type, Place place, Consumer<Object> target) {
        List<Object> elements = new ArrayList<>();
        SchemaNode repeated = stored.children.get(0);
        Projection each;
        if (isElement(repeated, stored.name)) {
            each = of(repeated, type.element(), place, elements::add);
        } else {
            Projection element = of(
                    repeated.children.get(0), type.element(), place, value -> elements.set(elements.size() - 1, value));
            each = group(repeated, List.of(element), () -> elements.add(null), () -> {});
        }
        return group(stored, List.of(each), () -> {}, () -> target.accept(take(elements, type, place)));
    }

    /** Older lists have two levels, not three. These are the rules of the format's LogicalTypes.md. */
    static boolean isElement(SchemaNode repeated, String list) {
        return repeated.isColumn()
                || repeated.children.size() > 1
                || repeated.children.get(0).isRepeated()
                || repeated.name.equals("array")
                || repeated.name.equals(list + "_tuple");
    }

    private static Object take(List<Object> elements, ListType type, Place place) {
        List<Object> taken = new ArrayList<>(elements);
        elements.clear();
        return place.attempt(() -> type.create(taken));
    }

    private static Projection map(SchemaNode stored, MapType type, Place place, Consumer<Object> target) {
        SchemaNode repeated = stored.children.get(0);
        Map<Object, Object> entries = new LinkedHashMap<>();
        Object[] entry = new Object[2];
        List<Projection> parts = new ArrayList<>();
        parts.add(of(repeated.children.get(0), type.key(), place, key -> entry[0] = key));
        if (repeated.children.size() > 1) {
            parts.add(of(repeated.children.get(1), type.value(), place, value -> entry[1] = value));
        }
        Projection each = group(repeated, parts, () -> Arrays.fill(entry, null), () -> entries.put(entry[0], entry[1]));
        return group(stored, List.of(each), entries::clear, () -> target.accept(new LinkedHashMap<>(entries)));
    }

    private static Projection group(SchemaNode stored, List<Projection> parts, Runnable atStart, Runnable atEnd) {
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
                new GroupType(
                        repetition(stored),
                        stored.name,
                        parts.stream().map(Projection::schema).toList()),
                converter);
    }

    /** The library needs no logical types, since the converters know them. */
    private static Type primitive(SchemaNode stored) {
        PrimitiveTypeName name = stored.physical == org.apache.parquet.format.Type.BYTE_ARRAY
                ? PrimitiveTypeName.BINARY
                : PrimitiveTypeName.valueOf(stored.physical.name());
        return new PrimitiveType(repetition(stored), name, stored.width(), stored.name);
    }

    private static Repetition repetition(SchemaNode stored) {
        return Repetition.valueOf(stored.repetition.name());
    }

    private static int[] positions(SchemaNode stored, RowType<?> type, Object[] absent, Place place) {
        try {
            return stored.positionsOf(type, absent);
        } catch (BadValue e) {
            throw e.in(place.path());
        }
    }
}
