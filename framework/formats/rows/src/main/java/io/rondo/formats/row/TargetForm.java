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

    /** In the place of a pattern of bytes: the text is Base64, or like {@code \x01ff} or {@code 0x01ff}, and cannot be both. */
    private static final String BYTES = "<target bytes>";

    /** The same, but {@code 0x01} is one byte. */
    private static final String HEX_BYTES = "<target hex>";

    /** The same, but what can be Base64 is that. */
    private static final String BASE64_BYTES = "<target base64>";

    private static final Pattern MARKED_HEX = Pattern.compile("[0\\\\]x\\p{XDigit}*");
    private static final Pattern BARE_HEX = Pattern.compile("\\p{XDigit}+");
    private static final Pattern NULL = Pattern.compile("(?i:null)|\\\\N");

    /** Base64 hardly ever makes so many hexadecimal digits, apart from the AAA of leading zeros. */
    private static final int TELLING_DIGITS = 8;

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

    /** The pattern for a column of bytes with this sample; empty if that has only hexadecimal digits. */
    public static Optional<String> ofBytesLike(List<String> sample) {
        List<String> texts = sample.stream()
                .filter(text -> !text.isEmpty() && !NULL.matcher(text).matches())
                .toList();
        if (texts.isEmpty()) {
            return Optional.of(BYTES);
        } else if (texts.stream().allMatch(MARKED_HEX.asMatchPredicate())) {
            return Optional.of(HEX_BYTES);
        } else if (texts.stream().allMatch(BARE_HEX.asMatchPredicate())
                && texts.stream().mapToInt(TargetForm::hexDigits).sum() >= TELLING_DIGITS) {
            return Optional.empty();
        }
        long likeHex = texts.stream()
                .filter(text -> MARKED_HEX.matcher(text).matches() || hexDigits(text) >= TELLING_DIGITS)
                .count();
        return Optional.of(
                2 * likeHex < texts.size()
                                && texts.stream().allMatch(text -> base64(text).isPresent())
                        ? BASE64_BYTES
                        : BYTES);
    }

    private static int hexDigits(String text) {
        return BARE_HEX.matcher(text).matches() && !text.startsWith("AAA") ? text.length() : 0;
    }

    /** Base64 counts only as an encoder writes it, so that few other texts pass for it. */
    static TextParser ofBytes(String pattern) {
        return (text, style) -> {
            if (text.equals("0x")) { // MariaDB's client prints both so
                throw UnfitText.withOptions(
                        "may be null or no bytes. Write \\x for none, or give -D rondo.csv=null=0x");
            } else if (NULL.matcher(text).matches()) {
                throw UnfitText.withOptions("may mean null. If so, give -D 'rondo.csv=null=" + text
                        + "'. For Base64, give --type 'COLUMN=byte[]'");
            }
            Optional<byte[]> hex = StoredValues.hex(text.startsWith("0x") ? "\\" + text.substring(1) : text);
            Optional<byte[]> base64 = hex.isPresent() && pattern.equals(HEX_BYTES) ? Optional.empty() : base64(text);
            if (base64.isPresent()
                    && !pattern.equals(BASE64_BYTES)
                    && (hex.isPresent() || BARE_HEX.matcher(text).matches())) {
                throw UnfitText.withOptions("may be hexadecimal digits or Base64. Write digits like \\x01ff."
                        + " For Base64, give --type 'COLUMN=byte[]'");
            }
            return base64.or(() -> hex)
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
