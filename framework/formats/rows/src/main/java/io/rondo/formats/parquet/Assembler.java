package io.rondo.formats.parquet;

import io.rondo.engine.data.loop.Shape;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes the values of one node of a schema from the entries of the leaves below it. The levels of the first leaf say
 * what is null and where a list ends. A null, or an empty list, has one entry in each leaf.
 */
abstract class Assembler {
    /** What is noted about the row that is being assembled. */
    static final class Row {
        /** The first one. A value that does not fit becomes null, so that all leaves still reach the row's end. */
        BadValue problem;

        /** Those of its values so far, which count together for the record limit. */
        private long bytes;

        void begin() {
            problem = null;
            bytes = 0;
        }

        void report(BadValue next) {
            problem = problem != null ? problem : next;
        }
    }

    /**
     * The levels of a list or a map.
     *
     * @param present the least definition level at which it is not null
     * @param filled the least one at which it is not empty
     * @param further the repetition level of an element that is not its first; -1 if there can be none
     */
    record Repetition(int present, int filled, int further) {}

    final LeafEntries[] leaves;
    final LeafEntries first;

    private Assembler(LeafEntries... leaves) {
        this.leaves = leaves;
        first = leaves[0];
    }

    private Assembler(Assembler... parts) {
        this(leavesOf(parts));
    }

    private static LeafEntries[] leavesOf(Assembler[] parts) {
        List<LeafEntries> all = new ArrayList<>();
        for (Assembler part : parts) {
            Collections.addAll(all, part.leaves);
        }
        return all.toArray(new LeafEntries[0]);
    }

    /**
     * Takes the entries of the next value, which may be null.
     *
     * @param repetition the level with which the value must begin in each leaf
     */
    abstract Object read(int repetition);

    /** Reads many rows of this value at once, if that is a flat record, or a list of those or of single values. Else null. */
    RunAssembler inRuns() {
        return null;
    }

    final void passEmpty(int repetition) {
        for (LeafEntries leaf : leaves) {
            leaf.take(repetition);
        }
    }

    /** A single value. An entry of a dictionary is converted once, when it is first used. */
    static final class Scalar extends Assembler {
        private final Conversion conversion;
        private final Row row;

        /** The bytes that a value counts as; 0 if its own length does. */
        private final int width;

        Scalar(LeafEntries leaf, SchemaNode column, Conversion conversion, Row row) {
            super(leaf);
            this.conversion = conversion;
            this.row = row;
            width = column.holdsBytes() ? 0 : Math.max(1, column.width());
        }

        @Override
        Object read(int repetition) {
            LeafEntries leaf = first;
            int entry = leaf.take(repetition);
            if (!leaf.hasValue(entry)) {
                return null;
            }
            long raw = leaf.raw[entry];
            Object[] shared = leaf.shared;
            if (shared == null) {
                return convert(raw, leaf.bytes);
            }
            Object value = shared[(int) raw];
            if (value == null) {
                value = convert(leaf.dictionary.raw((int) raw), leaf.bytes);
                shared[(int) raw] = value;
            } else {
                count(width > 0 ? width : Integer.BYTES); // a further reference to the same object
            }
            return value;
        }

        /** Null unless a column can hold its values. */
        RunAssembler.Leaf asColumn(int field) {
            return conversion.type().kind() == ScalarType.Kind.BYTES
                    ? null
                    : new RunAssembler.Leaf(first, conversion, field);
        }

        private Object convert(long raw, byte[] bytes) {
            count(width > 0 ? width : Values.length(raw));
            return conversion.value(0, raw, bytes);
        }

        private void count(int bytes) {
            row.bytes += bytes;
            conversion.requireShort(0, row.bytes);
        }
    }

    /** A column of single values in the place of records, lists or maps. Only its nulls fit. */
    static final class Mismatch extends Assembler {
        private final BadValue problem;
        private final Row row;

        Mismatch(LeafEntries leaf, BadValue problem, Row row) {
            super(leaf);
            this.problem = problem;
            this.row = row;
        }

        @Override
        Object read(int repetition) {
            if (first.hasValue(first.take(repetition))) {
                row.report(problem);
            }
            return null;
        }
    }

    /** Passes over a leaf that is read only to learn whether a struct around it is null. */
    static final class Ignored extends Assembler {
        private final int ofStruct;

        /** @param ofStruct the number of lists around the struct */
        Ignored(LeafEntries leaf, int ofStruct) {
            super(leaf);
            this.ofStruct = ofStruct;
        }

        @Override
        Object read(int repetition) {
            first.take(repetition);
            for (int level = first.repetition(); level > ofStruct; level = first.repetition()) {
                first.take(level);
            }
            return null;
        }
    }

    /** A record. */
    static final class Struct extends Assembler {
        private final RowType<?> type;
        private final Assembler[] members;
        private final int[] fields;
        private final Object[] blank;
        private final boolean lacksBytes;
        private final int present;
        private final String path;
        private final Row row;

