package io.rondo.jdbc.postgres;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.ScalarType.Kind;
import io.rondo.jdbc.read.ValueReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads values as PostgreSQL prints them under the settings of {@link PostgresReading#begin}. */
final class PostgresTexts {
    private static final Pattern INTERVAL =
            Pattern.compile("(?:(?<years>[+-]?\\d+) years? ?)?(?:(?<months>[+-]?\\d+) mons? ?)?"
                    + "(?:(?<days>[+-]?\\d+) days? ?)?"
                    + "(?:(?<sign>[+-]?)(?<hours>\\d+):(?<minutes>\\d\\d):(?<seconds>[\\d.]+))?");

    /** The values for -infinity and infinity. */
    private static final Map<Class<?>, List<Object>> INFINITIES = Map.of(
            LocalDate.class, List.of(LocalDate.MIN, LocalDate.MAX),
            LocalDateTime.class, List.of(LocalDateTime.MIN, LocalDateTime.MAX),
            Instant.class, List.of(Instant.MIN, Instant.MAX),
            OffsetDateTime.class, List.of(OffsetDateTime.MIN, OffsetDateTime.MAX),
            String.class, List.of("-infinity", "infinity"));

    private static final String BEFORE_CHRIST = " BC";

    private PostgresTexts() {}

    /** A value that {@link ScalarType#convert} takes. Throws a {@link DateTimeException} if a time does not fit. */
    static Object value(String text, String typeName, ScalarType wanted) {
        boolean asText = wanted.kind() == Kind.STRING;
        return switch (typeName) {
            case "bool" -> text.equals("t");
            case "int2", "int4", "int8", "oid", "smallserial", "serial", "bigserial" -> Long.valueOf(text);
            case "float4" -> Float.valueOf(text);
            case "float8" -> Double.valueOf(text);
            case "numeric", "money" -> asText ? text : number(text);
            case "bytea" -> HexFormat.of().parseHex(text, "\\x".length(), text.length());
            case "bit", "varbit" -> bits(text, wanted);
            case "date", "timestamp", "timestamptz" -> timestamp(text, wanted);
            case "time" ->
                wanted.javaClass() == Duration.class || (asText && text.startsWith("24"))
                        ? text
                        : LocalTime.parse(text);
            case "timetz" -> asText && text.startsWith("24") ? text : offsetTime(text);
            case "interval" -> asText ? text : interval(text, wanted);
            default -> text;
        };
    }

    /** NaN and the infinities are doubles. */
    private static Object number(String text) {
        return Character.isDigit(text.charAt(text.length() - 1)) ? new BigDecimal(text) : Double.valueOf(text);
    }

    private static Object bits(String text, ScalarType wanted) {
        if (wanted.kind() == Kind.STRING) {
            return text;
        }
        BigInteger number = new BigInteger("0" + text, 2);
        return wanted.kind() == Kind.BYTES ? ValueReader.bytes(number, text.length()) : number;
    }

    private static Object timestamp(String text, ScalarType wanted) {
        if (text.endsWith("infinity")) {
            if (!INFINITIES.containsKey(wanted.javaClass())) {
                throw new DateTimeException(text);
            }
            return INFINITIES.get(wanted.javaClass()).get(text.startsWith("-") ? 0 : 1);
        }
        int end = text.length() - (text.endsWith(BEFORE_CHRIST) ? BEFORE_CHRIST.length() : 0);
        int dash = text.indexOf('-');
        int year = Integer.parseInt(text, 0, dash, 10);
        int dateEnd = dash + "-MM-DD".length();
        LocalDate date = LocalDate.of(
                end < text.length() ? 1 - year : year,
                Integer.parseInt(text, dash + 1, dash + 3, 10),
                Integer.parseInt(text, dash + 4, dateEnd, 10));
        if (dateEnd == end) {
            return date;
        }
        String time = text.substring(dateEnd + 1, end);
        return offsetIn(time) < 0
                ? date.atTime(LocalTime.parse(time))
                : date.atTime(offsetTime(time)).toInstant();
    }

    private static int offsetIn(String time) {
        return Math.max(time.indexOf('+'), time.indexOf('-'));
    }

    private static OffsetTime offsetTime(String text) {
        int offset = offsetIn(text);
        return OffsetTime.of(LocalTime.parse(text.substring(0, offset)), ZoneOffset.of(text.substring(offset)));
    }

    /** A day is 24 hours, as PostgreSQL compares them. A month has no length, and a Period no time. */
    private static Object interval(String text, ScalarType wanted) {
        Matcher parts = INTERVAL.matcher(text);
        if (!parts.matches()) {
            throw new DateTimeException(text);
        }
        Period period = Period.of(part(parts, "years"), part(parts, "months"), part(parts, "days"));
        Duration time = parts.group("hours") == null
                ? Duration.ZERO
                : Duration.parse(parts.group("sign") + "PT" + parts.group("hours") + "H" + parts.group("minutes") + "M"
                        + parts.group("seconds") + "S");
        if (wanted.javaClass() == Period.class && time.isZero()) {
            return period;
        } else if (wanted.javaClass() == Duration.class && period.toTotalMonths() == 0) {
            return time.plusDays(part(parts, "days"));
        }
        throw new DateTimeException(text);
    }

    private static int part(Matcher parts, String name) {
        return parts.group(name) == null ? 0 : Integer.parseInt(parts.group(name));
    }

    /** An array as a list of texts and nulls, or of such lists. */
    static List<Object> array(String text, char delimiter) {
        if (!text.startsWith("{")) {
            throw new BadValue("the array does not begin at index 1, which a list cannot tell. Declare it as String");
        }
        List<Object> elements = new ArrayList<>();
        addElements(text, 1, delimiter, elements);
        return elements;
    }

    /** Returns the index after the closing brace. */
    private static int addElements(String text, int start, char delimiter, List<Object> elements) {
        int at = start;
        while (text.charAt(at) != '}') {
            StringBuilder element = new StringBuilder();
            if (text.charAt(at) == delimiter) {
                at++;
            } else if (text.charAt(at) == '{') {
                List<Object> inner = new ArrayList<>();
                at = addElements(text, at + 1, delimiter, inner);
                elements.add(inner);
            } else if (text.charAt(at) == '"') {
                for (at++; text.charAt(at) != '"'; at++) {
                    at += text.charAt(at) == '\\' ? 1 : 0;
                    element.append(text.charAt(at));
                }
                at++;
                elements.add(element.toString());
            } else {
                for (; text.charAt(at) != delimiter && text.charAt(at) != '}'; at++) {
                    element.append(text.charAt(at));
                }
                elements.add("NULL".contentEquals(element) ? null : element.toString());
            }
        }
        return at + 1;
    }
}
