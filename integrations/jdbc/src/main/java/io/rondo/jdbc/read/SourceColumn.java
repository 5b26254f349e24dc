package io.rondo.jdbc.read;

import io.rondo.formats.row.ColumnType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A column or an expression that is read. Drivers shift times by the JVM's zone, round, and guess types, so values are
 * fetched raw: as the database's own text, as bytes, or as a Long or Double.
 *
 * @param sql how statements refer to it
 * @param typeName the database's
 * @param jdbcType one of {@link Types}
 */
public record SourceColumn(RawValues values, String name, String sql, String typeName, int jdbcType, int precision) {

    /** The expression whose raw value loses nothing. */
    public String selected() {
        return values.selected(this);
    }

    /** The same for a record's component, which should not depend on the server's locale. */
    public String selectedValue() {
        return values.selectedValue(this);
    }

    /** The column as a component of this type reads it. */
    public SourceColumn readAs(ColumnType wanted) {
        return values.readAs(this, wanted);
    }

    /** Some drivers report TINYINT(1) so too. */
    public boolean isBits() {
        return jdbcType == Types.BIT || jdbcType == Types.BOOLEAN || typeName.equals("BIT");
    }

    public boolean isFloat() {
        return jdbcType == Types.REAL;
    }

    public boolean isTime() {
        return switch (jdbcType) {
            case Types.DATE, Types.TIME, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> !typeName.equals("YEAR");
            default -> false;
        };
    }

    public boolean hasDate() {
        return isTime() && jdbcType != Types.TIME;
    }

    public boolean isInteger() {
        return switch (jdbcType) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> true;
            default -> false;
        };
    }

    public boolean isDecimal() {
        return jdbcType == Types.NUMERIC || jdbcType == Types.DECIMAL;
    }

    boolean isFloatingPoint() {
        return isFloat() || jdbcType == Types.FLOAT || jdbcType == Types.DOUBLE;
    }

    public boolean isBinary() {
        return switch (jdbcType) {
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> true;
            default -> false;
        };
    }

    /** The raw value of {@link #selected} in the current row. */
    public Object fetch(ResultSet row, int index) throws SQLException {
        return values.fetch(this, row, index);
    }

    /** A raw value as a value of a {@link Clause}; empty if the database might not get it back as it was. */
    Optional<String> bound(Object raw) {
        return values.bound(this, raw);
    }

    String isNull() {
        return values.isNull(this);
    }

    /** The raw values of a row, as the text of a reject. */
    public static String shownRow(List<String> names, List<?> values) {
        return IntStream.range(0, names.size())
                .mapToObj(i -> names.get(i) + "=" + shown(values.get(i)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** A raw value for a message. */
    static String shown(Object raw) {
        return raw instanceof byte[] bytes ? "0x" + HexFormat.of().formatHex(bytes) : String.valueOf(raw);
    }
}
