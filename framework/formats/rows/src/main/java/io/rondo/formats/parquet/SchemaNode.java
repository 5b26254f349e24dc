package io.rondo.formats.parquet;

import static io.rondo.formats.parquet.ThriftReader.END;

import io.rondo.formats.file.Intervals;
import io.rondo.formats.file.JulianTimes;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.Type;

/** A column or a group of columns in a file's schema. It does not change once it has been read. */
final class SchemaNode implements Cloneable {
    private static final int INT96_BYTES = 12;

    /** What the logical type, or the older converted type, says. Text and unknown types are taken as stored. */
    enum Meaning {
        AS_STORED,
        LIST,
        MAP,
        DECIMAL,
        DATE,
        TIME,
        TIMESTAMP,
        UNSIGNED,
        UUID,
        FLOAT16
    }

    List<SchemaNode> children = new ArrayList<>();
    String name;

    /** Null if the writer has given none. */
    Integer id;

    /** The members that a table's struct has, and this file lacks. */
    private List<TableColumn> lacking = List.of();

    FieldRepetitionType repetition;

    /** Null for a group. */
    Type physical;

    Meaning meaning = Meaning.AS_STORED;

    /** The digits of a decimal after its point. */
    int scale;

    /** All digits of a decimal. */
    int precision;

    /** Whether its bytes are declared to be text. */
    boolean text;

    /** Whether that text is declared to be JSON. */
    boolean json;

    /** Whether its logical type is a geometry or a geography. */
    boolean spatial;

    /** Whether the group's columns together hold one value of any type. */
    boolean variant;

    /** Null unless the file marks the column's days as Julian. */
    JulianTimes julian;

    /** The ticks of a time or timestamp in a second. */
    long perSecond;

    boolean utc = true;

    /** Whether the bytes are months, days and milliseconds. */
    boolean interval;

    /** What the numbers count if Arrow has written them as durations; otherwise null. */
    ChronoUnit durationUnit;

    /** The place of a column's chunk in each row group. */
    int leaf;

    /** Whether it or a group around it is repeated. */
    boolean inList;

    private int fixedLength;

    private SchemaNode() {}

    /** Reads a node and those below it, which follow it depth first, and adds the columns to {@code leaves}. */
    static SchemaNode read(ThriftReader in, SchemaNode parent, List<SchemaNode> leaves) throws IOException {
        SchemaNode node = new SchemaNode();
        int children = node.readElement(in);
        if (node.name == null || parent != null && node.repetition == null) {
            throw new IOException("a column has no name or no repetition");
        }
        node.inList = parent != null && (parent.inList || node.isRepeated());
        if (parent != null && node.isColumn()) {
            node.leaf = leaves.size();
            leaves.add(node);
        } else {
            for (int i = 0; i < children; i++) {
                node.children.add(read(in, node, leaves));
            }
        }
        return node;
    }

