package io.rondo.formats.avro;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.ScalarType.Kind;
import io.rondo.formats.text.ValueCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;

/**
 * Decodes a field of a file's rows into a column. Numbers get there without a box, and repeated strings and dates are
 * made once. Any other value is the object of a {@link ValueReader}.
 */
final class AvroColumn {
    /** The days of eleven years have a slot each. */
    private static final int DATE_SLOTS = 1 << 12;

    private enum Route {
        UNION,
        BOOLEAN,
        INT,
        LONG,
        FLOAT,
        DOUBLE,
        STRING,
        DATE,
        OBJECT
    }

    private final Column column;
    private final ScalarType scalar;
    private final Route route;
    private final AvroBlocks blocks;

    // What the route needs; the others are null.
    private AvroColumn[] branches;
    private ValueReader objects;
    private ValueCache strings;
    private byte[] shortText;
    private LocalDate[] dates;
    private int[] days;

    /** @param columns how many columns are read beside each other */
    AvroColumn(Schema schema, ColumnType type, Column column, int columns, AvroBlocks blocks) {
        this.blocks = blocks;
        this.column = column;
        scalar = type instanceof ScalarType single ? single : null;
        route = route(schema, scalar);
        switch (route) {
            case UNION ->
                branches = schema.getTypes().stream()
                        .map(branch -> new AvroColumn(branch, type, column, columns, blocks))
                        .toArray(AvroColumn[]::new);
            case STRING -> {
                strings = new ValueCache(
                        (bytes, start, end) -> new String(bytes, start, end - start, StandardCharsets.UTF_8), columns);
                shortText = new byte[ValueCache.KEY_BYTES];
            }
            case DATE -> {
                dates = new LocalDate[DATE_SLOTS];
                days = new int[DATE_SLOTS];
            }
            case OBJECT -> objects = ValueReaders.branch(schema, type);
            default -> {}
        }
    }

    private static Route route(Schema schema, ScalarType type) {
        if (type == null) {
            return Route.OBJECT;
        }
        Kind kind = type.kind();
        String logical = schema.getProp("logicalType");
        boolean takesWhole = logical == null
                && (kind == Kind.LONG
                        || kind == Kind.INT
                        || kind == Kind.SHORT
                        || kind == Kind.BYTE
                        || kind == Kind.DOUBLE);
        return switch (schema.getType()) {
            case UNION -> Route.UNION;
            case BOOLEAN -> kind == Kind.BOOLEAN ? Route.BOOLEAN : Route.OBJECT;
            case INT ->
                takesWhole
                        ? Route.INT
                        : kind == Kind.DATE
                                        && "date".equals(logical)
                                        && schema.getProp(ValueReaders.JULIAN_ZONE) == null
                                ? Route.DATE
                                : Route.OBJECT;
            case LONG -> takesWhole ? Route.LONG : Route.OBJECT;
            case FLOAT -> kind == Kind.FLOAT || kind == Kind.DOUBLE ? Route.FLOAT : Route.OBJECT;
            case DOUBLE -> kind == Kind.DOUBLE ? Route.DOUBLE : Route.OBJECT;
            case STRING -> kind == Kind.STRING ? Route.STRING : Route.OBJECT;
            default -> Route.OBJECT;
        };
    }

    void read(Decoder in, int row) throws IOException {
        (route == Route.UNION ? branches[in.readIndex()] : this).readBranch(in, row);
    }

    private void readBranch(Decoder in, int row) throws IOException {
        switch (route) {
            case BOOLEAN -> column.setNumber(row, in.readBoolean() ? 1 : 0);
            case INT -> setWhole(row, in.readInt());
            case LONG -> setWhole(row, in.readLong());
            case FLOAT -> setFloat(row, in.readFloat());
            case DOUBLE -> column.setNumber(row, Double.doubleToRawLongBits(in.readDouble()));
            case STRING -> column.objects[row] = string(in);
            case DATE -> column.objects[row] = date(in.readInt());
            default -> column.set(row, objects.read(in));
        }
    }

    private Object string(Decoder in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length >= shortText.length) {
            return blocks.readText(length);
        }
        in.readFixed(shortText, 0, length);
        return strings.get(shortText, 0, length);
    }

    private void setWhole(int row, long number) {
        Kind kind = scalar.kind();
        if (kind == Kind.DOUBLE) {
            column.setNumber(row, Double.doubleToRawLongBits((double) number));
        } else if (kind == Kind.LONG
                || number == (kind == Kind.INT ? (int) number : kind == Kind.SHORT ? (short) number : (byte) number)) {
            column.setNumber(row, number);
        } else {
            column.set(row, scalar.fromLong(number)); // words the refusal
        }
    }

    private void setFloat(int row, float number) {
        column.setNumber(
                row,
                scalar.kind() == Kind.FLOAT ? Float.floatToRawIntBits(number) : Double.doubleToRawLongBits(number));
    }

    private LocalDate date(int day) {
        int slot = day & DATE_SLOTS - 1;
        if (days[slot] != day || dates[slot] == null) {
            days[slot] = day;
            dates[slot] = LocalDate.ofEpochDay(day);
        }
        return dates[slot];
    }
}
