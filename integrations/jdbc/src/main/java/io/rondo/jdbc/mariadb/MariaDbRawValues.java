package io.rondo.jdbc.mariadb;

import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.RawValues;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.read.ValueReader;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Optional;

/** Bits come as numbers, and times as the server's text. */
final class MariaDbRawValues extends RawValues {
    @Override
    protected String selected(SourceColumn column) {
        String sql = column.sql();
        if (column.isBits()) {
            return sql + " + 0";
        } else if (column.isFloat()) {
            return sql + " + 0e0"; // the server prints six digits of a FLOAT
        }
        return column.isTime() ? "CAST(" + sql + " AS CHAR)" : sql;
    }

    /** {@code IS NULL} holds for the date 0000-00-00 too. */
    @Override
    protected String isNull(SourceColumn column) {
        return column.sql() + " <=> NULL";
    }

    @Override
    protected Object fetch(SourceColumn column, ResultSet row, int index) throws SQLException {
        return fetchPrinted(column, row, index);
    }

    @Override
    protected Object ofText(SourceColumn column, String text, String typeName, ScalarType wanted) {
        if (wanted.kind() == ScalarType.Kind.STRING) {
            return typeName.equals("BIT") && column.precision() > 1
                    ? binaryDigits(new BigInteger(text), column.precision())
                    : text;
        } else if (column.isBits()) {
            BigInteger bits = new BigInteger(text);
            return wanted.kind() == ScalarType.Kind.BYTES
                    ? ValueReader.bytes(bits, Math.max(1, column.precision()))
                    : bits;
        }
        return column.isTime() ? time(column, text, wanted) : super.ofText(column, text, typeName, wanted);
    }

    /** A TIME is a duration of up to 838 hours. Dates with a zero month or day fail. */
    private static Object time(SourceColumn column, String text, ScalarType type) {
        return switch (column.jdbcType()) {
            case Types.TIME -> type.javaClass() == Duration.class ? text : LocalTime.parse(text);
            case Types.DATE -> LocalDate.parse(text);
            default -> LocalDateTime.parse(text.replace(' ', 'T'));
        };
    }

    /** As PostgreSQL prints bits, and as text is written to them: the number 10 would come back as 2. */
    private static String binaryDigits(BigInteger bits, int length) {
        String digits = bits.toString(2);
        return "0".repeat(Math.max(0, length - digits.length())) + digits;
    }

    /** MySQL would compare JSON with a JSON string of the bound's text, which sorts elsewhere. */
    @Override
    protected Optional<String> bound(SourceColumn column, Object raw) {
        return column.typeName().equals("JSON") ? Optional.empty() : super.bound(column, raw);
    }

    @Override
    protected Optional<String> boundOfText(SourceColumn column, String text) {
        return column.isInteger() || column.isDecimal() || column.isBits()
                ? decimalBound(text)
                : Optional.of("text:" + text);
    }

    @Override
    protected boolean mayBeLocalTime(SourceColumn column) {
        return column.hasDate() && !column.typeName().equals("TIMESTAMP");
    }

    @Override
    protected int offset(Session session) throws SQLException {
        return session.query(
                        row -> row.getInt(1),
                        "SELECT TIMESTAMPDIFF(SECOND, NOW(), CONVERT_TZ(NOW(), '+00:00', @@global.time_zone))")
                .get(0);
    }

    @Override
    protected Clause upTo(Key key, int ahead, int after) {
        SourceColumn column = key.columns().get(0);
        return column.hasDate()
                ? Clause.of(column.sql() + " <= NOW(6) + INTERVAL " + (ahead + after) + " SECOND")
                : Clause.ALWAYS;
    }
}
