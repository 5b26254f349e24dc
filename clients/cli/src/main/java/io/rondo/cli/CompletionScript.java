package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import io.rondo.command.Actions;
import io.rondo.command.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * Writes the commands' actions and options into a script for bash or zsh, so that completing starts no process. The
 * script has a table of what may follow at each place; {@code completion.sh} describes its keys.
 */
final class CompletionScript {
    private static final String ROOT = "rondo";
    private static final String SUBMIT = ROOT + " submit";
    private static final String PATH_PLACEHOLDERS = "(FILE|DIR|JAR).*";

    /** What may follow at one place. */
    private static final class Choices {
        final Map<String, String> purposes = new LinkedHashMap<>();
        boolean files;

        void offer(String word, String purpose) {
            purposes.putIfAbsent(word, purpose);
        }

        String assignments() {
            return purposes.entrySet().stream()
                            .map(offer -> "\n    " + quoted(offer.getKey() + ":" + offer.getValue()))
                            .collect(Collectors.joining("", "offers=(", ")"))
                    + (files ? " files=1" : "");
        }
    }

    private final Map<String, Choices> places = new LinkedHashMap<>();

    /** The actions and options are those of {@code bin/rondo} itself. */
    CompletionScript(List<CommandList.Entry> commands, Actions<?> actions, Options options) {
        commands.forEach(this::addCommand);
        addActions(ROOT, actions);
        addOptions(ROOT, options);
        at(SUBMIT).offer(SubmitCommand.EXAMPLES, "one of the example programs");
        at(SUBMIT).files = true;
        at(SUBMIT + " *").files = true;
        at(ROOT + " show").files = true;
        at(ROOT + " stream").files = true;
        at(ROOT + " stream *").files = true;
        new ExamplePrograms()
                .all()
                .forEach(example -> at(SUBMIT + " " + SubmitCommand.EXAMPLES).offer(example.name(), example.purpose()));
    }

    private Choices at(String key) {
        return places.computeIfAbsent(key, missing -> new Choices());
    }

    private void addCommand(CommandList.Entry entry) {
        String key = ROOT + " " + entry.name();
        at(ROOT).offer(entry.name(), entry.purpose());
        at(ROOT + " help").offer(entry.name(), entry.purpose());
        if (entry.parser().isPresent()) {
            Command command = entry.parser().get().get();
            addActions(key, command.actions());
            addOptions(key, command.allOptions());
        } else {
            entry.flags().forEach(flag -> at(key + " -").offer(flag, ""));
            at(key + " *").files = true;
        }
    }

    private void addActions(String command, Actions<?> actions) {
        for (Actions.Action<?> action : actions.all()) {
            String key = command;
            List<String> name = action.name();
            for (int i = 0; i < name.size(); i++) {
                at(key).offer(name.get(i), i == name.size() - 1 ? action.purpose() : "");
                key += " " + name.get(i);
            }
            if (!action.parameters().isEmpty() && action.parameters().get(0).matches(PATH_PLACEHOLDERS)) {
                at(key).files = true;
            }
        }
    }

    private void addOptions(String command, Options options) {
        for (Option option : options.getOptions()) {
            String flag = option.hasLongOpt() ? "--" + option.getLongOpt() : "-" + option.getOpt();
            at(command + " -").offer(flag, option.getDescription());
            if (option.hasArg()) {
                addValues(at(command + " " + flag), option);
            }
        }
    }

    /** A placeholder such as {@code N|none} names the words that an option takes. */
    private static void addValues(Choices place, Option option) {
        if ("D".equals(option.getOpt())) {
            for (SettingKey setting : SettingKey.values()) {
                place.offer(setting.key() + "=", "");
            }
        }
        place.files = option.getArgName().matches(PATH_PLACEHOLDERS);
        for (String word : option.getArgName().split("\\|")) {
            if (word.matches("[a-z]+")) {
                place.offer(word, "");
            }
        }
    }

    /** @param shell bash or zsh */
    String of(String shell) {
        return resource("completion." + shell).replace("# @shared@\n", table() + "\n" + resource("completion.sh"));
    }

    /** Places with equal offers share a branch. */
    private String table() {
        Map<String, Set<String>> keys = new LinkedHashMap<>();
        places.forEach((key, place) -> keys.computeIfAbsent(place.assignments(), same -> new LinkedHashSet<>())
                .add(quoted(key)));
        List<String> branches = new ArrayList<>();
        keys.forEach((body, patterns) -> branches.add("  " + String.join(" | ", patterns) + ") " + body + " ;;\n"));
        return "_rondo_at() {\n  offers=() files=''\n  case $1 in\n" + String.join("", branches)
                + "  *) return 1 ;;\n  esac\n}\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    private static String resource(String name) {
        try (InputStream in = CompletionScript.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
