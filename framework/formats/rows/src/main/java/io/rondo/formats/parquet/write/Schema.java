package io.rondo.formats.parquet.write;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.List;

/** The schema of a record class: its elements in the order of the footer, and its columns. */
final class Schema {
    private static final int REQUIRED = 0;
    private static final int OPTIONAL = 1;
    private static final int REPEATED = 2;

    /** What stored values mean. Each is written as a logical type, and as a converted type for older readers. */
    private enum Meaning {
        STRING(1, 0),
        MAP(2, 1),
        LIST(3, 3),
        DECIMAL(5, 5),
        DATE(6, 6),
        TIME(7, 8),
        TIMESTAMP(8, 10),
        INT_8(10, 15),
        INT_16(10, 16);

        final int logical;
        final int converted;

        Meaning(int logical, int converted) {
            this.logical = logical;
            this.converted = converted;
        }
    }

    /** An element's path, and the levels that a value has there. */
    private record Place(List<String> path, int repetitionType, int definition, int repetition) {
        Place inner(String name, int type) {
            List<String> longer = new ArrayList<>(path);
            longer.add(name);
            return new Place(
                    longer, type, definition + (type == REQUIRED ? 0 : 1), repetition + (type == REPEATED ? 1 : 0));
        }

        Place inner(String name, ColumnType type) {
            return inner(name, type.nullable() ? OPTIONAL : REQUIRED);
        }

        ThriftOutput describe(ThriftOutput element) {
            return element.i32(3, repetitionType).text(4, path.get(path.size() - 1));
        }
    }

    final List<byte[]> elements = new ArrayList<>();
    final List<Leaf> leaves = new ArrayList<>();

    Schema(RowType<?> type) {
        elements.add(new ThriftOutput()
                .text(4, type.javaClass().getSimpleName())
                .i32(5, type.fields().size())
                .finish());
        addFields(new Place(List.of(), REQUIRED, 0, 0), type);
    }

    private void addFields(Place place, RowType<?> type) {
        for (RowType.Field field : type.fields()) {
            add(place.inner(field.name(), field.type()), field.type());
        }
    }

    private void add(Place place, ColumnType type) {
        if (type instanceof ScalarType scalar) {
            addLeaf(place, scalar);
        } else if (type instanceof ListType list) {
            Place each = addRepeated(place, Meaning.LIST, "list", 1);
            add(each.inner("element", list.element()), list.element());
        } else if (type instanceof MapType map) {
            Place each = addRepeated(place, Meaning.MAP, "key_value", 2);
            addLeaf(each.inner("key", REQUIRED), map.key());
            add(each.inner("value", map.value()), map.value());
        } else {
            RowType<?> row = (RowType<?>) type;
            elements.add(group(place, row.fields().size()).finish());
            addFields(place, row);
        }
    }

    private Place addRepeated(Place place, Meaning meaning, String name, int children) {
        elements.add(annotate(group(place, 1), meaning, null).finish());
        Place each = place.inner(name, REPEATED);
        elements.add(group(each, children).finish());
        return each;
    }

    private static ThriftOutput group(Place place, int children) {
        return place.describe(new ThriftOutput()).i32(5, children);
    }

    private void addLeaf(Place place, ScalarType type) {
        ThriftOutput element = place.describe(new ThriftOutput().i32(1, PhysicalType.of(type).code));
        Meaning meaning =
                switch (type.kind()) {
                    case BOOLEAN, INT, LONG, FLOAT, DOUBLE, BYTES -> null;
                    case BYTE -> Meaning.INT_8;
                    case SHORT -> Meaning.INT_16;
                    case DECIMAL -> Meaning.DECIMAL;
                    case STRING, FORMATTED -> Meaning.STRING;
                    case DATE -> Meaning.DATE;
                    case TIME -> Meaning.TIME;
                    case INSTANT, LOCAL_DATE_TIME -> Meaning.TIMESTAMP;
                };
        elements.add((meaning == null ? element : annotate(element, meaning, type)).finish());
        leaves.add(new Leaf(place.path, type, place.definition, place.repetition));
    }

    /** @param type null for a group */
    private static ThriftOutput annotate(ThriftOutput element, Meaning meaning, ScalarType type) {
        element.i32(6, meaning.converted);
        if (meaning == Meaning.DECIMAL) {
            element.i32(7, type.scale()).i32(8, type.precision());
        }
        element.begin(10).begin(meaning.logical);
        if (meaning == Meaning.DECIMAL) {
            element.i32(1, type.scale()).i32(2, type.precision());
        } else if (meaning == Meaning.TIME || meaning == Meaning.TIMESTAMP) {
            boolean utc = type.kind() == ScalarType.Kind.INSTANT;
            byte[] microseconds = new ThriftOutput().begin(2).end().finish();
            element.bool(1, utc).struct(2, microseconds);
        } else if (meaning == Meaning.INT_8 || meaning == Meaning.INT_16) {
            element.i8(1, meaning == Meaning.INT_8 ? Byte.SIZE : Short.SIZE).bool(2, /* signed */ true);
        }
        return element.end().end();
    }
}
