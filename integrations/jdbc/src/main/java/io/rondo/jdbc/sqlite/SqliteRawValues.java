package io.rondo.jdbc.sqlite;

import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.RawValues;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Each value has its own storage class, and times are texts, whatever the column's type. */
final class SqliteRawValues extends RawValues {
    static final RawValues OF_ANY_ENCODING = new SqliteRawValues(false);
    static final RawValues OF_UTF_8 = new SqliteRawValues(true);

    private static final char REPLACEMENT = '\uFFFD';

    private static final Pattern DECIMAL = Pattern.compile("-?\\d+\\.\\d+");

    private final boolean storesUtf8;

    private SqliteRawValues(boolean storesUtf8) {
        this.storesUtf8 = storesUtf8;
    }

    /** The declared type says nothing about a value. The driver tells the class of the current row's instead. */
    @Override
    protected Object fetch(SourceColumn column, ResultSet row, int index) throws SQLException {
        return switch (row.getMetaData().getColumnClassName(index)) {
            case "java.lang.Integer", "java.lang.Long" -> row.getLong(index);
            case "java.lang.Double" -> row.getDouble(index);
            case "java.lang.String" -> storesUtf8 ? ofUtf8(row.getBytes(index)) : fetchAny(row, index);
            default -> fetchAny(row, index);
        };
    }

    /** The driver gives a text's bytes in a third of the time that its string takes. */
    private static Object ofUtf8(byte[] text) {
        return Utf8.isValid(text, 0, text.length) ? new String(text, StandardCharsets.UTF_8) : text;
    }

    /** Text that is no UTF-8 stays bytes. */
    private static Object fetchAny(ResultSet row, int index) throws SQLException {
        Object value = row.getObject(index);
        if (value instanceof String text && text.indexOf(REPLACEMENT) >= 0) {
            return ofUtf8(row.getBytes(index));
        }
        return value instanceof Integer number ? (Object) number.longValue() : value;
    }

    /** Text is how SQLite keeps all digits of a decimal. */
    @Override
    protected Object ofText(SourceColumn column, String text, String typeName, ScalarType wanted) {
        boolean number = Number.class.isAssignableFrom(wanted.javaClass())
                && wanted.pattern().isEmpty();
        return number && DECIMAL.matcher(text).matches() ? new BigDecimal(text) : text;
    }

    @Override
    protected Object ofNumber(SourceColumn column, Object raw) {
        return raw;
    }

    @Override
    protected Optional<String> boundOfText(SourceColumn column, String text) {
        return Optional.of("text:" + text);
    }

    /** Text that is no UTF-8 is fetched as bytes, which sort elsewhere. */
    @Override
    protected Optional<String> fetchBound(SourceColumn column, ResultSet row, int index) throws SQLException {
        boolean text = row.getObject(index) instanceof String;
        Object raw = fetchAny(row, index);
        return text && !(raw instanceof String) ? Optional.empty() : bound(column, raw);
    }

    @Override
    protected Optional<String> notLongCondition(SourceColumn column) {
        return Optional.of(isNull(column) + " OR typeof(" + column.sql() + ") <> 'integer'");
    }

    @Override
    protected boolean mayBeLocalTime(SourceColumn column) {
        return true;
    }

    @Override
    protected Clause upTo(Key key, int ahead, int after) {
        String sql = key.columns().get(0).sql();
        String zoned = sql + " LIKE '%Z' OR " + sql + " GLOB '*[+-][0-9][0-9]:[0-9][0-9]'";
        return Clause.of(
                "(" + sql + " NOT LIKE '____-__-__%' OR coalesce(julianday(" + sql + ") <= julianday('now', CASE WHEN "
                        + zoned + " THEN '" + after + " seconds' ELSE '" + (ahead + after) + " seconds' END), 1))");
    }
}
