package io.rondo.jdbc;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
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
record SourceColumn(Dialect dialect, String name, String sql, String typeName, int jdbcType, int precision) {
    private static final char REPLACEMENT = '\uFFFD';

    /** The expression whose raw value loses nothing. */
    String selected() {
        if (dialect != Dialect.MARIADB) {
            return sql;
        } else if (isBits()) {
            return sql + " + 0";
        } else if (isFloat()) {
            return sql + " + 0e0"; // the server prints six digits of a FLOAT
        }
        return isTime() ? "CAST(" + sql + " AS CHAR)" : sql;
    }

    /** The same for a record's component, which should not depend on how the server's locale prints money. */
    String selectedValue() {
        boolean money = dialect == Dialect.POSTGRES && (typeName.equals("money") || typeName.equals("_money"));
        return money ? sql + (typeName.equals("money") ? "::numeric" : "::numeric[]") : selected();
    }

    /** The column as a component reads it. One of bytes gets the contents of PostgreSQL's large object, and not its number. */
    SourceColumn readAs(ColumnType wanted) {
        boolean bytes = wanted instanceof ScalarType scalar && scalar.kind() == ScalarType.Kind.BYTES;
        return bytes && dialect == Dialect.POSTGRES && typeName.equals("oid")
                ? new SourceColumn(dialect, name, "lo_get(" + sql + ")", "bytea", Types.BINARY, 0)
                : this;
    }

    /** MariaDB's drivers report TINYINT(1) so too. */
    boolean isBits() {
        return jdbcType == Types.BIT || jdbcType == Types.BOOLEAN || typeName.equals("BIT");
    }

    boolean isFloat() {
        return jdbcType == Types.REAL;
    }

    boolean isTime() {
        return switch (jdbcType) {
            case Types.DATE, Types.TIME, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> !typeName.equals("YEAR");
            default -> false;
        };
    }

    boolean isInteger() {
        return switch (jdbcType) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> true;
            default -> false;
        };
    }

    boolean isDecimal() {
        return jdbcType == Types.NUMERIC || jdbcType == Types.DECIMAL;
    }

    private boolean isFloatingPoint() {
        return isFloat() || jdbcType == Types.FLOAT || jdbcType == Types.DOUBLE;
    }

    private boolean isBinary() {
        return switch (jdbcType) {
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> true;
            default -> false;
        };
    }

    /** The raw value of {@link #selected} in the current row. */
    Object fetch(ResultSet row, int index) throws SQLException {
        if (dialect == Dialect.SQLITE) {
            return fetchByStorageClass(row, index);
        } else if (isBinary() && !isBits()) {
            return row.getBytes(index);
        } else if (dialect == Dialect.POSTGRES) {
            return row.getString(index);
        } else if (isFloatingPoint()) {
            double number = row.getDouble(index);
            return row.wasNull() ? null : number;
        } else if (dialect == Dialect.OTHER && (isTime() || isBits())) {
            Object value = isBits() ? row.getObject(index) : row.getObject(index, timeClass());
            return value == null ? null : ScalarType.format(value);
        } else if (typeName.equals("YEAR")) {
            long year = row.getLong(index);
            return row.wasNull() ? null : year;
        }
        return row.getString(index);
    }

    /** In SQLite the declared type says nothing about a value. Text that is no UTF-8 stays bytes. */
    private static Object fetchByStorageClass(ResultSet row, int index) throws SQLException {
        Object value = row.getObject(index);
        if (value instanceof String text && text.indexOf(REPLACEMENT) >= 0) {
            byte[] bytes = row.getBytes(index);
            return Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8)) ? text : bytes;
        }
        return value instanceof Integer number ? (Object) number.longValue() : value;
    }

    private Class<?> timeClass() {
        return switch (jdbcType) {
            case Types.DATE -> LocalDate.class;
            case Types.TIME -> LocalTime.class;
            case Types.TIMESTAMP -> LocalDateTime.class;
            default -> OffsetDateTime.class;
        };
    }

    /** A raw value as a value of a {@link Clause}; empty if the database might not get it back as it was. */
    Optional<String> bound(Object raw) {
        if (dialect == Dialect.MARIADB && typeName.equals("JSON")) {
            return Optional.empty(); // MySQL would compare with a JSON string of this text, which sorts elsewhere
        } else if (raw instanceof byte[] bytes) {
            String hex = HexFormat.of().formatHex(bytes);
            return Optional.of(dialect == Dialect.POSTGRES ? "text:\\x" + hex : "bytes:" + hex);
        } else if (raw instanceof Number) {
            return Optional.of((raw instanceof Long ? "integer:" : "real:") + raw);
        } else if (dialect == Dialect.POSTGRES || dialect == Dialect.SQLITE) {
            return Optional.of("text:" + raw);
        } else if (isInteger() || isDecimal() || (isBits() && dialect == Dialect.MARIADB)) {
            return Optional.of("decimal:" + new BigDecimal(raw.toString()).toPlainString());
        } else if (dialect == Dialect.MARIADB) {
            return Optional.of("text:" + raw);
        }
        return switch (jdbcType) {
            case Types.CHAR, Types.VARCHAR, Types.NCHAR, Types.NVARCHAR -> Optional.of("text:" + raw);
            case Types.DATE -> Optional.of("date:" + raw);
            case Types.TIMESTAMP -> Optional.of("timestamp:" + raw);
            default -> Optional.empty();
        };
    }

    /** MariaDB's {@code IS NULL} holds for the date 0000-00-00 too. */
    String isNull() {
        return sql + (dialect == Dialect.MARIADB ? " <=> NULL" : " IS NULL");
    }

    /** The raw values of a row, as the text of a reject. */
    static String shownRow(List<String> names, List<?> values) {
        return IntStream.range(0, names.size())
                .mapToObj(i -> names.get(i) + "=" + shown(values.get(i)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** A raw value for a message. */
    static String shown(Object raw) {
        return raw instanceof byte[] bytes ? "0x" + HexFormat.of().formatHex(bytes) : String.valueOf(raw);
    }
}
