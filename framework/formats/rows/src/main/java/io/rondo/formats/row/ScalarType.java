package io.rondo.formats.row;

import io.rondo.engine.data.codec.DataType;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A type without parts. It converts what files and databases hold into its Java class; what does not fit is a
 * {@link BadValue}.
 */
public final class ScalarType implements ColumnType {
    /** How formats with types store the values. */
    public enum Kind {
        BOOLEAN,
        BYTE,
        SHORT,
        INT,
        LONG,
        FLOAT,
        DOUBLE,
        /** BigDecimal and BigInteger. */
        DECIMAL,
        STRING,
        BYTES,
        DATE,
        TIME,
        INSTANT,
        LOCAL_DATE_TIME,
        /** Types that are stored as {@link ScalarType#format} writes them, such as enums, UUID and Duration. */
        FORMATTED
    }

    /** Where a type comes from. Only the author of a record can follow advice on annotations. */
    enum Origin {
        RECORD,
        SCHEMA,
        /** See {@link Lossless}. */
        INFERENCE
    }

    static final int DEFAULT_PRECISION = 38;
    static final int DEFAULT_SCALE = 18;
    private static final Map<Class<?>, Kind> KINDS = Map.ofEntries(
            Map.entry(Boolean.class, Kind.BOOLEAN),
            Map.entry(Byte.class, Kind.BYTE),
            Map.entry(Short.class, Kind.SHORT),
            Map.entry(Integer.class, Kind.INT),
            Map.entry(Long.class, Kind.LONG),
            Map.entry(Float.class, Kind.FLOAT),
            Map.entry(Double.class, Kind.DOUBLE),
            Map.entry(BigDecimal.class, Kind.DECIMAL),
            Map.entry(BigInteger.class, Kind.DECIMAL),
            Map.entry(String.class, Kind.STRING),
            Map.entry(byte[].class, Kind.BYTES),
            Map.entry(LocalDate.class, Kind.DATE),
            Map.entry(LocalTime.class, Kind.TIME),
            Map.entry(Instant.class, Kind.INSTANT),
            Map.entry(LocalDateTime.class, Kind.LOCAL_DATE_TIME));

    /** How R, pandas, spreadsheets and databases print a missing value. A dash is not among them, since it may be 0. */
    private static final Set<String> NO_VALUE =
            Set.of("na", "n/a", "n.a.", "#n/a", "#na", "<na>", "nan", "nat", "null", "(null)", "none", "nil", "\\n");

    private final Class<?> declared;
    private final Class<?> javaClass;
    private final Kind kind;
    private final String pattern;
    private final TextParser parser;

    /** The parser for the text of a value that is no text, to which a pattern of numbers does not apply. */
    private final TextParser typedParser;

    private final boolean isKey;
    private final boolean strict;

    /** Whether a {@link TargetForm} decides which texts lose nothing. */
    private final boolean ofTarget;

    private final boolean isDocument;
    private final boolean isTimeText;
    private final Origin origin;
    private final int precision;
    private final int scale;
    private final boolean hasDeclaredDigits;

    /**
     * Throws an IllegalArgumentException if the column's pattern or unit does not suit the type.
     *
     * @param digits null for the default
     * @param column null for the default
     * @param isKey whether the values are keys of a map, for which no text means null
     */
    ScalarType(Class<?> declared, TextParser usual, Decimal digits, Column column, boolean isKey, Origin origin) {
        this.origin = origin;
        this.declared = declared;
        this.javaClass = DataType.of(declared).type();
        this.kind = KINDS.getOrDefault(javaClass, Kind.FORMATTED);
        Optional<TargetForm> form = column == null ? Optional.empty() : TargetForm.of(column.pattern());
        this.ofTarget = form.isPresent();
        this.isDocument = ofTarget
                && (column.pattern().equals(TargetForm.DOCUMENT)
                        || column.pattern().equals(TargetForm.DOCUMENT_AS_TEXT));
        this.isTimeText = ofTarget && column.pattern().equals(TargetForm.TIME);
        this.pattern = column == null || ofTarget ? "" : column.pattern();
        this.isKey = isKey;
        this.strict = column != null && column.strict();
        TextParser checked = ofTarget
                ? form.get().parser(javaClass, kind == Kind.BYTES ? TargetForm.ofBytes(column.pattern()) : usual)
                : strict ? DeclaredForms.withoutCodes(javaClass, usual) : usual;
        TextParser patterned = pattern.isEmpty() ? checked : DeclaredForms.withPattern(javaClass, pattern, checked);
        this.parser = column == null || column.unit() == ChronoUnit.FOREVER
                ? patterned
                : DeclaredForms.withUnit(javaClass, column.unit(), patterned);
        this.typedParser = Number.class.isAssignableFrom(javaClass) ? checked : parser;
        this.hasDeclaredDigits = digits != null;
        this.precision = digits == null ? DEFAULT_PRECISION : digits.precision();
        this.scale = digits != null ? digits.scale() : javaClass == BigDecimal.class ? DEFAULT_SCALE : 0;
    }

