package io.rondo.jdbc.read;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Selects as text what DuckDB's driver would change. It moves instants around a change of the JVM's clocks, makes a date of
 * infinity, and prints nested values without quotes.
 */
final class DuckDbValues extends StandardValues {
    private static final Pattern PLAIN_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(?!.*BC).*");
    private static final Pattern NESTED = Pattern.compile("(?s)(STRUCT|MAP|UNION)\\(.*|(DATE|TIME|INTERVAL).*]");

    private static boolean isNested(SourceColumn column) {
        return NESTED.matcher(column.typeName()).matches();
    }

    private static boolean isText(SourceColumn column) {
        return column.hasDate() || isNested(column);
    }

    @Override
    protected String selected(SourceColumn column) {
        String sql = column.sql();
        if (column.jdbcType() == Types.TIMESTAMP_WITH_TIMEZONE) {
            return "CASE WHEN isfinite(%1$s) THEN make_timestamp(epoch_us(%1$s))::varchar || 'Z' ELSE %1$s::varchar END"
                    .formatted(sql);
        }
        return isNested(column) ? "to_json(" + sql + ")::varchar" : isText(column) ? sql + "::varchar" : sql;
    }

    @Override
    protected Object fetch(SourceColumn column, ResultSet row, int index) throws SQLException {
        if (!isText(column)) {
            return super.fetch(column, row, index);
        }
        String text = row.getString(index);
        return text != null && PLAIN_DATE.matcher(text).matches() ? text.replace(' ', 'T') : text;
    }

    @Override
    protected Optional<String> boundOfText(SourceColumn column, String text) {
        return column.hasDate() && !PLAIN_DATE.matcher(text).matches()
                ? Optional.empty()
                : super.boundOfText(column, text);
    }
}
