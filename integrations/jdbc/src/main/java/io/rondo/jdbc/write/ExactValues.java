package io.rondo.jdbc.write;

import io.rondo.formats.json.NestedJson;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Fits numbers and text to a column, or throws a {@link BadValue} where the database would round or cut them. */
public final class ExactValues {
    private static final int SHOWN_CHARS = 80;
    private static final int MAX_WHOLE_DIGITS = 1000;

    /** A double keeps this many digits of any decimal in its range. */
    public static final int DOUBLE_DIGITS = 15;

    public static final NestedJson JSON = new NestedJson(ExactValues::text);

    private static final Map<String, Integer> WHOLE_BITS =
            Map.of("tinyint", 8, "smallint", 16, "mediumint", 24, "int", 32, "integer", 32, "bigint", 64);

    private ExactValues() {}

    public static String shown(Object value) {
        String text = ScalarType.format(value);
        return '"' + (text.length() > SHOWN_CHARS ? text.substring(0, SHOWN_CHARS) + "..." : text) + '"';
    }

    public static BadValue unfit(Object value, SqlType column, String advice) {
        return new BadValue(shown(value) + " does not fit " + column + ". " + advice);
    }

    public static BadValue wrongKind(Object value, SqlType column) {
        return unfit(value, column, "Convert it, or change the column's type");
    }

    public static BadValue rounded(Object value, SqlType column) {
        return unfit(value, column, "Round it, or give the column more digits");
    }

    /** Returns null if the value is no finite number. That of a double is the one that it prints as. */
    public static BigDecimal number(Object value) {
        if (value instanceof BigDecimal number) {
            return number;
        } else if (value instanceof Boolean flag) {
            return flag ? BigDecimal.ONE : BigDecimal.ZERO;
        } else if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            return BigDecimal.valueOf(((Number) value).longValue());
        } else if (value instanceof byte[]) {
            return null;
        }
        String text = ScalarType.format(value).strip();
        try {
            return mayBeNumber(text) ? new BigDecimal(text) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Spares words and dates the JDK's exception, which takes longer than writing a row. */
    private static boolean mayBeNumber(String text) {
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            boolean isSign = (each == '-' || each == '+') && (i == 0 || isExponent(text.charAt(i - 1)));
            if (!Character.isDigit(each) && each != '.' && !isSign && !(i > 0 && isExponent(each))) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private static boolean isExponent(char each) {
        return each == 'e' || each == 'E';
    }

    /** A Long, an Integer or a BigInteger. */
    public static Number whole(Object value, SqlType column) {
        if (value instanceof Long || value instanceof Integer) {
            return (Number) value;
        }
        BigDecimal number =
                value instanceof Double wide && Double.isFinite(wide) ? new BigDecimal(wide) : number(value);
        if (number == null || (long) number.precision() - number.scale() > MAX_WHOLE_DIGITS) {
            throw wrongKind(value, column);
        }
        BigInteger whole = scaled(value, number, 0, column).toBigInteger();
        return whole.bitLength() < Long.SIZE ? (Number) whole.longValue() : whole;
    }

    /** @param value as {@link #whole} or {@link #decimal} has made it for the column */
    static void requireInRange(Number value, SqlType column) {
        boolean fits;
        if (value instanceof BigDecimal number) {
            fits = column.size() < 0
                    || number.signum() == 0
                    || number.precision() - number.scale() <= column.size() - column.scale();
        } else {
            Integer bits = WHOLE_BITS.get(column.kind());
            BigInteger whole = value instanceof BigInteger large ? large : BigInteger.valueOf(value.longValue());
            fits = bits == null
                    || (column.name().contains("unsigned")
                            ? whole.signum() >= 0 && whole.bitLength() <= bits
                            : whole.bitLength() < bits);
        }
        if (!fits) {
            throw unfit(value, column, "Widen the column");
        }
    }

    public static BigDecimal decimal(Object value, int scale, SqlType column) {
        BigDecimal number = number(value);
        if (number == null) {
            throw wrongKind(value, column);
        }
        return scaled(value, number, scale, column);
    }

    private static BigDecimal scaled(Object value, BigDecimal number, int scale, SqlType column) {
        if (number.scale() <= scale) {
            return number;
        }
        BigDecimal shortest = number.stripTrailingZeros();
        if (shortest.scale() > scale && shortest.signum() != 0) {
            throw rounded(value, column);
        }
        return shortest;
    }

    public static double wide(Object value, SqlType column) {
        if (value instanceof Double number) {
            return number;
        } else if (isInfiniteOrNaN(value)) {
            return Double.parseDouble(value.toString());
        }
        BigDecimal number = decimal(value, SqlType.ANY_SCALE, column);
        double binary = number.doubleValue();
        boolean kept =
                number.precision() <= DOUBLE_DIGITS && Math.abs(binary) >= Double.MIN_NORMAL && Double.isFinite(binary);
        return kept ? binary : requireNearest(binary, number, value, column);
    }

    public static float single(Object value, SqlType column) {
        if (value instanceof Float number) {
            return number;
        } else if (value instanceof Double number && number.floatValue() == number) {
            return number.floatValue();
        } else if (isInfiniteOrNaN(value)) {
            return Float.parseFloat(value.toString());
        }
        BigDecimal number = decimal(value, SqlType.ANY_SCALE, column);
        return (float) requireNearest(number.floatValue(), number, value, column);
    }

    public static boolean isInfiniteOrNaN(Object value) {
        return value instanceof String text
                ? text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity")
                : (value instanceof Double || value instanceof Float)
                        && !Double.isFinite(((Number) value).doubleValue());
    }

    /** A binary fraction stands for a decimal if it rounds to all of that one's digits. */
    private static double requireNearest(double binary, BigDecimal number, Object value, SqlType column) {
        MathContext digits = new MathContext(number.stripTrailingZeros().precision());
        if (!Double.isFinite(binary) || new BigDecimal(binary).round(digits).compareTo(number) != 0) {
            throw rounded(value, column);
        }
        return binary;
    }

    /** Refuses what a driver would change: bytes that are no UTF-8, and text that is not Unicode. */
    public static String text(Object value) {
        String text = value instanceof byte[] bytes ? Utf8.decode(bytes, 0, bytes.length) : ScalarType.format(value);
        StoredValues.requireUnicode(text);
        return text;
    }

    /** Databases cut the spaces at the end of a text that is too long, without a word. */
    public static String limitedText(Object value, SqlType column) {
        String text = text(value);
        if (column.size() >= 0
                && text.length() > column.size()
                && text.codePointCount(0, text.length()) > column.size()) {
            throw new BadValue(shown(text) + " is too long for " + column + ". Shorten it, or widen the column");
        }
        return text;
    }

    public static byte[] bytes(Object value) {
        return value instanceof byte[] bytes
                ? bytes
                : value instanceof String text
                        ? StoredValues.bytes(text)
                        : text(value).getBytes(StandardCharsets.UTF_8);
    }
}
