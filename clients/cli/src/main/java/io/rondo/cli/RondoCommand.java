package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.command.Actions;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/**
 * {@code bin/rondo}: lists the commands, and prints scripts for completion. The script starts a command by itself, so
 * this class sees only the words that name none.
 */
final class RondoCommand extends Command {
    private static final String HELP = "help";

    private static final Actions<Handler> ACTIONS = new Actions<Handler>()
            .plus("help [COMMAND]", "shows a command's actions and options", command -> overview())
            .plus("completion bash", "prints the script for completion in bash", command -> command.script("bash"))
            .plus("completion zsh", "prints the script for completion in zsh", command -> command.script("zsh"));

    private interface Handler {
        Printout run(RondoCommand command);
    }

    RondoCommand() {
        super("rondo", "COMMAND [ARGS]", "Runs one of Rondo's commands.\n\n" + list());
    }

    public static void main(String[] args) {
        // Options end at the first word, but --json may stand anywhere.
        new RondoCommand()
                .start(Stream.of(args)
                        .sorted(Comparator.comparing(word -> !word.equals("--json")))
                        .toArray(String[]::new));
    }

    @Override
    protected Options options() {
        return new Options();
    }

    @Override
    protected ExitCode run(CommandLine line) {
        List<String> words = line.getArgList().isEmpty() ? List.of(HELP) : line.getArgList();
        if (words.get(0).equals(HELP) && words.size() > 1) {
            requireOwn(words.get(1));
        }
        requireOwn(words.get(0));
        return print(ACTIONS.parse(words).handler().run(this));
    }

    /** The options after a mistyped command are not this command's, and should not hide the mistake. */
    @Override
    protected boolean stopAtFirstArgument() {
        return true;
    }

    private static void requireOwn(String word) {
        List<String> names = new ArrayList<>();
        CommandList.installed().forEach(entry -> names.add(entry.name()));
        if (names.contains(word)) {
            throw new UsageException("Options stand after the command: bin/rondo " + word + " [options] …", null);
        }
        ACTIONS.all().forEach(action -> names.add(action.name().get(0)));
        if (!names.contains(word)) {
            throw new UsageException(
                    "Unknown command " + word + "."
                            + Actions.nearest(word, names)
                                    .map(name -> " Did you mean " + name + "?")
                                    .orElse(""),
                    null);
        }
    }

    private static String list() {
        return CommandList.installed().stream()
                        .map(entry -> String.format(Locale.ROOT, "  %-17s%s", entry.name(), entry.purpose()))
                        .collect(Collectors.joining("\n", "Commands:\n", "\n\n"))
                + ACTIONS.help();
    }

    private static Printout overview() {
        List<JsonObject> commands = CommandList.installed().stream()
                .map(entry -> new JsonObject().with("name", entry.name()).with("purpose", entry.purpose()))
                .toList();
        return Printout.done(
                "usage: bin/rondo COMMAND [ARGS]\n       bin/rondo --version\n\n" + list(),
                new JsonObject().with("commands", commands));
    }

    private Printout script(String shell) {
        String script = new CompletionScript(CommandList.installed(), ACTIONS, allOptions()).of(shell);
        return Printout.done(script, new JsonObject().with("script", script));
    }
}
