package io.rondo.formats.row;

import static io.rondo.formats.row.TimeTexts.number;
import static java.util.regex.Pattern.CASE_INSENSITIVE;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations in ISO 8601, and as spreadsheets, Python, pandas and databases print them. */
final class DurationTexts {
    /** The days have a sign of their own: pandas prints minus one hour as "-1 days +23:00:00". */
    private static final Pattern CLOCK = Pattern.compile("(?:(?<days>[+-]?\\d{1,9}) days?,? )?(?<sign>[+-])?"
            + "(?<hours>\\d{1,9}):(?<minutes>[0-5]\\d):(?<seconds>[0-5]\\d)(?:[.,](?<fraction>\\d{1,9}))?");

    private static final Pattern WORDS = Pattern.compile(
            "(?<sign>-)?(?:(?<days>\\d{1,9}) ?d(?:ays?)?,? ?)?(?:(?<hours>\\d{1,9}) ?h(?:ours?|rs?)?,? ?)?"
                    + "(?:(?<minutes>\\d{1,9}) ?(?:(?-i:m)|min(?:ute)?s?),? ?)?"
                    + "(?:(?<seconds>\\d{1,9})(?:[.,](?<fraction>\\d{1,9}))? ?s(?:ec(?:ond)?s?)?,? ?)?"
                    + "(?:(?<millis>\\d{1,9}) ?ms)?",
            CASE_INSENSITIVE);
    private static final Pattern ISO = Pattern.compile("[+-]?P.+", CASE_INSENSITIVE);
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d++(?:[.,]\\d++)?");

    private DurationTexts() {}

    static Duration parse(String text) {
        if (ISO.matcher(text).matches()) {
            return Duration.parse(text);
        } else if (NUMBER.matcher(text).matches()) {
            throw UnfitText.ambiguous("Give the number's unit, as in @Column(unit = ChronoUnit.SECONDS)");
        }
        Matcher clock = CLOCK.matcher(text);
        if (clock.matches()) {
            return signed(clock, time(clock)).plusDays(number(clock, "days"));
        }
        Matcher words = WORDS.matcher(text);
        UnfitText.require(text.length() > 1 && words.matches(), "Write it as 1:30:00, 1h 30m or PT1H30M");
        return signed(words, time(words).plusDays(number(words, "days")).plusMillis(number(words, "millis")));
    }

    private static Duration time(Matcher parts) {
        return Duration.ofHours(number(parts, "hours"))
                .plusMinutes(number(parts, "minutes"))
                .plusSeconds(number(parts, "seconds"))
                .plusNanos(TimeTexts.nanos(parts.group("fraction")));
    }

    private static Duration signed(Matcher parts, Duration length) {
        return "-".equals(parts.group("sign")) ? length.negated() : length;
    }
}
