package io.rondo.jobmaster.client.submit;

import io.rondo.engine.planned.analysis.TaskCode.Call;
import io.rondo.jobmaster.client.protocol.Surroundings.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows which calls of the JDK take something from their process's surroundings. The patterns match {@link Call#signature}.
 *
 * @param matters whether a call's result is more than logged
 */
record SurroundingCalls(List<Call> all, Predicate<Call> matters) {
    private static final Pattern VARIABLE = Pattern.compile("java/lang/System\\.getenv.*");

    private static final Pattern PROPERTY = Pattern.compile(
            "java/lang/(System\\.getPropert|Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean).*");

    private static final Pattern SETS_PROPERTY = Pattern.compile("java/lang/System\\.setProperty.*");

    private static final Pattern FILE =
            Pattern.compile("java/(io/(File|FileReader|FileInputStream|RandomAccessFile)\\.<init>"
                    + "|nio/file/(Path\\.of|Paths\\.get))\\(Ljava/lang/String;.*");

    private static final Pattern OPENS = Pattern.compile(
            "java/(nio/file/Files\\.|nio/channels/|util/Scanner\\.<init>"
                    + "|io/(FileReader|FileInputStream|RandomAccessFile|File\\.(exists|is[FD]|can|list|length|lastModified))).*");

    private static final Pattern EXISTS =
            Pattern.compile("java/(nio/file/Files|io/File)\\.(exists|notExists|is[FDR]|can|list).*");

    private static final Pattern TIME_ZONE =
            Pattern.compile("java/(time/(ZoneId\\.systemDefault|Clock\\.systemDefaultZone"
                    + "|(Local|Zoned|Offset|Year|Month)\\w*\\.now)\\(\\)|util/TimeZone\\.getDefault"
                    + "|(util/Date|sql/(Date|Time|Timestamp))\\.(toString|toLocal|valueOf|parse|<init>\\(III"
                    + "|get(Year|Month|Date|Day|Hours))).*");

    /** Their objects have the default time zone until they are given another. */
    private static final Pattern WITH_ZONE =
            Pattern.compile("java/(text/(SimpleDateFormat\\.<init>|DateFormat\\.get\\w*Instance)"
                    + "|util/(Calendar\\.getInstance|GregorianCalendar\\.<init>)(?!\\(Ljava/util/TimeZone)).*");

    private static final Pattern SETS_ZONE = Pattern.compile(".*\\.setTimeZone.*");

    /** Such an object shows the default time zone when it is printed, unless a format has one of its own. */
    private static final Pattern OLD_DATE =
            Pattern.compile("java/(util/Date|sql/(Date|Time|Timestamp))\\.(<init>\\(J|from\\().*");

    private static final Pattern CHARACTER_SET = Pattern.compile("java/(nio/charset/Charset\\.defaultCharset"
            + "|lang/String\\.(getBytes\\(\\)|<init>\\(\\[B(II)?\\))|io/ByteArrayOutputStream\\.toString\\(\\)"
            + "|io/(File|InputStream|OutputStream)(Reader|Writer)\\.<init>\\([^;]*;Z?\\)"
            + "|io/PrintWriter\\.<init>\\(Ljava/(io/(File|OutputStream)|lang/String);Z?\\)"
            + "|util/Scanner\\.<init>\\(Ljava/(io/(File|InputStream)|nio/file/Path);\\)).*");

    private static final Pattern LOCALE =
            Pattern.compile("java/(util/Locale\\.getDefault|text/\\w+Format\\.getCurrencyInstance\\(\\)).*");

    /** Each of these has a form that takes a locale. */
    private static final Pattern FORMATS = Pattern.compile(
            "(?!.*Ljava/util/Locale;)java/(lang/String\\.format(ted)?|io/PrintWriter\\.(printf|format)"
                    + "|text/(Collator|\\w+Format(Symbols)?)\\.get\\w*Instance|text/(SimpleDate|Message)Format\\.(<init>|format(?=\\(Ljava/lang/String))"
                    + "|text/DecimalFormat(Symbols)?\\.<init>(?!.*Symbols;)|time/format/DateTimeFormatter\\.of(Pattern|Localized\\w+))\\(.*");

    private static final Pattern CASE = Pattern.compile("java/lang/String\\.to(Lower|Upper)Case\\(\\).*");

    List<Call> ofVariables() {
        return used(VARIABLE).toList();
    }

    List<Call> ofProperties() {
        return used(PROPERTY).toList();
    }

    boolean setsProperty(String name) {
        return matching(SETS_PROPERTY).stream().anyMatch(call -> call.literal().equals(Optional.of(name)));
    }

    /** Code that never looks at a file only works on the text of its paths. */
    List<Call> ofFiles() {
        return matching(OPENS).isEmpty() ? List.of() : used(FILE).toList();
    }

    boolean asksWhetherFileExists() {
        return !matching(EXISTS).isEmpty();
    }

    Optional<Call> firstUseOfDefault(Kind used) {
        return switch (used) {
            case VARIABLE, PROPERTY, RELATIVE_PATH -> Optional.empty();
            case TIME_ZONE -> first(TIME_ZONE).or(this::firstWithoutZone);
            case CHARACTER_SET -> first(CHARACTER_SET);
            case LOCALE -> first(LOCALE);
            case FORMATS -> first(FORMATS);
            case CASE -> first(CASE);
        };
    }

    private Optional<Call> firstWithoutZone() {
        int given = matching(SETS_ZONE).size();
        if (matching(WITH_ZONE).size() > given) {
            return first(WITH_ZONE);
        }
        return given > 0 ? Optional.empty() : first(OLD_DATE);
    }

    private Optional<Call> first(Pattern signature) {
        return used(signature).findFirst();
    }

    private Stream<Call> used(Pattern signature) {
        return matching(signature).stream().filter(matters);
    }

    private List<Call> matching(Pattern signature) {
        return all.stream()
                .filter(call -> signature.matcher(call.signature()).matches())
                .toList();
    }
}
