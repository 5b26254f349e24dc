package io.rondo.jdbc.sqlite;

import static io.rondo.jdbc.write.ExactValues.DOUBLE_DIGITS;

import io.rondo.formats.file.ValueText;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.write.ExactTimes;
import io.rondo.jdbc.write.ExactValues;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.function.UnaryOperator;

/**
 * Makes the parameters that SQLite stores as the same values. A column has only an affinity: {@code int}, {@code real},
 * {@code text}, {@code num} or none. SQLite itself would keep any value in any column, after turning what looks like a
 * number into a long or a double.
 */
final class SqliteValues {
    private static final int LONG_DIGITS = 19;
    private static final int TIME_BYTES = 32;

    private SqliteValues() {}

    static String declare(ColumnType type) {
        if (!(type instanceof ScalarType scalar)) {
            return "TEXT";
        }
        return switch (scalar.kind()) {
            case BOOLEAN -> "BOOLEAN";
            case BYTE, SHORT, INT, LONG -> "INTEGER";
            case FLOAT, DOUBLE -> "REAL";
            case DECIMAL -> scalar.precision() <= DOUBLE_DIGITS ? declareNumber(scalar) : "TEXT";
            case STRING, FORMATTED -> "TEXT";
            case BYTES -> "BLOB";
            case DATE -> "DATE";
            case TIME -> "TIME";
            case INSTANT -> "TIMESTAMP";
            case LOCAL_DATE_TIME -> "DATETIME";
        };
    }

    static String declareNumber(ScalarType decimal) {
        return decimal.hasDeclaredDigits()
                ? "DECIMAL(" + decimal.precision() + ", " + decimal.scale() + ")"
                : "DECIMAL";
    }

    /** The condition under which a column of numbers keeps the value of a decimal's text. */
    static String isKeptAsNumber(String column) {
        String digits = "ltrim(replace(iif(instr(%1$s, '.'), rtrim(%1$s, '0'), %1$s), '.', ''), '-0')";
        // An exponent of three digits may be beyond a double.
        return ("(length(" + digits + ") <= " + DOUBLE_DIGITS + " AND %1$s NOT GLOB '*E?[0-9][0-9][0-9]*'"
                        + " OR CAST(CAST(%1$s AS INTEGER) AS TEXT) = %1$s)")
                .formatted(column);
    }

    /** A value for a column of text. SQLite itself may give a short decimal's double 17 digits. */
    static String asText(String column) {
        String digits = "printf('%!." + DOUBLE_DIGITS + "g', " + column + ")";
        return "iif(typeof(" + column + ") = 'real' AND CAST(" + digits + " AS REAL) = " + column + ", " + digits + ", "
                + column + ")";
    }

    static UnaryOperator<Object> encoder(SqlType column, ColumnType component) {
        UnaryOperator<Object> scalar = scalar(column);
        return component instanceof ScalarType ? scalar : value -> scalar.apply(ExactValues.JSON.of(component, value));
    }

    private static UnaryOperator<Object> scalar(SqlType column) {
        return switch (column.name()) {
            case "int" -> value -> whole(value, column);
            case "real" -> value -> real(value, column);
            case "text" -> ExactValues::text;
            case "num" -> value -> numeric(value, column);
            default ->
                value -> value instanceof BigDecimal || value instanceof BigInteger || value instanceof String
                        ? ExactValues.text(value)
                        : numeric(value, column);
        };
    }

    private static Number whole(Object value, SqlType column) {
        Number whole = ExactValues.whole(value, column);
        if (whole instanceof BigInteger) {
            throw ExactValues.unfit(value, column, "SQLite's whole numbers have 64 bits; use a column of TEXT");
        }
        return whole;
    }

    private static double real(Object value, SqlType column) {
        double number = ExactValues.wide(value, column);
        if (Double.isNaN(number)) {
            throw ExactValues.unfit(value, column, "SQLite has no NaN; write null instead");
        }
        return number;
    }

    private static Object numeric(Object value, SqlType column) {
        if (value instanceof Double || value instanceof Float) {
            return real(value, column);
        } else if (value instanceof Boolean flag) {
            return flag ? 1L : 0L;
        } else if (value instanceof Number) {
            return longOrDouble(ExactValues.number(value), column);
        } else if (value instanceof Instant || value instanceof LocalDateTime) {
            return timeText(ExactTimes.utc(value, column));
        } else if (value instanceof LocalDate) {
            return timeText(value);
        } else if (value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
            return timeText(value instanceof ZonedDateTime time ? time.toOffsetDateTime() : value);
        } else if (value instanceof byte[]) {
            return value;
        }
        String text = ExactValues.text(value);
        BigDecimal number = ExactValues.number(text);
        if (number == null) {
            return text;
        }
        Number stored = longOrDouble(number, column);
        if (!stored.toString().equals(text)) {
            throw new BadValue("SQLite would turn " + ExactValues.shown(text) + " into the number " + stored
                    + ". Use a column of TEXT");
        }
        return stored;
    }

    /** With a space before the time of day, as CURRENT_TIMESTAMP has. */
    private static String timeText(Object time) {
        var text = new ByteOutput(TIME_BYTES);
        ValueText.write(time, text);
        int gap = ByteScan.indexOf('T', text.bytes, 0, text.position);
        if (gap >= 0) {
            text.bytes[gap] = ' ';
        }
        return Utf8.decodeAscii(text.bytes, 0, text.position);
    }

    private static Number longOrDouble(BigDecimal number, SqlType column) {
        BigDecimal shortest = number.stripTrailingZeros();
        if (shortest.scale() <= 0
                && (long) shortest.precision() - shortest.scale() <= LONG_DIGITS
                && shortest.toBigInteger().bitLength() < Long.SIZE) {
            return shortest.longValue();
        } else if (shortest.precision() > DOUBLE_DIGITS) {
            throw new BadValue("SQLite would keep only " + DOUBLE_DIGITS + " digits of " + ExactValues.shown(number)
                    + ". Round it, or use a column of TEXT, which a table gets if it is created with such a value");
        }
        return ExactValues.wide(number, column);
    }

    /** Adds two stored values, either of which may be null. Doubles are added as doubles only in a column of REAL. */
    static Object sum(Object old, Object added, SqlType column) {
        if (old == null || added == null) {
            return old == null ? added : old;
        } else if (column.name().equals("real")) {
            return real(ExactValues.wide(old, column) + ExactValues.wide(added, column), column);
        }
        BigDecimal sum = ExactValues.decimal(old, SqlType.ANY_SCALE, column)
                .add(ExactValues.decimal(added, SqlType.ANY_SCALE, column));
        if (column.name().equals("int") || column.name().equals("text") || added instanceof String) {
            return scalar(column).apply(sum);
        }
        return hasAllDigits(old) || hasAllDigits(added) ? (Object) sum.doubleValue() : longOrDouble(sum, column);
    }

    /** Whether it is a double that stands for no short decimal, so that rounding is in its nature. */
    private static boolean hasAllDigits(Object stored) {
        return stored instanceof Double number
                && BigDecimal.valueOf(number).stripTrailingZeros().precision() > DOUBLE_DIGITS;
    }
}
