package io.rondo.formats.file;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;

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

    private static final byte[] BOOLEANS = "truefalse".getBytes(StandardCharsets.US_ASCII);
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int WHOLE_SECONDS_LENGTH = "2024-01-31T12:00:00".length();
    private static final VarHandle CHARS = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long[] POWERS_OF_TEN = new long[MAX_LONG_DIGITS];

    /** The two digits of each number below a hundred, the first in the lower byte. */
    private static final char[] PAIRS = new char[100];

    static {
        Arrays.setAll(POWERS_OF_TEN, power -> power == 0 ? 1 : 10 * POWERS_OF_TEN[power - 1]);
        for (int i = 0; i < PAIRS.length; i++) {
            PAIRS[i] = (char) (('0' + i / 10) | ('0' + i % 10) << Byte.SIZE);
        }
    }

    private ValueText() {}

    /** Writes any value that is not null. Bytes of an input that were not UTF-8 are restored. */
    public static void write(Object value, ByteOutput out) {
        if (value instanceof LocalDate date && hasPlainYear(date)) {
            writeDate(date, out);
        } else if (value instanceof LocalDateTime time && hasPlainYear(time.toLocalDate())) {
            writeDateTime(time.toLocalDate(), time.toLocalTime().toNanoOfDay(), out);
        } else if (value instanceof BigDecimal number
                && number.scale() >= 0
                && Math.max(number.scale(), number.precision()) < MAX_LONG_DIGITS) {
            writeDecimal(number.scaleByPowerOfTen(number.scale()).longValue(), number.scale(), out);
        } else {
            Utf8.encode(ScalarType.format(value), out);
        }
    }

    /** The same for a row of a compact column of decimals or times, which is not null. */
    public static void writeCompact(Column column, int row, ByteOutput out) {
        long number = column.numbers[row];
        if (column.compact == Compact.DECIMAL && Compact.scale(number) < MAX_LONG_DIGITS) {
            writeDecimal(Compact.unscaled(number), Compact.scale(number), out);
        } else if (!column.compact.isOrdered() || !hasPlainYear(Compact.date(number))) {
            write(column.get(row, Object.class), out);
        } else {
            int start = out.position;
            writeDateTime(Compact.date(number), Compact.nanoOfDay(number), out);
            if (column.compact == Compact.INSTANT) {
                int decimals = out.position - start - WHOLE_SECONDS_LENGTH - 1;
                digits(0, decimals < 0 ? 0 : Math.floorMod(-decimals, 3), out); // Instant has them in threes
                out.writeByte('Z');
            }
        }
    }

    private static boolean hasPlainYear(LocalDate date) {
        return date.getYear() >= 0 && date.getYear() <= MAX_YEAR;
    }

    private static void writeDate(LocalDate date, ByteOutput out) {
        digits(date.getYear() / 100, 2, out);
        writePairs(date.getYear() % 100, '-', date.getMonthValue(), date.getDayOfMonth(), out);
    }

    private static void writeDateTime(LocalDate date, long nanoOfDay, ByteOutput out) {
        writeDate(date, out);
        out.writeByte('T');
        int seconds = (int) (nanoOfDay / NANOS_PER_SECOND);
        writePairs(seconds / 3600, ':', seconds / 60 % 60, seconds % 60, out);
        if (nanoOfDay > seconds * NANOS_PER_SECOND) {
            writeFraction(nanoOfDay - seconds * NANOS_PER_SECOND, NANO_DIGITS, out);
        }
    }

    /** Writes three numbers of two digits with a sign between them, which are eight bytes. */
    private static void writePairs(int first, char sign, int second, int third, ByteOutput out) {
        long text = PAIRS[first]
                | (long) sign << 16
                | (long) PAIRS[second] << 24
                | (long) sign << 40
                | (long) PAIRS[third] << 48;
        out.ensure(Long.BYTES);
        LONGS.set(out.bytes, out.position, text);
        out.position += Long.BYTES;
    }

    private static void writeDecimal(long unscaled, int scale, ByteOutput out) {
        long unit = POWERS_OF_TEN[scale];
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

    public static void writeBoolean(boolean value, ByteOutput out) {
        out.write(BOOLEANS, value ? 0 : 4, value ? 4 : 5);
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
        // The bits tell the number of digits, or one less: 1233 / 4096 is the logarithm of two.
        int fewest = (Long.SIZE - Long.numberOfLeadingZeros(magnitude | 1)) * 1233 >>> 12;
        int count = (magnitude | 1) >= POWERS_OF_TEN[fewest] ? fewest + 1 : fewest;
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
        byte[] bytes = out.bytes;
        long rest = number;
        int at = out.position + count;
        for (; at - out.position >= 2; rest /= 100) {
            at -= 2;
            CHARS.set(bytes, at, PAIRS[(int) (rest % 100)]);
        }
        if (at > out.position) {
            bytes[at - 1] = (byte) ('0' + rest % 10);
        }
        out.position += count;
    }
}
