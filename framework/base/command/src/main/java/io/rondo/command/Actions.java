package io.rondo.command;

import io.rondo.base.text.SpellingSuggestion;
import io.rondo.command.Command.UsageException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The actions of a command, such as {@code drain NODE} of {@code bin/ring}. Parsing, help and shell completion all read
 * this table. Immutable.
 *
 * @param <H> what the command does for an action
 */
public final class Actions<H> {
    private static final int MAX_TYPOS = 2;

    /**
     * One row of the table.
     *
     * @param name the words that choose the action, such as {@code queue set}
     * @param parameters the placeholders after them
     */
    public record Action<H>(List<String> name, List<String> parameters, String purpose, H handler) {
        /** The words from the given one on, as the help shows them. */
        private String form(int from) {
            List<String> words = new ArrayList<>(name.subList(from, name.size()));
            words.addAll(parameters);
            return String.join(" ", words);
        }

        private boolean beginsWith(List<String> words) {
            return name.size() >= words.size() && name.subList(0, words.size()).equals(words);
        }

        private boolean takes(int arguments) {
            long required =
                    parameters.stream().filter(one -> !one.startsWith("[")).count();
            boolean repeats = parameters.stream().anyMatch(one -> one.endsWith("…]"));
            return arguments >= required && (repeats || arguments <= parameters.size());
        }
    }

    /** The action that a command line asks for, and the words after its name. */
    public record Call<H>(H handler, List<String> arguments) {}

    private final List<Action<H>> rows;

    /** A table without actions. */
    public Actions() {
        this(List.of());
    }

    private Actions(List<Action<H>> rows) {
        this.rows = List.copyOf(rows);
    }

    /**
     * Returns this table with one more action.
     *
     * @param form the name in lower case, then the parameters: {@code REQUIRED}, {@code [OPTIONAL]}, {@code [MANY…]}
     * @param purpose one line for the help
     */
    public Actions<H> plus(String form, String purpose, H handler) {
        List<String> words = List.of(form.split(" "));
        List<String> name =
                words.stream().takeWhile(word -> word.matches("[a-z-]+")).toList();
        List<Action<H>> more = new ArrayList<>(rows);
        more.add(new Action<>(name, words.subList(name.size(), words.size()), purpose, handler));
        return new Actions<>(more);
    }

    public List<Action<H>> all() {
        return rows;
    }

    /** Finds the action with the longest name that the words begin with, or throws a {@link UsageException}. */
    public Call<H> parse(List<String> words) {
        int known = 0;
        while (known < words.size() && !below(words.subList(0, known + 1)).isEmpty()) {
            known++;
        }
        List<String> name = words.subList(0, known);
        List<String> arguments = words.subList(known, words.size());
        return rows.stream()
                .filter(row -> row.name().equals(name) && row.takes(arguments.size()))
                .map(row -> new Call<>(row.handler(), List.copyOf(arguments)))
                .findFirst()
                .orElseThrow(() -> new UsageException(mistake(name, arguments), null));
    }

    private List<Action<H>> below(List<String> name) {
        return rows.stream().filter(row -> row.beginsWith(name)).toList();
    }

    private String mistake(List<String> name, List<String> arguments) {
        List<Action<H>> meant = below(name);
        String prefix = name.stream().map(word -> word + " ").collect(Collectors.joining());
        List<String> next = meant.stream()
                .filter(row -> row.name().size() > name.size())
                .map(row -> row.name().get(name.size()))
                .toList();
        if (next.isEmpty()) {
            return meant.get(0).parameters().isEmpty()
                    ? prefix + "takes no arguments."
                    : "Wrong number of arguments. Use: " + synopsis(meant) + ".";
        }
        if (arguments.isEmpty()) {
            return "Name an action: " + synopsis(meant) + ".";
        }
        return "Unknown action " + prefix + arguments.get(0) + ". "
                + nearest(arguments.get(0), next)
                        .map(word -> "Did you mean " + prefix + word + "?")
                        .orElse("Use one of: " + synopsis(meant) + ".");
    }

    /** The name that a shortened or mistyped word probably means. */
    public static Optional<String> nearest(String word, Collection<String> names) {
        return names.stream()
                .filter(name -> !word.isEmpty() && name.startsWith(word))
                .findFirst()
                .or(() -> SpellingSuggestion.nearest(word, names, Math.min(MAX_TYPOS, word.length() / 2)));
    }

    /** All actions in one line, such as {@code status | safemode [enter|leave] | drain NODE}. */
    public String synopsis() {
        return synopsis(rows);
    }

    private static <H> String synopsis(List<Action<H>> actions) {
        Map<String, List<String>> byVerb = new LinkedHashMap<>();
        actions.forEach(row -> byVerb.computeIfAbsent(row.name().get(0), verb -> new ArrayList<>())
                .add(row.form(1)));
        List<String> forms = new ArrayList<>();
        byVerb.forEach((verb, endings) -> {
            boolean alone = endings.remove("");
            String choice = String.join(endings.stream().anyMatch(one -> one.contains(" ")) ? " | " : "|", endings);
            forms.add(endings.isEmpty() ? verb : verb + " " + (alone ? "[" + choice + "]" : choice));
        });
        return String.join(" | ", forms);
    }

    /** One line for each action. */
    public String help() {
        int width = rows.stream().mapToInt(row -> row.form(0).length()).max().orElse(0);
        return rows.stream()
                .map(row -> "  " + row.form(0) + " ".repeat(width - row.form(0).length() + 2) + row.purpose())
                .collect(Collectors.joining("\n"));
    }
}
