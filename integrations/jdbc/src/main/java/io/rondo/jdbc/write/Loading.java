package io.rondo.jdbc.write;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.Losses;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.jdbc.sql.SqlType;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * How a sink reads the values of rows without a record. The author of a record has chosen its classes, and may know the server's settings.
 *
 * @param zone that of the times without one, in columns that have zones; empty if it is in doubt
 * @param ofFiles whether a text such as {@code \x01ff} stands for bytes in a binary column
 * @param note what {@link TableZones} keeps of the zone; empty for nothing
 */
public record Loading(Optional<ZoneId> zone, boolean ofFiles, String note) {
    public static final Loading USUAL = new Loading(Optional.of(ZoneOffset.UTC), false, "");

    /** Returns the server's encoder itself if all values mean what they say. */
    UnaryOperator<Object> around(
            UnaryOperator<Object> encoder,
            Server server,
            String table,
            StagingTable.Column column,
            ColumnType component,
            ServerTimes.Reader read)
            throws SQLException {
        SqlType type = column.type();
        ColumnType element = component;
        while (type.array() && element instanceof ListType list) {
            element = list.element();
        }
        if (!(element instanceof ScalarType scalar) || scalar.isOfRecord()) {
            return encoder;
        }
        boolean isText = scalar.javaClass() == String.class;
        boolean isRange = ExactTimes.isZonedRange(type);
        var times = new LocalTimes(
                Writing.of(server.session.dialect()), ExactTimes.isZoned(type) || isRange ? zone : USUAL.zone, read);
        UnaryOperator<Object> meaning;
        if (isRange || type.array() != (component instanceof ListType)) {
            if (!isText || times.isUtc()) {
                return encoder;
            }
            meaning = value -> times.meantWithin((String) value);
        } else if (scalar.isTimeText()) {
            meaning = value -> Optional.ofNullable(ExactTimes.parsedFromFile((String) value, type))
                    .map(times::meant)
                    .orElse(null);
        } else if (ExactTimes.hasDate(type) && (isText || !times.isUtc())) {
            meaning = times::meant;
        } else if (isText
                && type.kind().matches("(tiny|small|medium|big)?int|integer|numeric|decimal|real|double|float")) {
            meaning = value -> withoutLeadingZero((String) value, type);
        } else if (isText && ofFiles && server.isBinary(table, column)) {
            meaning = StoredValues::withoutHex;
        } else {
            return encoder;
        }
        return value -> {
            Object meant = each(value, meaning);
            return meant == null ? null : encoder.apply(meant);
        };
    }

    /** Converts a value, or the elements of a list. */
    public static Object each(Object value, UnaryOperator<Object> meaning) {
        if (value instanceof List<?> elements) {
            return elements.stream().map(element -> each(element, meaning)).toList();
        }
        return value == null ? null : meaning.apply(value);
    }

    private static String withoutLeadingZero(String text, SqlType column) {
        if (Losses.hasLeadingZero(text)) {
            throw new BadValue(
                    ExactValues.shown(text) + " would lose its leading zero in " + column
                            + ". To keep it, make the column one of text. To drop it, give a number's type, as with --type COLUMN=Long");
        }
        return text;
    }
}
