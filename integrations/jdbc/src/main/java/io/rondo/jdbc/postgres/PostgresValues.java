package io.rondo.jdbc.postgres;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.TargetForm;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.write.ExactTimes;
import io.rondo.jdbc.write.ExactValues;
import io.rondo.jdbc.write.Server;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Makes values whose text PostgreSQL reads as the same values, in a session at UTC. The text has no type, so a String
 * fits any column that can read it, such as an enum or a range.
 */
final class PostgresValues {
    private static final int MAX_PLAIN_YEAR = 9999;
    static final int MAX_NAME_BYTES = 63;

    private static final Map<Class<?>, String> DECLARED = Map.of(
            UUID.class, "uuid",
            Duration.class, "interval",
            Period.class, "interval",
            OffsetTime.class, "timetz",
            OffsetDateTime.class, "timestamptz",
            ZonedDateTime.class, "timestamptz");

    private static final Map<Object, String> INFINITIES = Map.of(
            LocalDate.MAX, "infinity",
            LocalDate.MIN, "-infinity",
            LocalDateTime.MAX, "infinity",
            LocalDateTime.MIN, "-infinity",
            Instant.MAX, "infinity",
            Instant.MIN, "-infinity",
            OffsetDateTime.MAX, "infinity",
            OffsetDateTime.MIN, "-infinity");

    private PostgresValues() {}

    static String declare(ColumnType type) {
        if (type instanceof ListType list && list.element() instanceof ScalarType element) {
            return declare(element) + "[]";
        }
        if (!(type instanceof ScalarType scalar)) {
            return "jsonb";
        }
        return switch (scalar.kind()) {
            case BOOLEAN -> "boolean";
            case BYTE, SHORT -> "smallint";
            case INT -> "integer";
            case LONG -> "bigint";
            case FLOAT -> "real";
            case DOUBLE -> "double precision";
            case DECIMAL ->
                scalar.hasDeclaredDigits() ? "numeric(" + scalar.precision() + ", " + scalar.scale() + ")" : "numeric";
            case STRING -> "text";
            case BYTES -> "bytea";
            case DATE -> "date";
            case TIME -> "time";
            case INSTANT -> "timestamptz";
            case LOCAL_DATE_TIME -> "timestamp";
            case FORMATTED -> DECLARED.getOrDefault(scalar.javaClass(), "text");
        };
    }

    static UnaryOperator<Object> encoder(SqlType column, ColumnType component, Server server) throws SQLException {
        if (column.array() && component instanceof ListType list) {
            return array(column, list, server);
        }
        return column.array() ? ExactValues::text : element(column, component, server);
    }

