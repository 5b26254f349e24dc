package io.rondo.formats.text;

import io.rondo.plan.bytes.ByteScan;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.Year;

/** Reads the usual forms of dates and times. Each method returns null for any other text, valid or not. */
public final class PlainTimes {
    private static final int DATE_LENGTH = "2024-01-31".length();
    private static final int TIME_LENGTH = "12:00:00".length();
    private static final int OFFSET_LENGTH = "+01:00".length();
    private static final int HOURS_OFFSET_LENGTH = "+01".length();
    private static final int NANO_DIGITS = 9;
    private static final int MAX_OFFSET_MINUTES = 18 * 60;
    private static final long SECONDS_PER_DAY = 86_400;

    /** Stands for characters that are no number. It is too large for each part of a time. */
    private static final int INVALID = 1 << 16;

    private static final int FIRST_KEPT_YEAR = 1920;
    private static final int KEPT_YEARS = 160;
    private static final int MONTH_SLOTS = 13;
    private static final int DAY_SLOTS = 32;

    /** All columns share these, which keeps them in the processor's cache. Threads may race: a date is immutable. */
    private static final LocalDate[] KEPT_DATES = new LocalDate[KEPT_YEARS * MONTH_SLOTS * DAY_SLOTS];

    /** The last eight characters of 0000-00-00 as a word, which has the first in its lowest byte; and its hyphens. */
    private static final long ZERO_DATE = 0x30302D30302D3030L;

    private static final long HYPHEN_BYTES = 0x0000FF0000FF0000L;
    private static final int YEAR_BYTE = 0;
    private static final int MONTH_BYTE = 3;
    private static final int DAY_BYTE = 6;
    private static final byte[] COMMON_DAYS = {0, 31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};

    private PlainTimes() {}

    /** Whether {@link #date} would read a text, as a day that each year has. That is quicker to tell. */
    static boolean isCommonDate(byte[] bytes, int start, int end) {
        long digits = ByteScan.word(bytes, start + 2) ^ ZERO_DATE;
        long pairs = pairs(digits);
        int month = byteOf(pairs, MONTH_BYTE);
        int day = byteOf(pairs, DAY_BYTE);
        return end - start == DATE_LENGTH
                && twoDigits(bytes, start) != INVALID
                && (digits & HYPHEN_BYTES) == 0
                && PlainNumber.areDigits(digits)
                && month < COMMON_DAYS.length
                && day >= 1
                && day <= COMMON_DAYS[month];
    }

    /** Makes each digit of a word the number that it forms with the next one. */
    private static long pairs(long digits) {
        return digits * 10 + (digits >>> Byte.SIZE);
    }

    private static int byteOf(long word, int index) {
        return (int) (word >>> Byte.SIZE * index) & 0xFF;
    }

    /** Whether a text is a date or a timestamp in one of these forms. */
    public static boolean isDateOrTimestamp(byte[] text) {
        return date(text, 0, text.length) != null || instant(text, 0, text.length) != null;
    }

    /** Reads a LocalDate, or the LocalDateTime of a timestamp without an offset. */
    public static Object local(byte[] text) {
        if (text.length <= DATE_LENGTH) {
            return date(text, 0, text.length);
        }
        LocalDate date = date(text, 0, DATE_LENGTH);
        LocalTime time = time(text, DATE_LENGTH + 1, text.length);
        return date != null && time != null && (text[DATE_LENGTH] == 'T' || text[DATE_LENGTH] == ' ')
                ? date.atTime(time)
                : null;
    }

    /** Reads 2024-01-31. */
    static LocalDate date(byte[] bytes, int start, int end) {
        if (end - start != DATE_LENGTH) {
            return null;
        }
        long digits = ByteScan.word(bytes, start + 2) ^ ZERO_DATE;
        if ((digits & HYPHEN_BYTES) != 0 || !PlainNumber.areDigits(digits)) {
            return null;
        }
        long pairs = pairs(digits);
        int year = twoDigits(bytes, start) * 100 + byteOf(pairs, YEAR_BYTE);
        int month = byteOf(pairs, MONTH_BYTE);
        int day = byteOf(pairs, DAY_BYTE);
        if (year < FIRST_KEPT_YEAR || year >= FIRST_KEPT_YEAR + KEPT_YEARS || month > 12 || day > 31) {
            return date(year, month, day);
        }
        int slot = ((year - FIRST_KEPT_YEAR) * MONTH_SLOTS + month) * DAY_SLOTS + day;
        LocalDate kept = KEPT_DATES[slot];
        if (kept == null) {
            kept = date(year, month, day);
            KEPT_DATES[slot] = kept;
        }
        return kept;
    }

