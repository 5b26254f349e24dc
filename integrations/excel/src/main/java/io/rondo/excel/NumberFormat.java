package io.rondo.excel;

import io.rondo.formats.row.ScalarType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Locale;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;

/**
 * What a cell's format says of its number. Dates, times and codes are stored as numbers, and only the format tells them apart.
 *
 * @param digits for a code, with a zero for each
 */
record NumberFormat(Kind kind, String digits) {
    private static final Pattern LITERAL =
            Pattern.compile("(?i)\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+])[^]]*]|general|standard");
    private static final long MILLIS_PER_DAY = 86_400_000;

    /** That of the year 10000. */
    private static final int DAYS = 2_958_466;

    enum Kind {
        NUMBER,
        CODE,
        DATE,
        TIMESTAMP,
        TIME,
        DURATION
    }

    /** Both may be null. The formats of East Asia and Thailand have an id alone. */
    static NumberFormat of(Integer id, String format) {
        if (format == null) {
            int number = id == null ? 0 : id;
            boolean time =
                    (number >= 27 && number <= 36) || (number >= 50 && number <= 58) || (number >= 71 && number <= 81);
            return new NumberFormat(time ? Kind.DATE : Kind.NUMBER, "");
        }
        String digits = format.replaceAll("[\\\\\"]|;.*", "");
        String letters =
                LITERAL.matcher(format).replaceAll("").replaceFirst(";.*", "").toLowerCase(Locale.ROOT);
        return digits.matches("0[-0 ]*0") ? new NumberFormat(Kind.CODE, digits) : new NumberFormat(kindOf(letters), "");
    }

    private static Kind kindOf(String letters) {
        boolean clock = letters.matches(".*[hs].*");
        if (letters.contains("[")) {
            return Kind.DURATION;
        } else if (letters.matches(".*[yd].*")) {
            return clock ? Kind.TIMESTAMP : Kind.DATE;
        }
        return clock ? Kind.TIME : letters.contains("m") ? Kind.DATE : Kind.NUMBER;
    }

    String text(Cell cell, BigDecimal number) {
        double value = number.doubleValue();
        if (kind == Kind.DURATION && Math.abs(value) < DAYS) {
            return Duration.ofMillis(Math.round(value * MILLIS_PER_DAY)).toString();
        } else if (kind == Kind.NUMBER || value < 0 || (kind != Kind.CODE && value >= DAYS)) {
            return plain(number);
        } else if (kind == Kind.CODE) {
            return code(plain(number));
        }
        LocalDateTime time = cell.asDate();
        if ((int) value == 60 && time.getYear() == 1900) {
            return plain(number); // Excel has a 29 February in that year
        } else if (value < 1 && (kind != Kind.DATE || value > 0)) {
            return ScalarType.format(time.toLocalTime());
        }
        return ScalarType.format(
                kind == Kind.DATE && time.toLocalTime().equals(LocalTime.MIDNIGHT) ? time.toLocalDate() : time);
    }

    /** Excel stores 0.1 as 0.10000000000000001, which is the same double. */
    private static String plain(BigDecimal stored) {
        BigDecimal number = stored.scale() == 0
                ? stored
                : BigDecimal.valueOf(stored.doubleValue()).stripTrailingZeros();
        return Math.abs(number.scale()) <= 20 ? number.toPlainString() : Double.toString(number.doubleValue());
    }

    private String code(String number) {
        if (!number.matches("\\d+")) {
            return number;
        }
        char[] code = digits.toCharArray();
        int left = number.length();
        for (int at = code.length - 1; at >= 0 && left > 0; at--) {
            if (code[at] == '0') {
                code[at] = number.charAt(--left);
            }
        }
        return number.substring(0, left) + new String(code);
    }
}
