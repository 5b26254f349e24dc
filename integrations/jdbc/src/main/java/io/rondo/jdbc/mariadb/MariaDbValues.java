package io.rondo.jdbc.mariadb;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.write.ExactTimes;
import io.rondo.jdbc.write.ExactValues;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.Locale;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Makes the parameters that MariaDB stores as the same values. Times go as text, which no driver shifts. */
final class MariaDbValues {
    /** InnoDB's 3,072 bytes of a key, in characters of four bytes and less room for columns that are no text. */
    private static final int KEY_CHARS = 720;

    private static final int UUID_BYTES = 16;
    private static final int FIRST_YEAR = 1901;
    private static final int MAX_YEAR = 9999;

    private MariaDbValues() {}

    /** @param collation one by which only equal texts are equal, as in the job */
    static String declare(ColumnType type, int keyColumns, String collation) {
        String text = (keyColumns == 0 ? "LONGTEXT" : "VARCHAR(" + KEY_CHARS / keyColumns + ")")
                + " CHARACTER SET utf8mb4 COLLATE " + collation;
        if (!(type instanceof ScalarType scalar)) {
            return text;
        }
        return switch (scalar.kind()) {
            case BOOLEAN -> "BOOLEAN";
            case BYTE -> "TINYINT";
            case SHORT -> "SMALLINT";
            case INT -> "INT";
            case LONG -> "BIGINT";
            case FLOAT -> "FLOAT";
            case DOUBLE -> "DOUBLE";
            case DECIMAL -> "DECIMAL(" + scalar.precision() + ", " + scalar.scale() + ")";
            case BYTES -> keyColumns == 0 ? "LONGBLOB" : "VARBINARY(" + KEY_CHARS / keyColumns + ")";
            case DATE -> "DATE";
            case TIME -> "TIME(6)";
            case INSTANT, LOCAL_DATE_TIME -> "DATETIME(6)"; // TIMESTAMP ends in 2038
            case STRING -> text;
            case FORMATTED ->
                scalar.javaClass() == UUID.class
                        ? "CHAR(36)"
                        : scalar.javaClass() == OffsetDateTime.class ? "DATETIME(6)" : text;
        };
    }

    static UnaryOperator<Object> encoder(SqlType column, ColumnType component) {
        UnaryOperator<Object> scalar = scalar(column);
        return component instanceof ScalarType ? scalar : value -> scalar.apply(ExactValues.JSON.of(component, value));
    }

    private static UnaryOperator<Object> scalar(SqlType column) {
        int digits = Math.max(0, column.size());
        return switch (column.kind()) {
            case "tinyint", "smallint", "mediumint", "int", "bigint" -> value -> ExactValues.whole(value, column);
            case "decimal" -> value -> ExactValues.decimal(value, column.scale(), column);
            case "float" -> value -> (double) ExactValues.single(finite(value, column), column);
            case "double" -> value -> ExactValues.wide(finite(value, column), column);
            case "bit" -> value -> bits(value, column);
            case "binary" -> value -> fixedBytes(value, column);
            case "varbinary", "tinyblob", "blob", "mediumblob", "longblob" -> ExactValues::bytes;
            case "year" -> value -> year(value, column);
            case "date", "datetime", "timestamp" -> value -> timestamp(value, digits, column);
            case "time" -> value -> time(value, digits, column);
            case "char" -> value -> paddedText(value, column);
            case "varchar" -> value -> ExactValues.limitedText(value, column);
            case "enum", "set" -> value -> member(value, column);
            default -> ExactValues::text;
        };
    }

    /** A type such as {@code DOUBLE(8, 2)} also rounds. */
    private static Object finite(Object value, SqlType column) {
        if (ExactValues.isInfiniteOrNaN(value)) {
            throw ExactValues.unfit(value, column, "MariaDB has only finite numbers; write null instead");
        } else if (column.scale() != SqlType.ANY_SCALE) {
            ExactValues.decimal(value, column.scale(), column);
        }
        return value;
    }

    /** Text would be taken for the bits of its characters. */
    private static Object bits(Object value, SqlType column) {
        if (value instanceof String text) {
            if (!text.matches("[01]+")) {
                throw ExactValues.wrongKind(value, column);
            }
            return new BigInteger(text, 2);
        }
        return value instanceof byte[] ? value : ExactValues.whole(value, column);
    }

    /** Fewer bytes would be filled up with zeros. */
    private static byte[] fixedBytes(Object value, SqlType column) {
        byte[] bytes = value instanceof UUID id && column.size() == UUID_BYTES
                ? ByteBuffer.allocate(UUID_BYTES)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array()
                : ExactValues.bytes(value);
        if (bytes.length != column.size()) {
            throw ExactValues.unfit(value, column, "Give exactly " + column.size() + " bytes, or use VARBINARY");
        }
        return bytes;
    }

    private static String paddedText(Object value, SqlType column) {
        String text = ExactValues.limitedText(value, column);
        if (text.endsWith(" ")) {
            throw ExactValues.unfit(value, column, "Remove the spaces at its end, or use VARCHAR");
        }
        return text;
    }

    /** A number that is no member would be taken for the place of one. */
    private static String member(Object value, SqlType column) {
        String text = ExactValues.text(value);
        if (ExactValues.number(text) != null && !column.text().contains("'" + text + "'")) {
            throw ExactValues.wrongKind(value, column);
        }
        return text;
    }

    /** 24 would become 2024. */
    private static Number year(Object value, SqlType column) {
        Number year = ExactValues.whole(value, column);
        if (year.longValue() != 0 && year.longValue() < FIRST_YEAR) {
            throw ExactValues.wrongKind(value, column);
        }
        return year;
    }

    private static String timestamp(Object value, int digits, SqlType column) {
        LocalDateTime time = ExactTimes.utc(value, column);
        if (time == null) {
            return ExactTimes.text(value, digits, false, column);
        } else if (time.getYear() < 0 || time.getYear() > MAX_YEAR) {
            throw ExactValues.unfit(value, column, "Its years go from 0 to " + MAX_YEAR);
        }
        return column.name().equals("date")
                ? ExactTimes.date(time, value, column).toString()
                : ScalarType.format(ExactTimes.cut(time, digits, value, column)).replace('T', ' ');
    }

    private static String time(Object value, int digits, SqlType column) {
        if (value instanceof LocalTime time) {
            return ScalarType.format(ExactTimes.cut(time, digits, column));
        } else if (value instanceof OffsetTime time) {
            return time(ExactTimes.utc(time), digits, column);
        } else if (value instanceof Duration duration) {
            Duration span = ExactTimes.cut(duration, digits, column).abs();
            return String.format(
                    Locale.ROOT,
                    "%s%02d:%02d:%02d.%06d",
                    duration.isNegative() ? "-" : "",
                    span.toHours(),
                    span.toMinutesPart(),
                    span.toSecondsPart(),
                    span.toNanosPart() / 1000);
        }
        return ExactTimes.text(value, digits, false, column);
    }
}