    private static LocalDate date(int year, int month, int day) {
        boolean exists = year < INVALID
                && month >= 1
                && month <= 12
                && day >= 1
                && day <= Month.of(month).length(Year.isLeap(year));
        return exists ? LocalDate.of(year, month, day) : null;
    }

    /** Reads 12:00:00, with up to nine decimals. */
    static LocalTime time(byte[] bytes, int start, int end) {
        if (end - start < TIME_LENGTH || bytes[start + 2] != ':' || bytes[start + 5] != ':') {
            return null;
        }
        int hour = twoDigits(bytes, start);
        int minute = twoDigits(bytes, start + 3);
        int second = twoDigits(bytes, start + 6);
        int nanos = end - start == TIME_LENGTH ? 0 : nanos(bytes, start + TIME_LENGTH, end);
        return hour < 24 && minute < 60 && second < 60 && nanos >= 0 ? LocalTime.of(hour, minute, second, nanos) : null;
    }

    /** Reads a date, a T or a space, a time, and optionally an offset: Z, +01 or +01:00. The default is UTC. */
    static Instant instant(byte[] bytes, int start, int end) {
        int between = start + DATE_LENGTH;
        if (end - between <= TIME_LENGTH || (bytes[between] != 'T' && bytes[between] != ' ')) {
            return null;
        }
        int timeEnd = end;
        int offsetMinutes = 0;
        if (bytes[end - 1] == 'Z') {
            timeEnd--;
        } else if (isSign(bytes[end - HOURS_OFFSET_LENGTH])) {
            timeEnd -= HOURS_OFFSET_LENGTH;
            offsetMinutes = twoDigits(bytes, timeEnd + 1) * 60;
        } else if (isSign(bytes[end - OFFSET_LENGTH]) && bytes[end - 3] == ':' && twoDigits(bytes, end - 2) < 60) {
            timeEnd -= OFFSET_LENGTH;
            offsetMinutes = twoDigits(bytes, timeEnd + 1) * 60 + twoDigits(bytes, end - 2);
        }
        LocalDate date = date(bytes, start, between);
        LocalTime time = time(bytes, between + 1, timeEnd);
        if (date == null || time == null || offsetMinutes > MAX_OFFSET_MINUTES) {
            return null;
        }
        int offsetSeconds = offsetMinutes * (timeEnd < end && bytes[timeEnd] == '-' ? -60 : 60);
        return Instant.ofEpochSecond(date.toEpochDay() * SECONDS_PER_DAY - offsetSeconds, time.toNanoOfDay());
    }

    /** For a text that {@link #instant} has read. */
    static boolean endsInZone(byte[] bytes, int end) {
        return bytes[end - 1] == 'Z' || isSign(bytes[end - HOURS_OFFSET_LENGTH]) || isSign(bytes[end - OFFSET_LENGTH]);
    }

    /** For a text that {@link #instant} has read. */
    static boolean endsInUtc(byte[] bytes, int end) {
        return bytes[end - 1] == 'Z'
                || (twoDigits(bytes, end - 2) == 0
                        && (isSign(bytes[end - HOURS_OFFSET_LENGTH])
                                || (isSign(bytes[end - OFFSET_LENGTH])
                                        && twoDigits(bytes, end - OFFSET_LENGTH + 1) == 0)));
    }

    private static boolean isSign(byte character) {
        return character == '+' || character == '-';
    }

    /** Reads a point and the decimals of a second; -1 for other text. */
    private static int nanos(byte[] bytes, int point, int end) {
        int decimals = end - point - 1;
        if (bytes[point] != '.' || decimals < 1 || decimals > NANO_DIGITS) {
            return -1;
        }
        int nanos = 0;
        for (int i = 1; i <= NANO_DIGITS; i++) {
            int digit = i <= decimals ? bytes[point + i] - '0' : 0;
            if (digit < 0 || digit > 9) {
                return -1;
            }
            nanos = nanos * 10 + digit;
        }
        return nanos;
    }

    private static int twoDigits(byte[] bytes, int at) {
        int tens = bytes[at] - '0';
        int ones = bytes[at + 1] - '0';
        return (tens | ones | 9 - tens | 9 - ones) < 0 ? INVALID : tens * 10 + ones;
    }
}