    private ScalarType(ScalarType other, int precision, int scale, boolean isDocument) {
        this.declared = other.declared;
        this.javaClass = other.javaClass;
        this.kind = other.kind;
        this.pattern = other.pattern;
        this.isKey = other.isKey;
        this.strict = other.strict;
        this.ofTarget = other.ofTarget;
        this.isDocument = isDocument;
        this.isTimeText = other.isTimeText;
        this.origin = other.origin;
        this.parser = other.parser;
        this.typedParser = other.typedParser;
        this.precision = precision;
        this.scale = scale;
        this.hasDeclaredDigits = !isDocument;
    }

    /** The same type with the digits of a table's column, in place of those of {@link Decimal}. */
    public ScalarType withDigits(int precision, int scale) {
        return new ScalarType(this, precision, scale, isDocument);
    }

    ScalarType asDocument() {
        return new ScalarType(this, precision, scale, true);
    }

    public Kind kind() {
        return kind;
    }

    /** The class of the values; that of the box for a primitive. */
    public Class<?> javaClass() {
        return javaClass;
    }

    /** The number of all digits of a decimal. */
    public int precision() {
        return precision;
    }

    /** The number of a decimal's digits after the point. */
    public int scale() {
        return scale;
    }

    /** Whether precision and scale are those of a {@link Decimal}, and not the defaults. */
    public boolean hasDeclaredDigits() {
        return hasDeclaredDigits;
    }

    /** That of {@link Column#pattern}; empty if there is none. */
    public String pattern() {
        return pattern;
    }

    /** That of {@link Column#strict}. */
    public boolean isStrict() {
        return strict;
    }

    /** See {@link Lossless}. */
    public boolean isLossless() {
        return origin == Origin.INFERENCE;
    }

    /** Whether a sample has given the type, and neither a person nor a target. */
    public boolean isGuess() {
        return isLossless() && !ofTarget;
    }

    /** See {@link TargetForm#DOCUMENT}. */
    public boolean isDocument() {
        return isDocument;
    }

    /** See {@link TargetForm#TIME}. */
    public boolean isTimeText() {
        return isTimeText;
    }

    /** Whether an author has declared it, in a record, a bean or a data class. */
    public boolean isOfRecord() {
        return origin == Origin.RECORD;
    }

    /** The style of the values as text: that which the {@link #pattern} gives, or else that of their file. */
    public NumberStyle numberStyle(NumberStyle ofFile) {
        return pattern.isEmpty() || !Number.class.isAssignableFrom(javaClass)
                ? ofFile
                : new NumberPattern(pattern).style(ofFile);
    }

    /** Writes values other than null in the {@link #pattern}, if there is one. It throws {@link BadValue} for one that does not fit. */
    public Optional<Function<Object, String>> printer() {
        return pattern.isEmpty() ? Optional.empty() : Optional.of(DeclaredForms.printer(javaClass, pattern));
    }

    @Override
    public boolean nullable() {
        return !declared.isPrimitive();
    }

    /**
     * Reads a value from text in any form that has one meaning; bytes are in Base64 or as {@code \x01ff}, and enums go by name. Returns null
     * for NA and its kin, if the type is a nullable one that cannot mean them as words.
     */
    public Object parse(String text) {
        return parse(text, NumberStyle.USUAL);
    }

    /** The same for a text whose decimal mark may be known. A {@link #pattern} wins over the style. */
    public Object parse(String text, NumberStyle style) {
        return parse(parser, text, style);
    }

    private Object parse(TextParser chosen, String text, NumberStyle style) {
        String bare = kind == Kind.STRING || javaClass == Character.class ? text : TextParsers.stripped(text);
        try {
            Object value = chosen.parse(bare, style);
            UnfitText.require(!isGuess() || kind == Kind.STRING || !Losses.changes(bare, style, value));
            return value;
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            if (meansNull(bare) && !(isLossless() && Losses.changes(text, style, null))) {
                return null;
            }
            throw BadValue.unfit(text, this, e);
        }
    }

    private boolean meansNull(String text) {
        boolean words =
                javaClass.isEnum() || javaClass == Character.class || javaClass == ZoneId.class || kind == Kind.BYTES;
        return nullable() && !isKey && (text.isEmpty() || (!words && isNoValue(text)));
    }

