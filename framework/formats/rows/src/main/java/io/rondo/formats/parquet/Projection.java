package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.formats.file.UntypedRows;
import io.rondo.formats.parquet.SchemaNode.Meaning;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.parquet.format.FieldRepetitionType;

/** Matches a type with the part of a file's schema that it needs, and makes the {@link Assembler} of its values. */
final class Projection {
    /**
     * A node with its highest levels.
     *
     * @param path names it in messages about values, and lacks the groups within lists and maps
     * @param storedPath names it in messages about pages
     */
    private record Nesting(SchemaNode node, String path, String storedPath, int definition, int repetition) {
        static Nesting of(SchemaNode column) {
            return new Nesting(null, "", "", 0, 0).enter(column, column.name, column.name);
        }

        Nesting member(int position) {
            SchemaNode child = node.children.get(position);
            return enter(child, path + "." + child.name, storedPath + "." + child.name);
        }

        /** A child of a list or a map, or of the group within. */
        Nesting part(int position) {
            SchemaNode child = node.children.get(position);
            return enter(child, path, storedPath + "." + child.name);
        }

        private Nesting enter(SchemaNode child, String childPath, String childStoredPath) {
            return new Nesting(
                    child,
                    childPath,
                    childStoredPath,
                    definition + (child.repetition == FieldRepetitionType.REQUIRED ? 0 : 1),
                    repetition + (child.isRepeated() ? 1 : 0));
        }

        /** The levels of a list of this node, which is null below the given definition level. */
        Assembler.Repetition repeatedFrom(int present) {
            return new Assembler.Repetition(present, definition, node.isRepeated() ? repetition : -1);
        }
    }

    /** The ways in which a row could have problems. */
    final List<Risk> risks = new ArrayList<>();

    private final InputFile file;
    private final Footer footer;
    private final Assembler.Row row;

    Projection(InputFile file, Footer footer, Assembler.Row row) {
        this.file = file;
        this.footer = footer;
        this.row = row;
    }

    /** Throws {@link BadValue} if the column of the file's rows has another shape than the type. */
    Assembler column(SchemaNode stored, ColumnType type) {
        return field(Nesting.of(stored), type);
    }

    private Assembler field(Nesting place, ColumnType type) {
        if (!place.node.isRepeated()) {
            return value(place, type);
        } else if (type instanceof ListType list) { // protobuf's lists have no group around them
            return new Assembler.Elements(list, value(place, list.element()), place.repeatedFrom(0), place.path, row);
        }
        throw BadValue.mismatch("a list", type).in(place.path);
    }

    /** Of a node that is repeated, this is one element. */
    private Assembler value(Nesting place, ColumnType type) {
        boolean isList = place.node.meaning == Meaning.LIST;
        boolean isMap = place.node.meaning == Meaning.MAP;
        if (place.node.isColumn()) {
            return type instanceof ScalarType scalar ? scalar(place, scalar) : mismatch(place, type);
        } else if (place.node.variant && type instanceof ScalarType text) {
            RowType<?> columns = UntypedRows.of(ParquetShape.struct(place.node));
            risks.add(Risk.ALWAYS);
            return new Assembler.Variant(struct(place, columns), columns, text, place.path, row);
        } else if (isList && type instanceof ListType list) {
            return list(place, list);
        } else if (isMap && type instanceof MapType map) {
            return map(place, map);
        } else if (!isList && !isMap && type instanceof RowType<?> record) {
            return struct(place, record);
        }
        throw BadValue.mismatch(
                        isList
                                ? "a list"
                                : isMap ? "a map" : place.node.variant ? "a variant, which is JSON text," : "a struct",
                        type)
                .in(place.path);
    }

    private Assembler scalar(Nesting place, ScalarType type) {
        var conversion = new Conversion(place.node, type, place.path, (number, bad) -> row.report(bad));
        risks.add(conversion);
        return new Assembler.Scalar(leaf(place, conversion), place.node, conversion, row);
    }

    /** A writer that has seen only nulls cannot know that they stand for records or lists. */
    private Assembler mismatch(Nesting place, ColumnType type) {
        BadValue mismatch = BadValue.mismatch("a single value", type).in(place.path);
        if (place.node.repetition != FieldRepetitionType.OPTIONAL) {
            throw mismatch;
        }
        risks.add(Risk.ALWAYS);
        return new Assembler.Mismatch(leaf(place, null), mismatch, row);
    }

    private LeafEntries leaf(Nesting place, Conversion conversion) {
        return new LeafEntries(
                file, footer, place.node, place.storedPath, place.definition, place.repetition, conversion);
    }

    private Assembler struct(Nesting place, RowType<?> type) {
        Object[] blank = new Object[type.fields().size()];
        int[] positions;
        try {
            positions = place.node.positionsOf(type, blank);
        } catch (BadValue e) {
            throw e.in(place.path);
        }
        if (type.mayRefuse(positions)) {
            risks.add(Risk.ALWAYS);
        }
        record Member(int field, Assembler assembler) {}
        Map<Integer, Member> byPosition = new TreeMap<>();
        for (int field = 0; field < positions.length; field++) {
            if (positions[field] >= 0) {
                ColumnType wanted = type.fields().get(field).type();
                byPosition.put(positions[field], new Member(field, field(place.member(positions[field]), wanted)));
            }
        }
        if (byPosition.isEmpty()) {
            byPosition.put(0, new Member(-1, ignored(place)));
        }
        Assembler[] members = new Assembler[byPosition.size()];
        int[] fields = new int[members.length];
        int i = 0;
        for (Member member : byPosition.values()) {
            members[i] = member.assembler;
            fields[i++] = member.field;
        }
        return new Assembler.Struct(type, members, fields, blank, place.definition, place.path, row);
    }

    /** Some column must be read to learn whether a struct is null, even if the record wants none of them. */
    private Assembler ignored(Nesting struct) {
        Nesting place = struct;
        while (!place.node.isColumn()) {
            place = place.member(0);
        }
        return new Assembler.Ignored(leaf(place, null), struct.repetition);
    }

    private Assembler list(Nesting place, ListType type) {
        Nesting repeated = place.part(0);
        Nesting element = isElement(repeated.node, place.node.name) ? repeated : repeated.part(0);
        return new Assembler.Elements(
                type, value(element, type.element()), repeated.repeatedFrom(place.definition), place.path, row);
    }

    /** Older lists have two levels, not three. These are the rules of the format's LogicalTypes.md. */
    static boolean isElement(SchemaNode repeated, String list) {
        return repeated.isColumn()
                || repeated.children.size() > 1
                || repeated.children.get(0).isRepeated()
                || repeated.name.equals("array")
                || repeated.name.equals(list + "_tuple");
    }

    private Assembler map(Nesting place, MapType type) {
        Nesting repeated = place.part(0);
        Assembler keys = field(repeated.part(0), type.key());
        Assembler[] parts = repeated.node.children.size() > 1
                ? new Assembler[] {keys, field(repeated.part(1), type.value())}
                : new Assembler[] {keys};
        return new Assembler.Entries(parts, repeated.repeatedFrom(place.definition));
    }
}
