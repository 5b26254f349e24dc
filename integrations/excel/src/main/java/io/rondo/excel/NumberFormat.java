package io.rondo.excel;

import io.rondo.formats.sheet.Cell;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;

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

    /** Excel has a 29 February 1900, so the days before it count from a day later. */
    private static final int FALSE_LEAP_DAY = 60;

    private static final LocalDate EPOCH = LocalDate.of(1899, 12, 30);
    private static final LocalDate EPOCH_1904 = LocalDate.of(1904, 1, 1);
    private static final Pattern WHOLE = Pattern.compile("-?\\d{1,300}");
    private static final int LONG_DIGITS = 18;
    private static final Pattern BEYOND_NANOS = Pattern.compile("(?<=\\.\\d{9})\\d+|Z$");
    private static final int HALF_MILLI_NANOS = 500_000;

    enum Kind {
        NUMBER,
        CODE,
        DATE,
        TIMESTAMP,
        TIME,
        DURATION
    }

    /** A format that has an id alone. Those from 27 to 36 and from 50 on are of East Asia and Thailand. */
    static NumberFormat builtIn(int id) {
        boolean date =
                (id >= 14 && id <= 17) || (id >= 27 && id <= 36) || (id >= 50 && id <= 58) || (id >= 71 && id <= 81);
        Kind kind = switch (id) {
            case 18, 19, 20, 21, 45, 47 -> Kind.TIME;
            case 22 -> Kind.TIMESTAMP;
            case 46 -> Kind.DURATION;
            default -> date ? Kind.DATE : Kind.NUMBER;
        };
        return new NumberFormat(kind, "");
    }

    static NumberFormat of(String format) {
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

    /** The value of a {@link Cell} that stores a number. */
    Object ofNumber(String stored, boolean from1904) {
        Number number = number(stored);
        double days = number.doubleValue();
        if (kind == Kind.DURATION && Math.abs(days) < DAYS) {
            return Duration.ofMillis(Math.round(days * MILLIS_PER_DAY));
        } else if (kind == Kind.CODE) {
            String text = new Cell(number).text();
            return days >= 0 && WHOLE.matcher(text).matches() ? code(text) : number;
        } else if (kind == Kind.NUMBER || days < 0 || days >= DAYS || (!from1904 && (int) days == FALSE_LEAP_DAY)) {
            return number;
        }
        LocalDate epoch = from1904 ? EPOCH_1904 : days < FALSE_LEAP_DAY ? EPOCH.plusDays(1) : EPOCH;
        LocalDateTime time = epoch.plusDays((int) days)
                .atStartOfDay()
                .plus(Duration.ofMillis(Math.round((days % 1) * MILLIS_PER_DAY)));
        return days < 1 && (kind != Kind.DATE || days > 0) ? time.toLocalTime() : dateOrTimestamp(time);
    }

    /** The same for ISO 8601, in which Excel writes the rounding errors of its fractions of days. */
    Object ofIso(String stored) {
        String text = BEYOND_NANOS.matcher(stored).replaceAll("");
        if (text.contains("P")) {
            Duration length = Duration.parse(text);
            return length.plusNanos(length.isNegative() ? -HALF_MILLI_NANOS : HALF_MILLI_NANOS)
                    .truncatedTo(ChronoUnit.MILLIS);
        } else if (!text.contains("-")) {
            return LocalTime.parse(text.replace("T", ""))
                    .plusNanos(HALF_MILLI_NANOS)
                    .truncatedTo(ChronoUnit.MILLIS);
        } else if (!text.contains("T")) {
            LocalDate date = LocalDate.parse(text);
            return kind == Kind.TIMESTAMP ? date.atStartOfDay() : date;
        }
        LocalDateTime time =
                LocalDateTime.parse(text).plusNanos(HALF_MILLI_NANOS).truncatedTo(ChronoUnit.MILLIS);
        return kind == Kind.TIME && time.getYear() == EPOCH.getYear() ? time.toLocalTime() : dateOrTimestamp(time);
    }

    private Object dateOrTimestamp(LocalDateTime time) {
        return kind == Kind.DATE && time.toLocalTime().equals(LocalTime.MIDNIGHT) ? time.toLocalDate() : time;
    }

    /** Excel stores 0.1 as 0.10000000000000001, which is the same double. */
    private static Number number(String stored) {
        if (!WHOLE.matcher(stored).matches()) {
            return BigDecimal.valueOf(Double.parseDouble(stored)).stripTrailingZeros();
        }
        return stored.length() <= LONG_DIGITS ? Long.valueOf(stored) : new BigDecimal(stored);
    }

    private String code(String number) {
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
