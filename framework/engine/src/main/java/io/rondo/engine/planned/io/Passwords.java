package io.rondo.engine.planned.io;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds what looks like a password in the arguments of jobs and the messages of other systems. */
public final class Passwords {
    private static final String NAME =
            "(?:password\\d?|passwd|pwd|passphrase|secret|token|credentials?|signature|\\bsig"
                    + "|(?:api|access|account|private|secret)[_.-]?key)";

    /** Systems differ in where a value ends, so all that follows the name is taken. */
    private static final Pattern NAMED = Pattern.compile("(?is)(" + NAME + "\\s*=).*");

    /** An option whose value is the next word. */
    private static final Pattern OPTION = Pattern.compile("(?i)-[\\w.-]*" + NAME);

    /** Within one word: an option and its value, or a member of JSON or YAML. */
    private static final Pattern WITHIN_WORD = Pattern.compile("(?is)((?<!\\S)" + OPTION.pattern() + "\\s+|" + NAME
            + "[\"']?\\s*:\\s*)(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*'|\\S+)");

    private static final Pattern BEFORE_HOST = Pattern.compile("(://[^/:@]*:|jdbc:oracle:\\w+:\\w+/)[^/]*@");

    private static final Pattern SECRET_KEY =
            Pattern.compile("(?i)secret|passw|passphrase|pwd|token|credential|(api|access|account|private).?key");

    /** A value may be a whole configuration in JSON or YAML. */
    private static final Pattern SECRET_MEMBER =
            Pattern.compile("(?:" + SECRET_KEY.pattern() + ")\\w{0,20}[\"']?\\s*:");

    /** Unlike a token or a key, a value of this name is a secret for certain. */
    private static final String LOGIN = "(?i)(?:password\\d?|passwd|pwd|passphrase)";

    private static final Pattern LOGIN_NAME = Pattern.compile("[\\w.-]*" + LOGIN);
    private static final Pattern LOGIN_VALUE = Pattern.compile("(" + LOGIN + "(?:=|\\s+))[^&;\\s]*");

    /** A name and its value: as a word, as a parameter of a URL, or as a member of JSON. */
    private static final Pattern ASSIGNED =
            Pattern.compile("(?i)(?:^|[?&;,:{=\\s])\"?([\\w.-]{0,100}" + NAME + ")(?:=|\"\\s*:\\s*\")([^&;\"\\s]*)");

    /** What stands for a password that is kept elsewhere, or for none; or a pattern that searches for one. */
    private static final Pattern PLACEHOLDER = Pattern.compile("|true|false|\\$\\{.*}|\\(?(\\.|\\\\[wS]|\\[.*])[*+].*");

    /** Unlike a word, a number, a path or the name of a variable, a generated secret mixes small letters and digits. */
    private static final Pattern GENERATED = Pattern.compile("(?=.*\\d)(?=.*[a-z])\\w[\\w.~+/%:-]{5,}=*");

    private static final Pattern LOGIN_BEFORE_HOST =
            Pattern.compile("://[^/:@?\\s]*:(?!\\$\\{)[^/?;\\s]+@|jdbc:oracle:\\w+:\\w+/[^/]+@");

    /** A copy's option, whose column may be named like a password. */
    private static final String COLUMN_TYPE = "--type=";

    private Passwords() {}

    /**
     * Names the first secret among some words that is one beyond reasonable doubt. The other methods hide much more, since a
     * mistake there stops no job.
     */
    public static Optional<String> firstIn(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (OPTION.matcher(word).matches()
                    && i + 1 < words.size()
                    && !words.get(i + 1).startsWith("--")) {
                if (isSecret(word, words.get(++i))) {
                    return Optional.of(word);
                }
            } else if (LOGIN_BEFORE_HOST.matcher(word).find()) {
                return Optional.of("the password in a URL");
            }
            Matcher pair = ASSIGNED.matcher(word);
            for (int from = 0; !word.startsWith(COLUMN_TYPE) && pair.find(from); from = pair.start(2)) {
                if (isSecret(pair.group(1), pair.group(2))) {
                    return Optional.of(pair.group(1));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isSecret(String name, String value) {
        return LOGIN_NAME.matcher(name).matches()
                ? !PLACEHOLDER.matcher(value).matches()
                : GENERATED.matcher(value).matches();
    }

    /**
     * A value without the passwords of logins, but with all else that it has.
     *
     * @param name its option or the key of its setting; may be empty
     */
    public static String withoutLogins(String name, String value) {
        return LOGIN_NAME.matcher(name).matches()
                ? ""
                : BEFORE_HOST
                        .matcher(LOGIN_VALUE.matcher(value).replaceAll("$1"))
                        .replaceAll("$1@");
    }

    /**
     * The text with stars for the passwords of URLs, and for values such as {@code sslpassword=…} and {@code token=…}.
     */
    public static String hiddenIn(String text) {
        return BEFORE_HOST.matcher(NAMED.matcher(text).replaceFirst("$1***")).replaceAll("$1***@");
    }

    /** The arguments with stars also for a word after an option such as {@code --password}, and for such members. */
    public static List<String> hiddenInArguments(List<String> arguments) {
        List<String> shown = new ArrayList<>();
        boolean secret = false;
        for (String word : arguments) {
            shown.add(secret ? "***" : WITHIN_WORD.matcher(hiddenIn(word)).replaceAll("$1***"));
            secret = OPTION.matcher(word).matches();
        }
        return List.copyOf(shown);
    }

    /** A setting's value without passwords, or only stars if its key suggests a secret. */
    public static String hiddenInSetting(String key, String value) {
        return SECRET_KEY.matcher(key).find()
                        || NAMED.matcher(key + "=").find()
                        || SECRET_MEMBER.matcher(value).find()
                ? "***"
                : hiddenIn(value);
    }
}
