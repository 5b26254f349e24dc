package io.rondo.formats.row;

import static io.rondo.formats.row.UnfitText.require;
import static java.util.regex.Pattern.CASE_INSENSITIVE;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the forms of dates and times that have one meaning, and shows the pattern for those that have two. */
final class TimeTexts {
    static final String UNIT = "Give the unit of a number since 1970, as in @Column(unit = ChronoUnit.MILLIS)";

    /** As days since 1970, these would lie after the year 2050. */
    private static final Pattern SERIAL = Pattern.compile("[345]\\d{4}(\\.\\d++)?");

    private static final String SPREADSHEET_DAYS =
            "If it is a day as spreadsheets count them, format the column as dates there, or read it as a number and add it to 1899-12-30. Otherwise give the unit of a number since 1970, as in @Column(unit = ChronoUnit.SECONDS)";

    private static final String FORMS = "Write it as 2024-03-05 or 2024-03-05 14:30:00, or give its form, as in"
            + " @Column(pattern = \"d/M/yyyy\")";
    private static final String CLOCK_FORMS =
            "Write it as 14:30 or 14:30:00, or give its form, as in @Column(pattern = \"HH.mm\")";
    private static final int MAX_LENGTH = 100;
    private static final int NANO_DIGITS = 9;

    private static final String YEAR = "(?<year>\\d{4}|\\d\\d)(?!\\d)";
    private static final Pattern YEAR_FIRST = Pattern.compile(
            "(?<year>\\d{4})(?<gap>[-/. ])(?<month>\\d\\d?|[a-z]{3,9})\\k<gap>(?<day>\\d\\d?+)", CASE_INSENSITIVE);
    private static final Pattern YEAR_LAST =
            Pattern.compile("(?<first>\\d\\d?)(?<gap>[-/]|\\. ?)(?<second>\\d\\d?)\\k<gap>" + YEAR);
    private static final Pattern DAY_AND_NAME = Pattern.compile(
            "(?<day>\\d\\d?)(?:st|nd|rd|th|\\.)?(?<gap>[-/ ]?)(?<month>[a-z]{3,9})\\.?,?\\k<gap>" + YEAR,
            CASE_INSENSITIVE);
    private static final Pattern NAME_AND_DAY = Pattern.compile(
            "(?<month>[a-z]{3,9})\\.?[-/ ](?<day>\\d\\d?)(?:st|nd|rd|th)?(?:, ?|[-/ ])(?<year>\\d{4})",
            CASE_INSENSITIVE);
    private static final List<Pattern> DATES = List.of(YEAR_FIRST, YEAR_LAST, DAY_AND_NAME, NAME_AND_DAY);

    /** With the day or the month first, these digits would have a month 19 or 20. */
    private static final Pattern COMPACT = Pattern.compile("(?<year>(?:19|20)\\d\\d)(?<month>\\d\\d)(?<day>\\d\\d)");

    private static final Pattern WEEKDAY =
            Pattern.compile("(?:mon|tue|wed|thu|fri|sat|sun)[a-z]{0,6}\\.?,? ", CASE_INSENSITIVE);
    private static final String CLOCK = "(?<hour>\\d\\d?)(?::(?<minute>\\d\\d)(?::(?<second>\\d\\d)"
            + "(?:[.,](?<fraction>\\d{0,9}))?)?)?(?: ?(?<half>[ap])\\.?m\\.?)?";
    private static final Pattern TIME = Pattern.compile(CLOCK, CASE_INSENSITIVE);
    private static final Pattern AFTER_DATE = Pattern.compile(
            "(?<gap>T|,? |:| at )" + CLOCK + "(?: ?(?:Z|(?:UTC|GMT)?(?<offset>[+-]\\d[\\d:]*)|UTC|GMT))?",
            CASE_INSENSITIVE);
    private static final Pattern MONTH_LAST =
            Pattern.compile("(?<year>\\d{4})[-/. ](?<month>\\d\\d?|[a-z]{3,9})", CASE_INSENSITIVE);
    private static final Pattern MONTH_FIRST =
            Pattern.compile("(?<month>\\d\\d?|[a-z]{3,9})[-/. ](?<year>\\d{4})", CASE_INSENSITIVE);
    private static final Pattern EPOCH = Pattern.compile("-?\\d{9,}(?:\\.\\d+)?|-?\\d\\.\\d+[eE]\\+?\\d\\d?");
    private static final Pattern SPACES = Pattern.compile("[ \\u00a0\\u202f]+");

