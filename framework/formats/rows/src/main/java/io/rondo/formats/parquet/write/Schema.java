package io.rondo.formats.parquet.write;

import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.List;

/** The schema of a file: its elements in the order of the footer, and its columns. */
final class Schema {
    private static final int REQUIRED = 0;
    private static final int OPTIONAL = 1;
    private static final int REPEATED = 2;
    private static final int NONE = -1;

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
        INT_16(10, 16),
        JSON(12, 19),
        UUID(14, NONE);

        final int logical;
        final int converted;

        Meaning(int logical, int converted) {
            this.logical = logical;
            this.converted = converted;
        }
    }

    /** An element's path, and the levels that a value has there. */
    private record Nesting(List<String> path, int repetitionType, int definition, int repetition) {
        Nesting inner(String name, int type) {
            List<String> longer = new ArrayList<>(path);
            longer.add(name);
            return new Nesting(
                    longer, type, definition + (type == REQUIRED ? 0 : 1), repetition + (type == REPEATED ? 1 : 0));
        }

        ThriftOutput describe(ThriftOutput element) {
            return element.i32(3, repetitionType).text(4, path.get(path.size() - 1));
        }
    }

    final List<byte[]> elements = new ArrayList<>();
    final List<Leaf> leaves = new ArrayList<>();

    Schema(String name, List<FileField> fields) {
        elements.add(new ThriftOutput().text(4, name).i32(5, fields.size()).finish());
        addAll(new Nesting(List.of(), REQUIRED, 0, 0), fields);
    }

    private void addAll(Nesting outer, List<FileField> fields) {
        for (FileField field : fields) {
            Nesting place = outer.inner(field.name(), field.required() ? REQUIRED : OPTIONAL);
            if (field.type() instanceof ScalarType scalar) {
                addLeaf(place, field, scalar);
            } else if (field.type() instanceof ListType) {
                addRepeated(place, field, Meaning.LIST, "list");
            } else if (field.type() instanceof MapType) {
                addRepeated(place, field, Meaning.MAP, "key_value");
            } else {
                elements.add(finish(group(place, field.parts().size()), field, null));
                addAll(place, field.parts());
            }
        }
    }

    private void addRepeated(Nesting place, FileField field, Meaning meaning, String name) {
        elements.add(finish(group(place, 1), field, meaning));
        Nesting each = place.inner(name, REPEATED);
        elements.add(group(each, field.parts().size()).finish());
        addAll(each, field.parts());
    }

    private static ThriftOutput group(Nesting place, int children) {
        return place.describe(new ThriftOutput()).i32(5, children);
    }

    private void addLeaf(Nesting place, FileField field, ScalarType type) {
        Leaf leaf = new Leaf(place.path, field, place.definition, place.repetition);
        ThriftOutput element = new ThriftOutput().i32(1, leaf.physical().code);
        if (field.fixedBytes() > 0) {
            element.i32(2, field.fixedBytes());
        }
        Meaning meaning = switch (type.kind()) {
            case BOOLEAN, INT, LONG, FLOAT, DOUBLE, BYTES -> null;
            case BYTE -> Meaning.INT_8;
            case SHORT -> Meaning.INT_16;
            case DECIMAL -> Meaning.DECIMAL;
            // The fields with numbers are a table's, whose format has no type for JSON.
            case STRING -> type.isDocument() && field.id() == FileField.NO_ID ? Meaning.JSON : Meaning.STRING;
            case FORMATTED -> field.fixedBytes() > 0 ? Meaning.UUID : Meaning.STRING;
            case DATE -> Meaning.DATE;
            case TIME -> Meaning.TIME;
            case INSTANT, LOCAL_DATE_TIME -> Meaning.TIMESTAMP;
        };
        elements.add(finish(place.describe(element), field, meaning));
        leaves.add(leaf);
    }

    /** @param meaning null if the values mean what their physical type says */
    private static byte[] finish(ThriftOutput element, FileField field, Meaning meaning) {
        ScalarType type = field.type() instanceof ScalarType scalar ? scalar : null;
        if (meaning != null && meaning.converted != NONE) {
            element.i32(6, meaning.converted);
        }
        if (meaning == Meaning.DECIMAL) {
            element.i32(7, type.scale()).i32(8, type.precision());
        }
        if (field.id() != FileField.NO_ID) {
            element.i32(9, field.id());
        }
        return (meaning == null ? element : annotate(element, meaning, type)).finish();
    }

    /** @param type null for a group */
    private static ThriftOutput annotate(ThriftOutput element, Meaning meaning, ScalarType type) {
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
