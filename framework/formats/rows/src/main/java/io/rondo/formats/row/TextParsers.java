package io.rondo.formats.row;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Reads each scalar type from text. */
final class TextParsers {
    /** A text such as 1e999999999 would fill the memory as a BigInteger. */
    private static final int MAX_EXPONENT = 1000;

    /** The time to parse a number grows with the square of its length. This allows all that PostgreSQL holds. */
    private static final int MAX_DIGITS = 150_000;

    private TextParsers() {}

    /** The parser for a class that is not primitive; empty if the class is no scalar type. */
    static Optional<Function<String, Object>> of(Class<?> type) {
        if (type.isEnum()) {
            return Optional.of(constants(type));
        }
        Function<String, Object> parser =
                switch (type.getTypeName()) {
                    case "java.lang.String" -> text -> text;
                    case "java.lang.Boolean" -> TextParsers::bool;
                    case "java.lang.Character" -> TextParsers::character;
                    // Some writers print whole numbers as 1.0 or 1e3.
                    case "java.lang.Byte" -> text -> decimal(text).byteValueExact();
                    case "java.lang.Short" -> text -> decimal(text).shortValueExact();
                    case "java.lang.Integer" -> text -> decimal(text).intValueExact();
                    case "java.lang.Long" -> text -> decimal(text).longValueExact();
                    case "java.lang.Float" -> text -> inRange(Float.valueOf(floatingPoint(text)), text);
                    case "java.lang.Double" -> text -> inRange(Double.valueOf(floatingPoint(text)), text);
                    case "java.math.BigDecimal" -> TextParsers::decimal;
                    case "java.math.BigInteger" -> TextParsers::bigInteger;
                    case "byte[]" -> Base64.getDecoder()::decode;
                    case "java.util.UUID" -> TextParsers::uuid;
                    case "java.time.LocalDate" -> LocalDate::parse;
                    case "java.time.LocalTime" -> LocalTime::parse;
                    case "java.time.Instant" -> text -> timestamp(text).toInstant();
                    case "java.time.LocalDateTime" ->
                        text -> LocalDateTime.ofInstant(timestamp(text).toInstant(), ZoneOffset.UTC);
                    case "java.time.OffsetDateTime" -> text -> timestamp(text).toOffsetDateTime();
                    case "java.time.ZonedDateTime" -> TextParsers::timestamp;
                    case "java.time.OffsetTime" -> OffsetTime::parse;
                    case "java.time.Duration" -> Duration::parse;
                    case "java.time.Period" -> Period::parse;
                    case "java.time.Year" -> text -> Year.of(Integer.parseInt(text));
                    case "java.time.YearMonth" -> YearMonth::parse;
                    case "java.time.MonthDay" -> MonthDay::parse;
                    case "java.time.ZoneId" -> ZoneId::of;
                    case "java.time.ZoneOffset" -> ZoneOffset::of;
                    default -> null;
                };
        return Optional.ofNullable(parser);
    }

    private static Function<String, Object> constants(Class<?> type) {
        Map<String, Object> byName = new HashMap<>();
        for (Object constant : type.getEnumConstants()) {
            byName.put(((Enum<?>) constant).name(), constant);
        }
        return text -> {
            Object constant = byName.get(text);
            require(constant != null);
            return constant;
        };
    }

    private static boolean bool(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0" -> false;
            default -> throw new IllegalArgumentException();
        };
    }

    private static char character(String text) {
        require(text.length() == 1);
        return text.charAt(0);
    }

    /** Java reads 5d and 5f as numbers, and does not read inf and nan, which others write. */
    private static String floatingPoint(String text) {
        if (text.isEmpty() || !Character.isLetter(text.charAt(text.length() - 1))) {
            return text;
        }
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "nan", "-nan" -> "NaN";
            case "inf", "+inf", "infinity", "+infinity" -> "Infinity";
            case "-inf", "-infinity" -> "-Infinity";
            default -> throw new IllegalArgumentException();
        };
    }

    /** Java reads digits beyond the type's range as infinity. */
    private static Number inRange(Number number, String text) {
        require(!Double.isInfinite(number.doubleValue()) || Character.isLetter(text.charAt(text.length() - 1)));
        return number;
    }

    private static BigDecimal decimal(String text) {
        require(text.length() <= MAX_DIGITS);
        return new BigDecimal(text);
    }

    private static BigInteger bigInteger(String text) {
        BigDecimal number = decimal(text);
        require(Math.abs((long) number.scale()) <= MAX_EXPONENT);
        return number.toBigIntegerExact();
    }

    private static UUID uuid(String text) {
        UUID uuid = UUID.fromString(text);
        require(uuid.toString().equalsIgnoreCase(text)); // fromString takes one that was cut short
        return uuid;
    }

    private static ZonedDateTime timestamp(String text) {
        String iso =
                text.replace(" UTC", "Z").replace(" +", "+").replace(" -", "-").replace(' ', 'T');
        int time = iso.indexOf('T');
        if (time < 0) {
            return LocalDate.parse(iso).atStartOfDay(ZoneOffset.UTC);
        }
        if (iso.endsWith("]")) {
            return ZonedDateTime.parse(iso);
        }
        int offset = Math.max(iso.indexOf('Z', time), Math.max(iso.indexOf('+', time), iso.indexOf('-', time)));
        return offset < 0
                ? LocalDateTime.parse(iso).atZone(ZoneOffset.UTC)
                : LocalDateTime.parse(iso.substring(0, offset)).atZone(ZoneOffset.of(iso.substring(offset)));
    }

    /** {@link ScalarType#parse} supplies the message. */
    private static void require(boolean valid) {
        if (!valid) {
            throw new IllegalArgumentException();
        }
    }
}
