package io.rondo.jdbc.write;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.jdbc.sql.SqlType;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.UnaryOperator;

/**
 * How a sink reads the values of rows without a record. The author of a record has chosen its classes, and may know the server's settings.
 *
 * @param zone that of the times without one, in columns that have zones
 * @param ofFiles whether a text such as {@code \x01ff} stands for bytes in a binary column
 */
public record Loading(ZoneId zone, boolean ofFiles) {
    public static final Loading USUAL = new Loading(ZoneOffset.UTC, false);

    UnaryOperator<Object> encoder(Server server, String table, StagingTable.Column column, ColumnType component)
            throws SQLException {
        SqlType type = column.type();
        UnaryOperator<Object> encoder = server.encoder(type, component);
        ColumnType element = type.array() && component instanceof ListType list ? list.element() : component;
        if (!(element instanceof ScalarType scalar) || scalar.isOfRecord()) {
            return encoder;
        }
        boolean isText = scalar.javaClass() == String.class;
        ZoneId local = ExactTimes.isZoned(type) ? zone : ZoneOffset.UTC;
        if (scalar.isTimeText()) {
            return value -> {
                Object time = ExactTimes.meantByFile((String) value, local, type);
                return time == null ? null : encoder.apply(time);
            };
        } else if (ExactTimes.hasDate(type) && !type.array() && (isText || !local.equals(ZoneOffset.UTC))) {
            return value -> encoder.apply(ExactTimes.meant(value, local));
        } else if (isText
                && ofFiles
                && type.array() == (component instanceof ListType)
                && server.isBinary(table, column)) {
            return value -> encoder.apply(StoredValues.withoutHex(value));
        }
        return encoder;
    }
}
