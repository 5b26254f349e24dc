package io.rondo.formats.row;

import static io.rondo.formats.row.UnfitText.require;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads each scalar type from text. */
final class TextParsers {
    /** A text such as 1e999999999 would fill the memory as a BigInteger. */
    static final int MAX_EXPONENT = 1000;

    /** The time to parse a number grows with the square of its length. This allows all that PostgreSQL holds. */
    private static final int MAX_DIGITS = 150_000;

    private static final int LISTED_CONSTANTS = 20;

    private TextParsers() {}

    /** The parser for a class that is not primitive; empty if the class is no scalar type. */
    static Optional<TextParser> of(Class<?> type) {
        Function<String, Object> number = ofPlainNumbers(type);
        if (number != null) {
            boolean whole = type != Float.class && type != Double.class && type != BigDecimal.class;
            return Optional.of((text, style) -> number.apply(NumberTexts.plain(text, style, whole)));
        }
        Function<String, Object> other = type.isEnum() ? constants(type) : ofOthers(type);
        return other == null ? Optional.empty() : Optional.of((text, style) -> other.apply(text));
    }

    private static Function<String, Object> ofPlainNumbers(Class<?> type) {
        return switch (type.getTypeName()) {
            // Some writers print whole numbers as 1.0 or 1e3.
            case "java.lang.Byte" -> text -> decimal(text).byteValueExact();
            case "java.lang.Short" -> text -> decimal(text).shortValueExact();
            case "java.lang.Integer" -> text -> decimal(text).intValueExact();
            case "java.lang.Long" -> text -> decimal(text).longValueExact();
            case "java.lang.Float" -> text -> inRange(Float.valueOf(floatingPoint(text)), text);
            case "java.lang.Double" -> text -> inRange(Double.valueOf(floatingPoint(text)), text);
            case "java.math.BigDecimal" -> TextParsers::decimal;
            case "java.math.BigInteger" -> TextParsers::bigInteger;
            default -> null;
        };
    }

    private static Function<String, Object> ofOthers(Class<?> type) {
        return switch (type.getTypeName()) {
            case "java.lang.String" -> text -> text;
            case "java.lang.Boolean" -> TextParsers::bool;
            case "java.lang.Character" -> TextParsers::character;
            case "byte[]" ->
                text -> StoredValues.hex(text)
                        .orElseGet(() -> Base64.getDecoder().decode(text));
            case "java.util.UUID" -> TextParsers::uuid;
            case "java.net.URI" -> URI::create;
            case "java.time.LocalDate" -> TimeTexts::date;
            case "java.time.LocalTime" -> TimeTexts::time;
            case "java.time.Instant",
                    "java.time.LocalDateTime",
                    "java.time.OffsetDateTime",
                    "java.time.ZonedDateTime" -> fromTimestamp(type).compose(TimeTexts::timestamp);
            case "java.time.OffsetTime" -> OffsetTime::parse;
            case "java.time.Duration" -> DurationTexts::parse;
            case "java.time.Period" -> Period::parse;
            case "java.time.Year" -> text -> Year.of(Integer.parseInt(text));
            case "java.time.YearMonth" -> TimeTexts::month;
            case "java.time.MonthDay" -> MonthDay::parse;
            case "java.time.ZoneId" -> ZoneId::of;
            case "java.time.ZoneOffset" -> ZoneOffset::of;
            default -> null;
        };
    }

    /** Converts a timestamp into a class; null unless that is one of dates or timestamps. */
    static Function<ZonedDateTime, Object> fromTimestamp(Class<?> type) {
        if (type == LocalDate.class) {
            return TimeTexts::day;
        } else if (type == Instant.class) {
            return ZonedDateTime::toInstant;
        } else if (type == LocalDateTime.class) {
            return time -> LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC);
        } else if (type == OffsetDateTime.class) {
            return ZonedDateTime::toOffsetDateTime;
        }
        return type == ZonedDateTime.class ? time -> time : null;
    }

    /** The text without the white space around it, which may be the non-breaking kind of spreadsheets and web pages. */
    static String stripped(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (end > start && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    static boolean isSpace(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    /** An equal name wins. Otherwise "in progress" finds IN_PROGRESS, unless it would find another constant too. */
    private static Function<String, Object> constants(Class<?> type) {
        Map<String, Object> byName = new HashMap<>();
        Map<String, Optional<Object>> byLooseName = new HashMap<>();
        Object[] constants = type.getEnumConstants();
        for (Object constant : constants) {
            String name = ((Enum<?>) constant).name();
            byName.put(name, constant);
            byLooseName.merge(loose(name), Optional.of(constant), (one, other) -> Optional.empty());
        }
        String advice = Arrays.stream(constants)
                .limit(LISTED_CONSTANTS)
                .map(ScalarType::format)
                .collect(Collectors.joining(
                        ", ", "Its constants are ", constants.length > LISTED_CONSTANTS ? " and more" : ""));
        return text -> {
            Object constant = byName.get(text);
            return constant != null
                    ? constant
                    : byLooseName.getOrDefault(loose(text), Optional.empty()).orElseThrow(() -> new UnfitText(advice));
        };
    }

    private static String loose(String name) {
        return name.toUpperCase(Locale.ROOT).replace(' ', '_').replace('-', '_');
    }

    private static boolean bool(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1" -> true;
            case "false", "f", "no", "n", "off", "0" -> false;
            // A spreadsheet saves them in its own language.
            case "wahr", "vrai", "verdadero", "verdadeiro", "vero", "waar" -> true;
            case "falsch", "faux", "falso", "onwaar" -> false;
            default -> throw new UnfitText("Write true or false, yes or no, 1 or 0");
        };
    }

    private static char character(String text) {
        require(text.length() == 1);
        return text.charAt(0);
    }

    /** Java reads 5d and 5f as numbers, and does not read inf and nan, which others write. */
    private static String floatingPoint(String text) {
        if (!text.isEmpty() && !Character.isLetter(text.charAt(text.length() - 1))) {
            require(mayBeDecimal(text) || text.contains("0x") || text.contains("0X"));
            return text;
        }
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "nan", "-nan" -> "NaN";
            case "inf", "+inf", "infinity", "+infinity" -> "Infinity";
            case "-inf", "-infinity" -> "-Infinity";
            default -> throw new UnfitText(null);
        };
    }

    /** Java reads digits beyond the type's range as infinity. */
    private static Number inRange(Number number, String text) {
        require(!Double.isInfinite(number.doubleValue()) || Character.isLetter(text.charAt(text.length() - 1)));
        return number;
    }

    static BigDecimal decimal(String text) {
        require(text.length() <= MAX_DIGITS && mayBeDecimal(text));
        return new BigDecimal(text);
    }

    /** Spares most bad texts the JDK's exception, whose stack trace takes longer than reading many rows. */
    private static boolean mayBeDecimal(String text) {
        boolean digits = false;
        for (int i = 0; i < text.length(); i++) {
            if (Character.isDigit(text.charAt(i))) {
                digits = true;
            } else if ("+-.eE".indexOf(text.charAt(i)) < 0) {
                return false;
            }
        }
        return digits;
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
}
