package io.rondo.formats.file;

import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;

/** Writes the text of {@link ScalarType#format} as UTF-8, for the common values without making a String. */
public final class ValueText {
    /** Outside of this range, a double's text has an exponent. */
    private static final double MIN_PLAIN = 1e-3;

    private static final double MAX_PLAIN = 1e7;
    private static final int FRACTION_DIGITS = 6;
    private static final int FRACTION_UNITS = 1_000_000;
    private static final int NANO_DIGITS = 9;
    private static final int MAX_YEAR = 9999;
    private static final int MAX_LONG_DIGITS = 19;

    private ValueText() {}

    /** Writes any value that is not null. Bytes of an input that were not UTF-8 are restored. */
    public static void write(Object value, ByteOutput out) {
        if (value instanceof LocalDate date && date.getYear() >= 0 && date.getYear() <= MAX_YEAR) {
            writeDate(date, out);
        } else if (value instanceof LocalDateTime time && time.getYear() >= 0 && time.getYear() <= MAX_YEAR) {
            writeDate(time.toLocalDate(), out);
            out.writeByte('T');
            writeTime(time.toLocalTime(), out);
        } else if (value instanceof BigDecimal number
                && number.scale() >= 0
                && Math.max(number.scale(), number.precision()) < MAX_LONG_DIGITS) {
            writeDecimal(number.scaleByPowerOfTen(number.scale()).longValue(), number.scale(), out);
        } else {
            Utf8.encode(ScalarType.format(value), out);
        }
    }

    private static void writeDate(LocalDate date, ByteOutput out) {
        digits(date.getYear(), 4, out);
        out.writeByte('-');
        digits(date.getMonthValue(), 2, out);
        out.writeByte('-');
        digits(date.getDayOfMonth(), 2, out);
    }

    private static void writeTime(LocalTime time, ByteOutput out) {
        digits(time.getHour(), 2, out);
        out.writeByte(':');
        digits(time.getMinute(), 2, out);
        out.writeByte(':');
        digits(time.getSecond(), 2, out);
        int nanos = time.getNano();
        if (nanos > 0) {
            writeFraction(nanos, NANO_DIGITS, out);
        }
    }

    private static void writeDecimal(long unscaled, int scale, ByteOutput out) {
        long unit = 1;
        for (int i = 0; i < scale; i++) {
            unit *= 10;
        }
        if (unscaled < 0) {
            out.writeByte('-');
        }
        writeLong(Math.abs(unscaled) / unit, out);
        if (scale > 0) {
            out.writeByte('.');
            digits(Math.abs(unscaled), scale, out);
        }
    }

    /** The same, but refuses text that is not Unicode, as {@link StoredValues#utf8} does. */
    public static void writeUnicode(Object value, ByteOutput out) {
        int start = out.position;
        write(value, out);
        if (!ByteScan.isAscii(out.bytes, start, out.position)) {
            StoredValues.requireUnicode(ScalarType.format(value));
        }
    }

    public static void writeLong(long value, ByteOutput out) {
        if (value == Long.MIN_VALUE) {
            write(value, out);
            return;
        }
        if (value < 0) {
            out.writeByte('-');
        }
        long magnitude = Math.abs(value);
        int count = 1;
        for (long limit = 10; count < MAX_LONG_DIGITS && magnitude >= limit; limit *= 10) {
            count++;
        }
        digits(magnitude, count, out);
    }

    /**
     * A double that is the nearest to a decimal of a few digits, as an amount of money is, has those digits as its
     * text. The division rounds correctly, so it shows whether it is.
     */
    public static void writeDouble(double value, ByteOutput out) {
        double magnitude = Math.abs(value);
        long units = (long) (magnitude * FRACTION_UNITS + 0.5);
        boolean plain = (magnitude >= MIN_PLAIN && magnitude < MAX_PLAIN) || magnitude == 0;
        if (!plain || (double) units / FRACTION_UNITS != magnitude) {
            Utf8.encode(Double.toString(value), out);
            return;
        }
        if (Double.doubleToRawLongBits(value) < 0) {
            out.writeByte('-');
        }
        writeLong(units / FRACTION_UNITS, out);
        writeFraction(units % FRACTION_UNITS, FRACTION_DIGITS, out);
    }

    /** Writes a point and so many digits, without the zeros at their end, but at least one. */
    private static void writeFraction(long fraction, int count, ByteOutput out) {
        out.writeByte('.');
        int firstDigitEnd = out.position + 1;
        digits(fraction, count, out);
        while (out.position > firstDigitEnd && out.bytes[out.position - 1] == '0') {
            out.position--;
        }
    }

    /** Writes the last {@code count} digits of a number that is not negative. */
    private static void digits(long number, int count, ByteOutput out) {
        out.ensure(count);
        long rest = number;
        for (int at = out.position + count - 1; at >= out.position; at--) {
            out.bytes[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        out.position += count;
    }
}