    /** Reads a SchemaElement of parquet.thrift, and returns the number of its children. */
    private int readElement(ThriftReader in) throws IOException {
        int count = 0;
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 1 -> physical = Type.findByValue(in.integer());
                case 2 -> fixedLength = in.integer();
                case 3 -> repetition = FieldRepetitionType.findByValue(in.integer());
                case 4 -> name = in.string();
                case 5 -> count = in.integer();
                case 6 -> setConvertedType(ConvertedType.findByValue(in.integer()));
                case 7 -> scale = in.integer();
                case 8 -> precision = in.integer();
                case 9 -> this.id = in.integer();
                case 10 -> readLogicalType(in); // it comes later, and so has the last word
                default -> in.skip();
            }
        }
        return count;
    }

    private void setConvertedType(ConvertedType converted) {
        if (converted == null) {
            return;
        }
        interval = converted == ConvertedType.INTERVAL;
        meaning = switch (converted) {
            case LIST -> Meaning.LIST;
            case MAP, MAP_KEY_VALUE -> Meaning.MAP;
            case DECIMAL -> Meaning.DECIMAL;
            case DATE -> Meaning.DATE;
            case TIME_MILLIS, TIME_MICROS -> Meaning.TIME;
            case TIMESTAMP_MILLIS, TIMESTAMP_MICROS -> Meaning.TIMESTAMP;
            case UINT_8, UINT_16, UINT_32, UINT_64 -> Meaning.UNSIGNED;
            default -> Meaning.AS_STORED;
        };
        json = converted == ConvertedType.JSON;
        text = converted == ConvertedType.UTF8 || converted == ConvertedType.ENUM || json;
        perSecond = converted == ConvertedType.TIME_MILLIS || converted == ConvertedType.TIMESTAMP_MILLIS
                ? StoredValues.MILLIS_PER_SECOND
                : StoredValues.MICROS_PER_SECOND;
    }

    private void readLogicalType(ThriftReader in) throws IOException {
        for (int id = in.field(0); id != END; id = in.field(id)) {
            Meaning logical = switch (id) {
                case 2 -> Meaning.MAP;
                case 3 -> Meaning.LIST;
                case 5 -> Meaning.DECIMAL;
                case 6 -> Meaning.DATE;
                case 7 -> Meaning.TIME;
                case 8 -> Meaning.TIMESTAMP;
                case 10 -> Meaning.UNSIGNED; // an integer, until its parameters say that it has a sign
                case 14 -> Meaning.UUID;
                case 15 -> Meaning.FLOAT16;
                default -> null;
            };
            if (logical == null) {
                text |= id == 1 || id == 4 || id == 12; // a string, an enum or JSON
                json |= id == 12;
                variant |= id == 16;
                spatial |= id == 17 || id == 18;
                in.skip();
            } else {
                meaning = logical;
                readParameters(in);
            }
        }
    }

    private void readParameters(ThriftReader in) throws IOException {
        boolean time = meaning == Meaning.TIME || meaning == Meaning.TIMESTAMP;
        for (int id = in.field(0); id != END; id = in.field(id)) {
            if (id == 1 && meaning == Meaning.DECIMAL) {
                scale = in.integer();
            } else if (id == 1 && time) {
                utc = in.bool();
            } else if (id == 2 && time) {
                perSecond = switch (in.choice()) {
                    case 1 -> StoredValues.MILLIS_PER_SECOND;
                    case 2 -> StoredValues.MICROS_PER_SECOND;
                    case 3 -> StoredValues.NANOS_PER_SECOND;
                    default -> throw new IOException("a time has an unknown unit");
                };
            } else if (id == 2 && meaning == Meaning.UNSIGNED && in.bool()) {
                meaning = Meaning.AS_STORED;
            } else {
                in.skip();
            }
        }
    }

    /** Applies what the keys and values of the footer say, here and below. */
    void mark(Map<String, String> metadata) {
        // Spark 4.0 declares a variant only in its own schema.
        variant |= metadata.getOrDefault("org.apache.spark.sql.parquet.row.metadata", "")
                        .contains("\"variant\"")
                && repetition != null
                && childNames().equals(List.of("value", "metadata"))
                && children.stream().allMatch(child -> child.physical == Type.BYTE_ARRAY && !child.text);
        if (meaning == Meaning.DATE || (meaning == Meaning.TIMESTAMP && utc) || physical == Type.INT96) {
            JulianTimes.Kind kind = meaning == Meaning.DATE
                    ? JulianTimes.Kind.DATE
                    : physical == Type.INT96 ? JulianTimes.Kind.INT96 : JulianTimes.Kind.INSTANT;
            julian = JulianTimes.of(metadata::get, kind).orElse(null);
        }
        for (SchemaNode child : children) {
            child.mark(metadata);
        }
    }

    /** Whether its bytes are the three numbers of an interval. */
    boolean holdsIntervals() {
        return interval && holdsBytes() && width() == Intervals.BYTES;
    }

    boolean isColumn() {
        return physical != null;
    }

    boolean isRepeated() {
        return repetition == FieldRepetitionType.REPEATED;
    }

    /** Whether the values are stored as bytes, and not as numbers. */
    boolean holdsBytes() {
        return physical == Type.BYTE_ARRAY || physical == Type.FIXED_LEN_BYTE_ARRAY || physical == Type.INT96;
    }

    /** The bytes of each value; 0 for booleans and for values of any length. */
    int width() {
        return switch (physical) {
            case BOOLEAN, BYTE_ARRAY -> 0;
            case INT32, FLOAT -> Integer.BYTES;
            case INT64, DOUBLE -> Long.BYTES;
            case INT96 -> INT96_BYTES;
            case FIXED_LEN_BYTE_ARRAY -> fixedLength;
        };
    }

    /** The same node as a {@link TableView} shows it. */
    SchemaNode copy(String otherName, List<SchemaNode> otherChildren, List<TableColumn> lackingMembers) {
        try {
            SchemaNode copy = (SchemaNode) clone();
            copy.name = otherName;
            copy.children = otherChildren;
            copy.lacking = lackingMembers;
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * The position of each of a type's fields among the children, or -1.
     *
     * @param absent gets the value of each field that has -1
     */
    int[] positionsOf(RowType<?> type, Object[] absent) {
        List<String> names = childNames();
        for (TableColumn member : lacking) {
            names.add(member.name());
        }
        int[] positions = type.positionsIn(names);
        for (int field = 0; field < positions.length; field++) {
            if (positions[field] < 0) {
                absent[field] = type.absent(field);
            } else if (positions[field] >= children.size()) {
                absent[field] = valueOf(
                        lacking.get(positions[field] - children.size()),
                        type.fields().get(field).type());
                positions[field] = -1;
            }
        }
        return positions;
    }

    private static Object valueOf(TableColumn member, ColumnType wanted) {
        try {
            return wanted instanceof ScalarType scalar ? scalar.convert(member.absent()) : null;
        } catch (BadValue e) {
            throw e.in(member.name());
        }
    }

    List<String> childNames() {
        List<String> names = new ArrayList<>();
        for (SchemaNode child : children) {
            names.add(child.name);
        }
        return names;
    }
}
