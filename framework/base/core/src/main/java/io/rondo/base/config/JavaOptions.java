package io.rondo.base.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The options that a job may give to the JVMs of its tasks, as one text in which quotes work as in a shell. */
public final class JavaOptions {
    /** These may have their value in the next word. */
    private static final Set<String> WITH_VALUE =
            Set.of("--add-opens", "--add-exports", "--add-reads", "--add-modules", "--enable-native-access");

    /** Other options would change what the JVM runs, as {@code -cp} and {@code -jar} do. */
    private static final Pattern ALLOWED = Pattern.compile(
            "(?s)-D.+|-X.+|-(ea|da|esa|dsa|enableassertions|disableassertions|verbose|javaagent|agentlib|agentpath)(:.*)?"
                    + "|-server|--enable-preview|--(add-(opens|exports|reads|modules)|enable-native-access)=.+");

    /** The heap's size is limited by the job's queue, and the class path is the worker's. */
    private static final Pattern OF_WORKER =
            Pattern.compile("(?s)(-Xmx|-XX:(MaxHeapSize|MaxRAM)|-Xbootclasspath|-Djava\\.class\\.path=).*");

    private static final char NO_QUOTE = 0;

    private JavaOptions() {}

    /** Returns each option as one word. Throws IllegalArgumentException if a quote is not closed. */
    public static List<String> split(String text) {
        List<String> options = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = NO_QUOTE;
        for (int i = 0; i <= text.length(); i++) {
            char next = i < text.length() ? text.charAt(i) : ' ';
            if (next == quote) {
                quote = NO_QUOTE;
            } else if (quote == NO_QUOTE && (next == '"' || next == '\'')) {
                quote = next;
            } else if (quote != NO_QUOTE || !Character.isWhitespace(next)) {
                word.append(next);
            } else if (WITH_VALUE.contains(word.toString())) {
                word.append('=');
            } else if (!word.isEmpty() && !awaitsValue(word)) {
                options.add(word.toString());
                word.setLength(0);
            }
        }
        if (quote != NO_QUOTE || !word.isEmpty()) {
            throw new IllegalArgumentException("the last option is not complete: " + text);
        }
        return options;
    }

    private static boolean awaitsValue(StringBuilder word) {
        int last = word.length() - 1;
        return word.charAt(last) == '=' && WITH_VALUE.contains(word.substring(0, last));
    }

    /** The text that {@link #split} turns into these options. */
    public static String join(List<String> options) {
        return options.stream()
                .map(option -> option.matches("[^\\s'\"]+") ? option : "'" + option.replace("'", "'\"'\"'") + "'")
                .collect(Collectors.joining(" "));
    }

    public static boolean isAllowed(String option) {
        return ALLOWED.matcher(option).matches() && !OF_WORKER.matcher(option).matches();
    }
}
