package io.rondo.formats.sheet;

import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.ScalarType;
import java.math.BigDecimal;
import java.math.MathContext;

/** @param value a String, Boolean, Long, BigDecimal, LocalDate, LocalTime, LocalDateTime, Duration or {@link Uncomputed} */
public record Cell(Object value) {
    public static final Cell EMPTY = new Cell("");

    /** Excel works with 15 digits. Those beyond may be the noise of binary arithmetic, as in 3.3000000000000003. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    /** Noise follows a run of zeros or nines, so rounding it away saves at least this many places. */
    private static final int NOISE_PLACES = 4;

    /** A number with more zeros or places has an exponent in its text. */
    private static final int MAX_PLAIN_SCALE = 20;

    /** A formula without a stored result. */
    public record Uncomputed(String formula) {}

    boolean isBlank() {
        return trimmed().equals(EMPTY);
    }

    boolean isText() {
        return value instanceof String;
    }

    Cell trimmed() {
        if (!(value instanceof String text)) {
            return this;
        }
        int start = 0;
        int end = text.length();
        while (start < end && text.charAt(start) == ' ') {
            start++;
        }
        while (start < end && text.charAt(end - 1) == ' ') {
            end--;
        }
        return new Cell(text.substring(start, end));
    }

    public String text() {
        return (value instanceof BigDecimal stored ? new Cell(shown(stored)) : this).storedText();
    }

    /** The same with the noise of a number. */
    String storedText() {
        if (value instanceof BigDecimal number) {
            return Math.abs(number.scale()) <= MAX_PLAIN_SCALE
                    ? number.toPlainString()
                    : Double.toString(number.doubleValue());
        }
        return value instanceof Uncomputed cell ? "=" + cell.formula() : ScalarType.format(value);
    }

    /** A number without noise keeps all its digits, since other programs store more than Excel shows. */
    private static BigDecimal shown(BigDecimal stored) {
        BigDecimal rounded = stored.round(SHOWN_DIGITS).stripTrailingZeros();
        BigDecimal number = stored.scale() - Math.max(0, rounded.scale()) >= NOISE_PLACES ? rounded : stored;
        return number.scale() < 0 && number.scale() >= -MAX_PLAIN_SCALE ? number.setScale(0) : number;
    }

    /** Throws {@link io.rondo.formats.row.BadValue} if the value does not fit. Only a text has a pattern or a decimal mark. */
    Object as(ScalarType type, NumberStyle ofTexts) {
        if (value instanceof String text) {
            return text.isEmpty() && type.kind() != ScalarType.Kind.STRING && type.kind() != ScalarType.Kind.BYTES
                    ? null
                    : type.parse(text, ofTexts);
        }
        return switch (type.kind()) {
            case STRING -> type.isOfRecord() ? text() : storedText();
            case BYTE, SHORT, INT, LONG, DECIMAL ->
                type.convert(value instanceof BigDecimal stored && !type.isLossless() ? shown(stored) : value);
            default -> type.convert(value);
        };
    }
}