    static boolean isNoValue(String text) {
        return text.isEmpty() || NO_VALUE.contains(text.toLowerCase(Locale.ROOT));
    }

    /** The text that {@link #parse} reads, for a value that is not null. */
    public static String format(Object value) {
        if (value instanceof String text) {
            return text;
        } else if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        } else if (value instanceof BigDecimal number && number.scale() > 0 && number.scale() <= DEFAULT_PRECISION) {
            return number.toPlainString(); // toString makes 0E-18 of a zero
        } else if (value instanceof Enum<?> constant) {
            return constant.name();
        } else if (value instanceof LocalDateTime time) {
            return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time); // toString omits seconds that are 0
        } else if (value instanceof LocalTime time) {
            return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        } else if (value instanceof OffsetDateTime time) {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        }
        return value.toString();
    }

    /**
     * Converts a number, text, bytes, UUID or value of {@code java.time} into this type; null stays null. Only float
     * and double round. Times without a zone are in UTC, and a timestamp at midnight is a date.
     */
    public Object convert(Object value) {
        if (isLossless() && Losses.hasNanos(value)) {
            throw new BadValue(format(value) + " would be cut to microseconds. Choose the type String to keep it, or "
                    + this + " to cut it");
        } else if (value == null || value.getClass() == javaClass) {
            return value;
        } else if (value instanceof Long number) {
            return fromLong(number);
        } else if (value instanceof Integer number) {
            return fromLong(number);
        } else if (value instanceof Number number && kind == Kind.DOUBLE && !wouldRound(number)) {
            return number.doubleValue();
        } else if (value instanceof Instant time && kind == Kind.LOCAL_DATE_TIME) {
            return LocalDateTime.ofInstant(time, ZoneOffset.UTC);
        } else if (value instanceof LocalDateTime time && kind == Kind.INSTANT) {
            return time.toInstant(ZoneOffset.UTC);
        } else if (value instanceof LocalDateTime time
                && kind == Kind.DATE
                && time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            return time.toLocalDate();
        } else if (value instanceof byte[] bytes) {
            return parse(Utf8.decode(bytes, 0, bytes.length));
        } else if (value instanceof String text) {
            return kind == Kind.BYTES ? StoredValues.bytes(text) : parse(text);
        }
        return throughText(value);
    }

    private boolean wouldRound(Number number) {
        return isLossless() && number instanceof BigDecimal exact && Losses.rounds(exact, exact.doubleValue());
    }

    /** Whether {@link #convert} gives a value for all that a file can hold of a class: no failure, and no null. */
    public boolean takesAll(Class<?> stored) {
        boolean whole = stored == Integer.class || stored == Long.class;
        return (stored == javaClass && !isLossless())
                || switch (kind) {
                    case STRING -> true;
                    case LONG, FLOAT, DECIMAL -> whole;
                    case DOUBLE -> !strict && Number.class.isAssignableFrom(stored);
                    case BYTES -> stored == String.class;
                    case INSTANT -> stored == LocalDateTime.class;
                    case LOCAL_DATE_TIME -> stored == Instant.class;
                    default -> false;
                };
    }

    /** Converts a whole number as {@link #convert} does. */
    public Object fromLong(long number) {
        if (kind == Kind.LONG) {
            return number;
        } else if (kind == Kind.INT && number == (int) number) {
            return (int) number;
        } else if (kind == Kind.DOUBLE && (!strict || number == (int) number)) {
            return (double) number;
        }
        return throughText(number);
    }

    private Object throughText(Object value) {
        if (kind == Kind.BYTES) {
            throw BadValue.mismatch(format(value), this);
        }
        return parse(typedParser, format(value), NumberStyle.POINT);
    }

    /** The digits of a decimal at this type's scale. A value that would have to be rounded is refused. */
    public BigInteger unscaled(Object value) {
        BigDecimal given = value instanceof BigInteger whole ? new BigDecimal(whole) : (BigDecimal) value;
        BigDecimal number = given.scale() > scale ? given.stripTrailingZeros() : given;
        if (number.signum() == 0) {
            return BigInteger.ZERO;
        }
        if (number.scale() > scale || (long) number.precision() - number.scale() > precision - scale) {
            throw new BadValue(BadValue.quoted(given.toString()) + " does not fit decimal(" + precision + ", " + scale
                    + ")" + (isOfRecord() ? ". Round it, or choose other digits with @Decimal" : ""));
        }
        return number.setScale(scale).unscaledValue();
    }

    @Override
    public String toString() {
        return declared.getSimpleName();
    }
}
