package io.rondo.base.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * The values that a setting accepts. A rule excludes only values that are impossible or would lose data, not unwise
 * ones.
 *
 * @param expected the accepted values in words, as they follow "must be"
 * @param fits tests a value; may throw the exceptions of {@link SettingValue}
 */
record SettingRule(Type type, String expected, Predicate<String> fits) {
    static final SettingRule TEXT = new SettingRule("text", value -> true);
    static final SettingRule FLAG = new SettingRule(
            "true or false", value -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false"));
    static final SettingRule DECIMAL = new SettingRule("a number that is not negative", value -> {
        double decimal = SettingValue.decimal(value);
        return decimal >= 0 && !Double.isInfinite(decimal);
    });
    static final SettingRule SIZE = size(0, Long.MAX_VALUE, "a size such as 512m");
    static final SettingRule POSITIVE_SIZE = size(1, Long.MAX_VALUE, "a size such as 512m, greater than 0");
    /** Limited, as a writer keeps each chunk in memory until enough nodes have stored it. */
    static final SettingRule CHUNK = size(1, 1 << 30, "a size such as 64m, greater than 0 and up to 1g");

    static final SettingRule DURATION = duration(0, Duration.ofHours(100_000), "a duration such as 500ms, 10s or 5m");
    static final SettingRule POSITIVE_DURATION =
            duration(1, Duration.ofHours(100), "a duration such as 500ms, 10s or 5m, greater than 0 and up to 100h");

    static final SettingRule COUNT_OR_SHARE = new SettingRule(
            "a whole number such as 100, or a percentage such as 0.5%",
            value -> value.matches("\\d{0,18}|(100(\\.0+)?|\\d{1,2}(\\.\\d+)?)%"));

    static final SettingRule USER_IDS =
            new SettingRule("a range of user ids from 1000 on, such as 70000-70999, or none", value -> {
                String[] ends = value.split("-");
                return value.isEmpty()
                        || value.equals(SettingKey.NO_TASK_USERS)
                        || value.matches("[1-9]\\d{3,8}-[1-9]\\d{3,8}")
                                && Integer.parseInt(ends[0]) < Integer.parseInt(ends[1]);
            });

    static final SettingRule LOG_LEVELS = new SettingRule(
            "trace, debug, info, warn, error or off, or a list such as info,io.rondo.dfs=debug",
            value -> Arrays.stream(value.split(",", -1))
                    .allMatch(part -> part.strip().matches("(?i)([\\w.$]+=)?(trace|debug|info|warn|error|off)")));

    static final SettingRule JAVA_OPTIONS = new SettingRule(
            "options of the JVM such as -Dname=value, -XX:… or --add-opens=…, without the heap's size, which rondo.task-memory sets",
            value -> JavaOptions.split(value).stream().allMatch(JavaOptions::isAllowed));

    /** Sizes and durations have several spellings. */
    enum Type {
        PLAIN,
        BYTES,
        TIME;

        Object parse(String value) {
            return switch (this) {
                case PLAIN -> value;
                case BYTES -> SettingValue.bytes(value);
                case TIME -> SettingValue.duration(value);
            };
        }
    }

    SettingRule(String expected, Predicate<String> fits) {
        this(Type.PLAIN, expected, fits);
    }

    static SettingRule oneOf(String... values) {
        return new SettingRule(String.join(" or ", values), List.of(values)::contains);
    }

    static SettingRule someOf(String... values) {
        return new SettingRule(
                "none, or some of " + String.join(", ", values) + " with commas",
                value -> value.equals("none") || List.of(values).containsAll(List.of(value.split(",", -1))));
    }

    static SettingRule count(int min, int max) {
        return new SettingRule("a whole number from " + min + " to " + max, value -> {
            int count = SettingValue.count(value);
            return count >= min && count <= max;
        });
    }

    static SettingRule count(int min) {
        return new SettingRule("a whole number, " + min + " or more", value -> SettingValue.count(value) >= min);
    }

    private static SettingRule size(long min, long max, String expected) {
        return new SettingRule(Type.BYTES, expected, value -> {
            long bytes = SettingValue.bytes(value);
            return bytes >= min && bytes <= max;
        });
    }

    private static SettingRule duration(long minMillis, Duration max, String expected) {
        return new SettingRule(Type.TIME, expected, value -> {
            Duration duration = SettingValue.duration(value);
            return duration.compareTo(Duration.ofMillis(minMillis)) >= 0 && duration.compareTo(max) <= 0;
        });
    }

    boolean allows(String value) {
        try {
            return fits.test(value);
        } catch (ArithmeticException | IllegalArgumentException e) {
            return false; // not even a number, size or duration
        }
    }
}