    private static UnaryOperator<Object> array(SqlType column, ListType list, Server server) throws SQLException {
        boolean nested = list.element() instanceof ListType;
        UnaryOperator<Object> element =
                nested ? array(column, (ListType) list.element(), server) : element(column, list.element(), server);
        return value -> {
            StringJoiner array = new StringJoiner(column.name().equals("box") ? ";" : ",", "{", "}");
            for (Object each : list.elements(value)) {
                String text = each == null ? "NULL" : ScalarType.format(element.apply(each));
                array.add(
                        each == null || nested
                                ? text
                                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
            }
            return array.toString();
        };
    }

    private static UnaryOperator<Object> element(SqlType column, ColumnType component, Server server)
            throws SQLException {
        UnaryOperator<Object> scalar = scalar(column, server);
        return component instanceof ScalarType ? scalar : value -> scalar.apply(ExactValues.JSON.of(component, value));
    }

    private static UnaryOperator<Object> scalar(SqlType column, Server server) throws SQLException {
        int digits = column.size() < 0 ? ExactTimes.MICRO_DIGITS : column.size();
        boolean zoned = column.name().endsWith("with time zone");
        return switch (column.kind()) {
            case "smallint", "integer", "bigint" -> value -> ExactValues.whole(value, column);
            case "numeric" -> value -> decimal(TargetForm.withWords(value), column);
            case "real" -> value -> ExactValues.single(value, column);
            case "double" -> value -> ExactValues.wide(value, column);
            case "money" -> money(column, server);
            case "bit" -> value -> bits(value, column);
            case "bytea" -> value -> "\\x" + HexFormat.of().formatHex(ExactValues.bytes(value));
            case "date" -> value -> date(value, column);
            case "timestamp" -> value -> timestamp(value, digits, zoned, column);
            case "time" -> value -> time(value, digits, zoned, column);
            case "interval" -> value -> value instanceof Duration span ? interval(span, digits, column) : text(value);
            case "character" -> value -> withoutNul(ExactValues.limitedText(value, column));
            case "oid" -> value -> value instanceof byte[] ? ExactValues.whole(value, column) : text(value);
            case "name" -> value -> cutText(value, MAX_NAME_BYTES, column);
            case "\"char\"" -> value -> cutText(value, 1, column);
            default -> PostgresValues::text;
        };
    }

    private static String text(Object value) {
        return withoutNul(ExactValues.text(value));
    }

    private static String withoutNul(String text) {
        if (text.indexOf(0) >= 0) {
            throw new BadValue("a text has the character NUL, which PostgreSQL cannot hold. Remove it, or use bytea");
        }
        return text;
    }

    /** For the types that cut a longer text. */
    private static String cutText(Object value, int maxBytes, SqlType column) {
        String text = text(value);
        if (text.getBytes(StandardCharsets.UTF_8).length > maxBytes) {
            throw ExactValues.wrongKind(value, column);
        }
        return text;
    }

    /** The server's locale gives the digits and the decimal mark. In some, a point would separate thousands. */
    private static UnaryOperator<Object> money(SqlType column, Server server) throws SQLException {
        List<String> sample =
                server.rows("SELECT scale(1::money::numeric), 1.5::money").get(0);
        int scale = Integer.parseInt(sample.get(0));
        String mark = scale == 0 ? "." : sample.get(1).replaceAll("(?s)^[^1]*1|5.*", "");
        return value -> value instanceof String && ExactValues.number(value) == null
                ? text(value)
                : ExactValues.decimal(value, scale, column).toPlainString().replace(".", mark);
    }

    /** A number's digits would be taken for bits. */
    private static String bits(Object value, SqlType column) {
        if (value instanceof String text) {
            return text;
        } else if (value instanceof byte[] bytes) {
            return "x" + HexFormat.of().formatHex(bytes);
        }
        BigInteger number = new BigDecimal(ExactValues.whole(value, column).toString()).toBigInteger();
        if (value instanceof Long && column.size() == Long.SIZE && number.signum() < 0) {
            number = number.add(BigInteger.ONE.shiftLeft(Long.SIZE));
        }
        if (number.signum() < 0) {
            throw ExactValues.wrongKind(value, column);
        }
        String bits = number.toString(2);
        return column.name().equals("bit") ? "0".repeat(Math.max(0, column.size() - bits.length())) + bits : bits;
    }

    private static boolean hasPlainYear(LocalDate date) {
        return date.getYear() >= 1 && date.getYear() <= MAX_PLAIN_YEAR;
    }

    /** Java's year 0 is 1 BC. */
    private static String withEra(LocalDate date, String time) {
        int year = date.getYear();
        return String.format(
                Locale.ROOT,
                "%04d-%02d-%02d%s%s",
                year > 0 ? year : 1 - year,
                date.getMonthValue(),
                date.getDayOfMonth(),
                time,
                year > 0 ? "" : " BC");
    }

    private static Object date(Object value, SqlType column) {
        if (value instanceof LocalDate date && hasPlainYear(date)) {
            return date;
        } else if (INFINITIES.containsKey(value)) {
            return INFINITIES.get(value);
        }
        LocalDateTime time = ExactTimes.utc(value, column);
        return time == null
                ? ExactTimes.text(value, 0, false, column)
                : withEra(ExactTimes.date(time, value, column), "");
    }

    private static Object timestamp(Object value, int digits, boolean zoned, SqlType column) {
        if (INFINITIES.containsKey(value)) {
            return INFINITIES.get(value);
        }
        LocalDateTime time = ExactTimes.utc(value, column);
        if (time == null) {
            return ExactTimes.text(value, digits, zoned, column);
        }
        LocalDateTime cut = ExactTimes.cut(time, digits, value, column);
        return hasPlainYear(cut.toLocalDate()) ? cut : withEra(cut.toLocalDate(), " " + cut.toLocalTime());
    }

    private static Object time(Object value, int digits, boolean zoned, SqlType column) {
        if (value instanceof LocalTime time) {
            return ExactTimes.cut(time, digits, column);
        } else if (value instanceof OffsetTime time) {
            return zoned
                    ? OffsetTime.of(ExactTimes.cut(time.toLocalTime(), digits, column), time.getOffset())
                    : ExactTimes.cut(ExactTimes.utc(time), digits, column);
        } else if (ExactTimes.utc(value, column) != null) {
            throw ExactValues.wrongKind(value, column);
        }
        return ExactTimes.text(value, digits, zoned, column);
    }

    /** A type such as {@code interval day to hour} drops all smaller units. */
    private static String interval(Duration value, int digits, SqlType column) {
        Duration cut = ExactTimes.cut(value, digits, column);
        String smallest = column.name().substring(column.name().lastIndexOf(' ') + 1);
        Duration kept = switch (smallest) {
            case "interval", "second" -> cut;
            case "minute" -> Duration.ofMinutes(cut.toMinutes());
            case "hour" -> Duration.ofHours(cut.toHours());
            case "day" -> Duration.ofDays(cut.toDays());
            default -> Duration.ZERO;
        };
        if (!kept.equals(cut)) {
            throw ExactValues.rounded(value, column);
        }
        return smallest.equals("day") ? "P" + cut.toDays() + "D" : cut.toString();
    }

    private static Object decimal(Object value, SqlType column) {
        return ExactValues.isInfiniteOrNaN(value) ? value : ExactValues.decimal(value, column.scale(), column);
    }
}
