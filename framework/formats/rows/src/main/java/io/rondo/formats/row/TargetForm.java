package io.rondo.formats.row;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How a {@link Lossless} column is read whose type is a target's, and no guess. Such a column takes every spelling of a value,
 * such as {@code yes} or {@code 1,500.00}, but nothing is rounded, and no word becomes null. A schema has the form in the place
 * of a pattern. It serves Rondo's own modules, and is no part of the API.
 *
 * @param asInSql whether offsets and nanoseconds pass too, as they do in a database's sink
 * @param infinite whether dates and timestamps may be "infinity" and "-infinity", and decimals also "NaN"
 */
public record TargetForm(boolean asInSql, boolean infinite) {
    /** In the place of a String's pattern: the text is JSON. A file of JSON has the value itself, so a string's text has its quotes. */
    public static final String DOCUMENT = "<target json>";

    /** The same for a document that a copy writes as plain text. */
    public static final String DOCUMENT_AS_TEXT = "<target json as text>";

    /** In the place of a String's pattern: the sample has had no value, so values of all kinds are read as text. */
    public static final String UNSEEN = "<target unseen>";

    /** In the place of a String's pattern: the text is a time, which a database's sink reads. */
    public static final String TIME = "<target time>";

    /** In the place of a pattern of bytes: the text is Base64, or like {@code \x01ff} or {@code 0x01ff}. Base64 comes first. */
    public static final String BYTES = "<target bytes>";

    /** The same, but {@code 0x01} is one byte and not Base64. */
    public static final String HEX_BYTES = "<target hex>";

    private static final String START = "<target";
    private static final Pattern FRACTION_OR_GROUP = Pattern.compile("[+-]?\\d+,\\d{3}");
    private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?infinity");
    private static final Map<Class<?>, List<Object>> INFINITIES = Map.of(
            LocalDate.class, List.of(LocalDate.MIN, LocalDate.MAX),
            LocalDateTime.class, List.of(LocalDateTime.MIN, LocalDateTime.MAX),
            Instant.class, List.of(Instant.MIN, Instant.MAX));

    private static final Pattern NOT_FINITE = Pattern.compile("(?i)-?nan|[+-]?inf(inity)?");

    /** Decimals with this scale lie beyond PostgreSQL's range, so -1, 0 and 1 can stand for its three words. */
    private static final int SCALE_OF_WORDS = -1_000_000;

    /** The word for which a parsed decimal stands, or else the value itself. */
    public static Object withWords(Object value) {
        return value instanceof BigDecimal number
                        && number.scale() == SCALE_OF_WORDS
                        && number.unscaledValue().abs().bitLength() <= 1
                ? List.of("-Infinity", "NaN", "Infinity").get(number.signum() + 1)
                : value;
    }

    static Optional<TargetForm> of(String pattern) {
        return pattern.startsWith(START)
                ? Optional.of(new TargetForm(pattern.contains(" sql"), pattern.contains(" infinite")))
                : Optional.empty();
    }

    public String pattern() {
        return START + (asInSql ? " sql" : "") + (infinite ? " infinite" : "") + ">";
    }

    TextParser parser(Class<?> type, TextParser usual) {
        TextParser plain = Number.class.isAssignableFrom(type) ? DeclaredForms.withoutCodes(type, usual) : usual;
        return (text, style) -> {
            if (infinite
                    && INFINITIES.containsKey(type)
                    && INFINITY.matcher(text).matches()) {
                return INFINITIES.get(type).get(text.startsWith("-") ? 0 : 1);
            } else if (infinite
                    && type == BigDecimal.class
                    && NOT_FINITE.matcher(text).matches()) {
                boolean isNaN = text.toLowerCase(Locale.ROOT).endsWith("nan");
                return BigDecimal.valueOf(isNaN ? 0 : text.startsWith("-") ? -1 : 1, SCALE_OF_WORDS);
            }
            if (Number.class.isAssignableFrom(type) && Losses.hasLeadingZero(text)) {
                var unused = usual.parse(text, style); // refuses what is no number at all
                throw UnfitText.withOptions(
                        "would lose its leading zero. To keep it, make the target's column one of text. To drop it, give --type COLUMN="
                                + type.getSimpleName());
            }
            Object value = plain.parse(text, style);
            UnfitText.require(!changes(text, style, value));
            return value;
        };
    }

    /** Base64 counts only as an encoder writes it, so that few other texts pass for it. */
    static TextParser ofBytes(boolean hexFirst) {
        return (text, style) -> {
            if (text.equals("0x")) { // MariaDB's client prints both so
                throw UnfitText.withOptions(
                        "may be null or no bytes. Write \\x for none, or give -D rondo.csv=null=0x");
            }
            Optional<byte[]> hex = StoredValues.hex(text.startsWith("0x") ? "\\" + text.substring(1) : text);
            return (hexFirst ? hex.or(() -> base64(text)) : base64(text).or(() -> hex))
                    .orElseThrow(
                            () -> UnfitText.withOptions(
                                    "is neither Base64 nor like \\x01ff or 0x01ff. To store the text itself, give --type COLUMN=String"));
        };
    }

    private static Optional<byte[]> base64(String text) {
        String joined = text.replace("\n", "").replace("\r", "");
        try {
            return Optional.of(Base64.getDecoder().decode(joined))
                    .filter(bytes -> Base64.getEncoder().encodeToString(bytes).equals(joined));
        } catch (IllegalArgumentException otherLetters) {
            return Optional.empty();
        }
    }

    private boolean changes(String text, NumberStyle style, Object value) {
        if (value instanceof Float single) {
            return Float.isFinite(single) && rounds(new BigDecimal(NumberTexts.plain(text, style, false)), single);
        } else if (value instanceof Double) {
            return Losses.changes(text, style, value);
        } else if (value instanceof Number
                && style == NumberStyle.USUAL
                && !(value instanceof BigDecimal)
                && FRACTION_OR_GROUP.matcher(text).matches()) {
            // The target's whole numbers may be no more than the first day's guess.
            throw UnfitText.ambiguous("The comma may be a decimal mark");
        }
        return !asInSql
                && (value instanceof LocalDateTime ? Losses.changes(text, style, value) : Losses.hasNanos(value));
    }

    private static boolean rounds(BigDecimal written, float value) {
        return new BigDecimal(Float.toString(value)).compareTo(written) != 0 && Losses.rounds(written, value);
    }
}
