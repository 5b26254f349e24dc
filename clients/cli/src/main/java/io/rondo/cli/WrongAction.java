package io.rondo.cli;

import io.rondo.base.text.SpellingSuggestion;
import io.rondo.command.Command.UsageException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Says what is wrong with words that match none of a command's actions. */
final class WrongAction {
    /** A bar within brackets separates the forms of one action. */
    private static final Pattern SEPARATOR = Pattern.compile(" \\| (?![^\\[]*])");

    private WrongAction() {}

    /** @param actions as the help has them, such as {@code list | show JOB} */
    static UsageException of(List<String> words, String actions) {
        return new UsageException(message(words, actions), null);
    }

    private static String message(List<String> words, String actions) {
        if (words.isEmpty()) {
            return "Name an action: " + actions + ".";
        }
        Map<String, String> forms = new LinkedHashMap<>();
        SEPARATOR.splitAsStream(actions).forEach(form -> forms.put(form.split(" ", 2)[0], form));
        String verb = words.get(0);
        if (forms.containsKey(verb)) {
            String form = forms.get(verb);
            return form.equals(verb) ? verb + " takes no arguments." : "Wrong number of arguments. Use: " + form + ".";
        }
        return "Unknown action " + verb + ". "
                + forms.keySet().stream()
                        .filter(known -> known.startsWith(verb))
                        .findFirst()
                        .or(() -> SpellingSuggestion.nearest(verb, forms.keySet(), 2))
                        .map(known -> "Did you mean " + known + "?")
                        .orElse("Use one of: " + actions + ".");
    }
}
