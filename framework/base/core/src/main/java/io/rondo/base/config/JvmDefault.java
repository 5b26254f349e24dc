package io.rondo.base.config;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A default of the JVM that a job's code may use, and that a task takes from its own machine. None is carried from the submitter, since
 * that would change the results of released jobs. A difference is named instead, in three steps:
 *
 * <ol>
 *   <li>The submitter puts its own value into the job's {@link #setting}, if the code uses the default.
 *   <li>A task whose value differs reports one of the {@link #differences} as a counter.
 *   <li>The submitter words the {@link #notices}.
 * </ol>
 */
public enum JvmDefault {
    TIME_ZONE("time zone", "user.timezone"),
    CHARACTER_SET("character set", "file.encoding"),

    /** All of the locale, as code sees it that asks for the locale or its currency. */
    LOCALE("locale", "user.language"),

    /** The locale as far as it shows in numbers and dates. */
    FORMATS("locale", "user.language"),

    /** The locale as far as it shows in upper and lower case. */
    CASE("locale", "user.language");

    private static final String SETTING = "rondo.submitter.";
    private static final String COUNTER = "rondo.other-default ";

    /** The default, the task's value, the submitter's value, and the place in the code. */
    private static final Pattern DIFFERENCE = Pattern.compile(COUNTER + "(\\S+) (\\S+) (\\S+) (.*)");

    private static final Pattern OWN_CASE_RULES = Pattern.compile("(tr|az|lt)(-.*)?");
    private static final int MAX_COUNTER_NAME = 128;

    private final String noun;
    private final String property;

    JvmDefault(String noun, String property) {
        this.noun = noun;
        this.property = property;
    }

    /** Whether one of a JVM's options chooses it. */
    public boolean isSetBy(List<String> options) {
        return options.stream().anyMatch(option -> option.startsWith("-D" + property + "="));
    }

    /**
     * The job's setting that holds the value of this process.
     *
     * @param place where the code uses the default
     */
    public Map.Entry<String, String> setting(String place) {
        return Map.entry(SETTING + word(), current() + " " + place.replaceAll("[^!-~]", "?"));
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private String current() {
        return switch (this) {
            case TIME_ZONE -> zoneName(ZoneId.systemDefault().normalized().getId());
            case CHARACTER_SET -> Charset.defaultCharset().name();
            case LOCALE, CASE -> Locale.getDefault().toLanguageTag();
            case FORMATS -> Locale.getDefault(Locale.Category.FORMAT).toLanguageTag();
        };
    }

    /** Java's option takes no bare offset. */
    private static String zoneName(String normalized) {
        return normalized.equals("Z") ? "UTC" : normalized.replaceFirst("^(?=[+-])", "GMT");
    }

    private boolean differ(String submitter, String task) {
        return !submitter.equals(task)
                && switch (this) {
                    case TIME_ZONE, LOCALE -> true;
                    case CHARACTER_SET -> !submitter.equals("US-ASCII"); // which nobody has chosen
                    case FORMATS -> !isOfPosix(submitter) || !isOfPosix(task);
                    case CASE ->
                        OWN_CASE_RULES.matcher(submitter).matches()
                                || OWN_CASE_RULES.matcher(task).matches();
                };
    }

    /** What Java makes of the locales C and C.UTF-8. */
    private static boolean isOfPosix(String locale) {
        return List.of("en", "en-US", "und").contains(locale);
    }

    /** The names of the counters by which a task of this process reports that its defaults are not its submitter's. */
    public static List<String> differences(Map<String, String> jobSettings) {
        List<String> counters = new ArrayList<>();
        for (JvmDefault used : values()) {
            String submitter = jobSettings.get(SETTING + used.word());
            if (submitter != null && used.differ(submitter.split(" ", 2)[0], used.current())) {
                String name = COUNTER + used.word() + " " + used.current() + " " + submitter;
                counters.add(name.substring(0, Math.min(name.length(), MAX_COUNTER_NAME)));
            }
        }
        return counters;
    }

    /** One sentence for each default that differs in a task of the job with these counters. */
    public static List<String> notices(Map<String, Long> counters) {
        List<String> notices = new ArrayList<>();
        List<String> named = new ArrayList<>();
        for (JvmDefault used : values()) {
            for (String name : counters.keySet()) {
                Matcher found = DIFFERENCE.matcher(name);
                if (found.matches() && found.group(1).equals(used.word()) && !named.contains(used.noun)) {
                    named.add(used.noun);
                    notices.add(used.notice(found.group(2), found.group(3), found.group(4)));
                }
            }
        }
        return notices;
    }

    private String notice(String task, String submitter, String place) {
        return "The code at " + place + " uses the default " + noun + ", which is " + submitter
                + " where the job was submitted, but " + task + " in a task. Name the " + noun
                + " in the code, or add " + options(submitter) + " to the setting " + SettingKey.TASK_JAVA_OPTIONS.key()
                + ".";
    }

    private String options(String value) {
        if (this == TIME_ZONE || this == CHARACTER_SET) {
            return "-D" + property + "=" + value;
        }
        Locale locale = Locale.forLanguageTag(value);
        return "-D" + property + "=" + locale.getLanguage() + " -Duser.country=" + locale.getCountry();
    }
}