        /**
         * @param fields by member, its field; -1 if it has none
         * @param blank by field, its value if it has no member
         * @param present the least definition level at which the struct is not null
         */
        Struct(RowType<?> type, Assembler[] members, int[] fields, Object[] blank, int present, String path, Row row) {
            super(members);
            this.type = type;
            this.members = members;
            this.fields = fields;
            this.blank = blank;
            this.present = present;
            this.path = path;
            this.row = row;
            boolean bytes = false;
            for (Object value : blank) {
                bytes |= value instanceof byte[];
            }
            lacksBytes = bytes;
        }

        @Override
        RunAssembler inRuns() {
            return inRuns(null);
        }

        private RunAssembler inRuns(Repetition list) {
            if (!type.javaClass().isRecord()
                    || type.converts()
                    || members.length < blank.length
                    || !Shape.of(type.javaClass()).isRecord()) {
                return null;
            }
            List<RunAssembler.Leaf> columns = new ArrayList<>();
            for (int i = 0; i < members.length; i++) {
                columns.add(members[i] instanceof Scalar scalar ? scalar.asColumn(fields[i]) : null);
            }
            return columns.contains(null)
                    ? null
                    : new RunAssembler(columns, Shape.of(type.javaClass()), present, list, row);
        }

        @Override
        Object read(int repetition) {
            if (first.definition() < present) {
                passEmpty(repetition);
                return null;
            }
            Object[] values = blank.clone();
            for (int i = 0; lacksBytes && i < values.length; i++) { // records must not share what can be changed
                values[i] = values[i] instanceof byte[] bytes ? bytes.clone() : values[i];
            }
            for (int i = 0; i < members.length; i++) {
                Assembler member = members[i];
                // The test lets the JIT compiler inline the usual case.
                Object value = member instanceof Scalar scalar ? scalar.read(repetition) : member.read(repetition);
                if (fields[i] >= 0) {
                    values[fields[i]] = value;
                }
            }
            try {
                return type.create(values);
            } catch (BadValue e) {
                row.report(e.in(path));
                return null;
            }
        }
    }

    /** The JSON text of a variant. */
    static final class Variant extends Assembler {
        private final Assembler group;
        private final RowType<?> columns;
        private final ScalarType type;
        private final String path;
        private final Row row;

        Variant(Assembler group, RowType<?> columns, ScalarType type, String path, Row row) {
            super(group);
            this.group = group;
            this.columns = columns;
            this.type = type;
            this.path = path;
            this.row = row;
        }

        @Override
        Object read(int repetition) {
            Object[] values = (Object[]) group.read(repetition);
            try {
                return values == null ? null : type.convert(VariantJson.of(columns, values));
            } catch (BadValue e) {
                row.report(e.in(path));
                return null;
            }
        }
    }

    /** A list, a set or an array. */
    static final class Elements extends Assembler {
        private final ListType type;
        private final Assembler element;
        private final Repetition levels;
        private final String path;
        private final Row row;

        Elements(ListType type, Assembler element, Repetition levels, String path, Row row) {
            super(element);
            this.type = type;
            this.element = element;
            this.levels = levels;
            this.path = path;
            this.row = row;
        }

        @Override
        Object read(int repetition) {
            int definition = first.definition();
            if (definition < levels.filled) {
                passEmpty(repetition);
                return definition < levels.present ? null : create(new ArrayList<>());
            }
            int further = levels.further;
            List<Object> elements = new ArrayList<>(first.elementsAhead(further));
            int level = repetition;
            do {
                elements.add(element.read(level));
                level = further;
            } while (first.repetition() == further);
            return create(elements);
        }

        @Override
        RunAssembler inRuns() {
            if (type.javaClass() != List.class || levels.further != 1) {
                return null;
            } else if (element instanceof Scalar scalar && scalar.asColumn(0) != null) {
                return new RunAssembler(
                        List.of(scalar.asColumn(0)),
                        Shape.of(scalar.conversion.type().javaClass()),
                        levels.filled,
                        levels,
                        row);
            }
            return element instanceof Struct struct ? struct.inRuns(levels) : null;
        }

        private Object create(List<Object> elements) {
            try {
                return type.create(elements);
            } catch (BadValue e) {
                row.report(e.in(path));
                return null;
            }
        }
    }

    /** A map. Of equal keys the last has its value kept. */
    static final class Entries extends Assembler {
        private final Assembler[] parts;
        private final Repetition levels;

        /** @param parts that of the keys, and that of the values if the file has any */
        Entries(Assembler[] parts, Repetition levels) {
            super(parts);
            this.parts = parts;
            this.levels = levels;
        }

        @Override
        Object read(int repetition) {
            int definition = first.definition();
            if (definition < levels.filled) {
                passEmpty(repetition);
                return definition < levels.present ? null : new LinkedHashMap<>();
            }
            Map<Object, Object> entries = new LinkedHashMap<>();
            int level = repetition;
            do {
                entries.put(parts[0].read(level), parts.length > 1 ? parts[1].read(level) : null);
                level = levels.further;
            } while (first.repetition() == level);
            return entries;
        }
    }
}