    private TimeTexts() {}

    /** A date, or a timestamp at midnight. */
    static LocalDate date(String text) {
        Matcher compact = COMPACT.matcher(text);
        return compact.matches() ? named(compact) : day(timestamp(text));
    }

    static LocalDate day(ZonedDateTime time) {
        require(time.toLocalTime().equals(LocalTime.MIDNIGHT), "It has a time of day. Declare it as LocalDateTime");
        return time.toLocalDate();
    }

    /** A date, which a time and an offset may follow. The defaults are midnight and UTC. */
    static ZonedDateTime timestamp(String typed) {
        require(!typed.isEmpty() && typed.length() <= MAX_LENGTH, FORMS);
        String text = withPlainSpaces(typed);
        if (EPOCH.matcher(text).matches()) {
            throw UnfitText.ambiguous(UNIT);
        } else if (text.endsWith("]") || text.startsWith("+") || text.startsWith("-")) {
            return iso(text); // it has a region, or a year beyond four digits
        }
        Matcher weekday = WEEKDAY.matcher(text);
        int start = weekday.lookingAt() ? weekday.end() : 0;
        for (Pattern form : DATES) {
            Matcher date = form.matcher(text).region(start, text.length());
            if (date.lookingAt()) {
                Matcher clock = date.end() == text.length()
                        ? null
                        : AFTER_DATE.matcher(text).region(date.end(), text.length());
                require(clock == null || clock.matches(), FORMS);
                LocalTime time = clock == null ? LocalTime.MIDNIGHT : time(clock);
                String offset = clock == null ? null : clock.group("offset");
                return ZonedDateTime.of(
                        form.equals(YEAR_LAST) ? numbered(date, clock) : withCentury(date, clock),
                        time,
                        offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset));
            }
        }
        require(!SERIAL.matcher(text).matches(), SPREADSHEET_DAYS);
        throw new UnfitText(text.chars().allMatch(Character::isDigit) ? UNIT + ". " + FORMS : FORMS);
    }

    /** ISO 8601 alone, also with a space for the T. */
    static ZonedDateTime iso(String text) {
        String iso =
                text.replace(" UTC", "Z").replace(" +", "+").replace(" -", "-").replace(' ', 'T');
        int time = iso.indexOf('T');
        if (time < 0) {
            return LocalDate.parse(iso).atStartOfDay(ZoneOffset.UTC);
        }
        if (iso.endsWith("]")) {
            return ZonedDateTime.parse(iso);
        }
        int offset = Math.max(iso.indexOf('Z', time), Math.max(iso.indexOf('+', time), iso.indexOf('-', time)));
        return offset < 0
                ? LocalDateTime.parse(iso).atZone(ZoneOffset.UTC)
                : LocalDateTime.parse(iso.substring(0, offset)).atZone(ZoneOffset.of(iso.substring(offset)));
    }

    static LocalTime time(String text) {
        Matcher clock = TIME.matcher(withPlainSpaces(text));
        require(clock.matches(), CLOCK_FORMS);
        return time(clock);
    }

    static YearMonth month(String text) {
        for (Pattern form : List.of(MONTH_LAST, MONTH_FIRST)) {
            Matcher parts = form.matcher(text);
            if (parts.matches()) {
                return YearMonth.of(number(parts, "year"), monthNumber(parts.group("month")));
            }
        }
        return YearMonth.parse(text);
    }

    /** Recent versions of Java, macOS and Windows put a narrow space before PM. */
    static String withPlainSpaces(String text) {
        return SPACES.matcher(text).replaceAll(" ");
    }

    /** With points the day comes first. With slashes and hyphens it is the number that cannot be a month. */
    private static LocalDate numbered(Matcher date, Matcher clock) {
        int first = number(date, "first");
        int second = number(date, "second");
        String gap = date.group("gap");
        boolean points = gap.startsWith(".");
        boolean shortYear = date.group("year").length() == 2;
        boolean eitherOrder = !points && first != second && Math.max(first, second) <= 12;
        boolean dayFirst = points || first >= second;
        require(first > 0 && second > 0, FORMS);
        if (eitherOrder || shortYear) {
            String rest = gap + (shortYear ? "yy" : "yyyy") + clockPattern(clock);
            String dayMonth = annotation("d" + gap + "M" + rest);
            String monthDay = annotation("M" + gap + "d" + rest);
            throw UnfitText.ambiguous(
                    eitherOrder
                            ? "The day or the month may come first. Choose " + dayMonth + " or " + monthDay
                            : withoutCentury(dayFirst ? dayMonth : monthDay));
        }
        return checked(number(date, "year"), dayFirst ? second : first, dayFirst ? first : second);
    }

    private static LocalDate withCentury(Matcher date, Matcher clock) {
        LocalDate day = named(date);
        if (date.group("year").length() == 2) {
            String gap = date.group("gap");
            String month = date.group("month").length() == 3 ? "MMM" : "MMMM";
            throw UnfitText.ambiguous(withoutCentury(annotation("d" + gap + month + gap + "yy" + clockPattern(clock))));
        }
        return day;
    }

    private static String withoutCentury(String annotation) {
        return "Its year has no century. Give its form, as in " + annotation + " for the years from 2000";
    }

    private static String annotation(String pattern) {
        return "@Column(pattern = \"" + pattern + "\")";
    }

    private static String clockPattern(Matcher clock) {
        if (clock == null) {
            return "";
        }
        boolean halves = clock.group("half") != null;
        String fraction = clock.group("fraction");
        return clock.group("gap").replaceAll("[a-zA-Z]+", "'$0'")
                + (halves ? "h" : "H")
                + (clock.group("minute") == null ? "" : ":mm")
                + (clock.group("second") == null ? "" : ":ss")
                + (fraction == null ? "" : "." + "S".repeat(fraction.length()))
                + (halves ? " a" : "");
    }

    private static LocalDate named(Matcher date) {
        return checked(number(date, "year"), monthNumber(date.group("month")), number(date, "day"));
    }

    private static LocalDate checked(int year, int month, int day) {
        require(
                month >= 1 && month <= 12 && day >= 1 && day <= Month.of(month).length(Year.isLeap(year)),
                "There is no such day");
        return LocalDate.of(year, month, day);
    }

    /** A number, or at least three letters of an English name. */
    private static int monthNumber(String text) {
        if (Character.isDigit(text.charAt(0))) {
            return Integer.parseInt(text);
        }
        String start = text.toUpperCase(Locale.ROOT);
        for (Month month : Month.values()) {
            if (month.name().startsWith(start)) {
                return month.getValue();
            }
        }
        throw new UnfitText("Names of months are read in English only");
    }

    private static LocalTime time(Matcher clock) {
        int hour = number(clock, "hour");
        int minute = number(clock, "minute");
        int second = number(clock, "second");
        String half = clock.group("half");
        require(half != null || clock.group("minute") != null, CLOCK_FORMS);
        require((half == null ? hour < 24 : hour >= 1 && hour <= 12) && minute < 60 && second < 60);
        if (half != null) {
            hour = hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
        }
        return LocalTime.of(hour, minute, second, nanos(clock.group("fraction")));
    }

    /** The nanoseconds of up to nine decimals, or 0 for null. */
    static int nanos(String fraction) {
        return fraction == null ? 0 : Integer.parseInt(fraction + "0".repeat(NANO_DIGITS - fraction.length()));
    }

    /** A group's digits, or 0 if it is absent. */
    static int number(Matcher parts, String group) {
        String digits = parts.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }
}
