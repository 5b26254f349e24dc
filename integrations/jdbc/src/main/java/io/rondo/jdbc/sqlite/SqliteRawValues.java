package io.rondo.jdbc.sqlite;

import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.RawValues;
import io.rondo.jdbc.read.SourceColumn;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Each value has its own storage class, and times are texts, whatever the column's type. */
final class SqliteRawValues extends RawValues {
    private static final char REPLACEMENT = '\uFFFD';

    private static final Pattern DECIMAL = Pattern.compile("-?\\d+\\.\\d+");

    /** The declared type says nothing about a value. Text that is no UTF-8 stays bytes. */
    @Override
    protected Object fetch(SourceColumn column, ResultSet row, int index) throws SQLException {
        Object value = row.getObject(index);
        if (value instanceof String text && text.indexOf(REPLACEMENT) >= 0) {
            byte[] bytes = row.getBytes(index);
            return Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8)) ? text : bytes;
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
        Object raw = fetch(column, row, index);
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
