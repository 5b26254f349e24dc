package io.rondo.jdbc.read;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.connection.Session;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** How one kind of database gives the raw values of a {@link SourceColumn}, and compares them. Immutable. */
public class RawValues {
    /** @param values a list, whose elements are texts, nulls, or the lists of a further dimension */
    public record Elements(Object values, String typeName) {}

    protected RawValues() {}

    protected String selected(SourceColumn column) {
        return column.sql();
    }

    protected String selectedValue(SourceColumn column) {
        return selected(column);
    }

    protected SourceColumn readAs(SourceColumn column, ColumnType wanted) {
        return column;
    }

    protected String isNull(SourceColumn column) {
        return column.sql() + " IS NULL";
    }

    protected Object fetch(SourceColumn column, ResultSet row, int index) throws SQLException {
        if (column.isTime() || column.isBits()) {
            Object value = column.isBits() ? row.getObject(index) : row.getObject(index, timeClass(column));
            return value == null ? null : ScalarType.format(value);
        }
        return fetchPrinted(column, row, index);
    }

    /** For a column whose times and bits the driver gives as the database's own text. */
    protected final Object fetchPrinted(SourceColumn column, ResultSet row, int index) throws SQLException {
        if (column.isBinary() && !column.isBits()) {
            return row.getBytes(index);
        } else if (column.isFloatingPoint()) {
            double number = row.getDouble(index);
            return row.wasNull() ? null : number;
        } else if (column.typeName().equals("YEAR")) {
            long year = row.getLong(index);
            return row.wasNull() ? null : year;
        }
        return row.getString(index);
    }

    private static Class<?> timeClass(SourceColumn column) {
        return switch (column.jdbcType()) {
            case Types.DATE -> LocalDate.class;
            case Types.TIME -> LocalTime.class;
            case Types.TIMESTAMP -> LocalDateTime.class;
            default -> OffsetDateTime.class;
        };
    }

    // Components

    /** Those of a column of arrays; empty if its raw value is read as JSON. */
    protected Optional<Elements> elements(SourceColumn column, Object raw) {
        return Optional.empty();
    }

    /**
     * The value of a raw text, in the Java class that is closest to its type in the database.
     *
     * @param typeName that of the column, or of its elements
     */
    protected Object ofText(SourceColumn column, String text, String typeName, ScalarType wanted) {
        if (wanted.kind() == ScalarType.Kind.STRING) {
            return text;
        } else if (column.isInteger()) {
            return text.length() < 19 ? (Object) Long.valueOf(text) : new BigInteger(text);
        }
        return column.isDecimal() ? new BigDecimal(text) : text;
    }

    /** The same for a Long or a Double. */
    protected Object ofNumber(SourceColumn column, Object raw) {
        return raw instanceof Double number && column.isFloat() ? (Object) number.floatValue() : raw;
    }

    // Keys

    protected Optional<String> bound(SourceColumn column, Object raw) {
        if (raw instanceof byte[] bytes) {
            return Optional.of("bytes:" + HexFormat.of().formatHex(bytes));
        } else if (raw instanceof Number) {
            return Optional.of((raw instanceof Long ? "integer:" : "real:") + raw);
        }
        return boundOfText(column, String.valueOf(raw));
    }

    protected Optional<String> boundOfText(SourceColumn column, String text) {
        if (column.isInteger() || column.isDecimal()) {
            return decimalBound(text);
        }
        return switch (column.jdbcType()) {
            case Types.CHAR, Types.VARCHAR, Types.NCHAR, Types.NVARCHAR -> Optional.of("text:" + text);
            case Types.DATE -> Optional.of("date:" + text);
            case Types.TIMESTAMP -> Optional.of("timestamp:" + text);
            default -> Optional.empty();
        };
    }

    protected static Optional<String> decimalBound(String text) {
        return Optional.of("decimal:" + new BigDecimal(text).toPlainString());
    }

    /** The bound for a value of the current row. */
    protected Optional<String> fetchBound(SourceColumn column, ResultSet row, int index) throws SQLException {
        return bound(column, fetch(column, row, index));
    }

    /** A bound as a part of a condition. */
    protected Clause value(SourceColumn column, String bound) {
        return new Clause("?", List.of(bound));
    }

    /** The condition under which a value is null, or no whole number that fits a long. Empty if all values are. */
    protected Optional<String> notLongCondition(SourceColumn column) {
        String sql = column.sql();
        if (column.isDecimal() || column.typeName().equals("BIGINT UNSIGNED")) {
            return Optional.of(isNull(column) + " OR " + sql + " <> ROUND(" + sql + ", 0) OR " + sql + " NOT BETWEEN "
                    + Long.MIN_VALUE + " AND " + Long.MAX_VALUE);
        }
        return column.isInteger() ? Optional.of(isNull(column)) : Optional.empty();
    }

    // The clock

    /** Whether the column may hold dates or times without a zone. */
    protected boolean mayBeLocalTime(SourceColumn column) {
        return column.hasDate();
    }

    /** The seconds by which the database's zone is ahead of UTC. The session is in UTC, and is so again afterwards. */
    protected int offset(Session session) throws SQLException {
        return 0;
    }

    /**
     * The rows whose time is at most so many seconds after the clock's; all rows if the key has no date. Databases have no
     * common way to tell the time in UTC, so this takes the client's.
     *
     * @param ahead the seconds by which times without a zone are ahead of UTC
     */
    protected Clause upTo(Key key, int ahead, int after) {
        SourceColumn column = key.columns().get(0);
        if (!column.hasDate()) {
            return Clause.ALWAYS;
        }
        LocalDateTime now = LocalDateTime.now(ZoneOffset.UTC).withNano(0).plusSeconds(ahead + after + 1L);
        return column.bound(column.jdbcType() == Types.DATE ? now.toLocalDate() : now)
                .map(bound -> key.compared("<=", List.of(bound)))
                .orElse(Clause.ALWAYS);
    }

    /** The rows with a time before this one, in a database that tells when a transaction began. */
    protected Optional<Clause> before(SourceColumn column, long epochSecond) {
        return Optional.empty();
    }
}
