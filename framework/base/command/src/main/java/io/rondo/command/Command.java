package io.rondo.command;

import io.rondo.api.IllegalPlan;
import io.rondo.base.disk.NativeLibraries;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.rpc.LeaderWait;
import io.rondo.base.text.CommandFailure;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.ShellWords;
import io.rondo.base.text.SpellingSuggestion;
import io.rondo.base.text.Terminal;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.HelpFormatter;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.apache.commons.cli.UnrecognizedOptionException;

/**
 * A command of {@code bin/}: its options, its help and its work. An error is printed as one message on standard error,
 * with a stack trace only if {@code --stack-trace} is given.
 */
public abstract class Command {
    private static final int WIDTH = 100;
    private static final String JSON = "json";

    private final String name;
    private final String arguments;
    private final Actions<?> actions;
    private final String purpose;
    private PrintStream out;
    private boolean json;
    private boolean printed;

    /** @param arguments the arguments after the options, for the help, such as {@code JAR [ARGS]} */
    protected Command(String name, String arguments, String purpose) {
        this(name, arguments, new Actions<>(), purpose);
    }

    /** A command whose arguments name one of its actions. */
    protected Command(String name, Actions<?> actions, String purpose) {
        this(name, actions.synopsis(), actions, purpose);
    }

    private Command(String name, String arguments, Actions<?> actions, String purpose) {
        this.name = name;
        this.arguments = arguments;
        this.actions = actions;
        this.purpose = purpose;
    }

    public final Actions<?> actions() {
        return actions;
    }

    protected abstract Options options();

    /** The command's own options, and those that every command has. */
    public final Options allOptions() {
        return options()
                .addOption(option(JSON, null, "print one line of JSON on standard output, and nothing else there"))
                .addOption(option("help", null, "print this and stop"))
                .addOption(option("version", null, "print Rondo's version and commit, and stop"))
                .addOption(option("stack-trace", null, "with an error, print where in the code it arose"));
    }

    /** Whether options end at the first argument, since the words after it belong to a job. */
    protected boolean stopAtFirstArgument() {
        return false;
    }

    /** Whether scripts read the result from standard output, so that nothing else may be printed there. */
    protected boolean printsResultOnly(CommandLine line) {
        return false;
    }

    protected abstract ExitCode run(CommandLine line) throws Exception;

    /** Parses the arguments, runs the command and ends the process. */
    public final void start(String[] args) {
        System.exit(runInProcess(args));
    }

    /** The same without the end, for a command that has the process's standard streams to itself. Returns the exit code. */
    public final int runInProcess(String[] args) {
        Integer results = Integer.getInteger("io.rondo.results-descriptor");
        if (results != null) {
            // bin/submit has moved standard output there.
            System.setOut(new PrintStream(InheritedDescriptor.output(results), true, StandardCharsets.UTF_8));
        }
        Terminal.guard();
        return execute(args).number();
    }

    public final ExitCode execute(String[] args) {
        Options options = allOptions();
        boolean trace = Arrays.asList(args).contains("--stack-trace");
        out = System.out;
        json = false;
        printed = false;
        Warnings.beginCommand();
        NativeLibraries.prepare();
        try {
            CommandLine line = parse(options, args);
            json = line.hasOption(JSON);
            if (line.hasOption("quiet")) {
                Warnings.omitNotices();
            }
            if (json || printsResultOnly(line)) { // the code of a program may print too
                System.setOut(System.err);
            }
            if (line.hasOption("help")) {
                String help = help(options);
                return print(Printout.done(
                        help, new JsonObject().with("arguments", arguments).with("help", help)));
            }
            if (line.hasOption("version")) { // the scripts answer it, so that it works before the first build too
                throw new UsageException("--version takes no other arguments: bin/" + name + " --version.", null);
            }
            if (arguments.isEmpty() && !line.getArgList().isEmpty()) {
                throw new UsageException(
                        "bin/" + name + " takes options only, not "
                                + line.getArgList().get(0) + ".",
                        null);
            }
            return run(line);
        } catch (Exception | Error thrown) { // a class may be missing, or the heap too small
            Throwable e = NativeLibraries.explain(thrown)
                    .map(Throwable.class::cast)
                    .orElse(
                            thrown instanceof CompletionException && thrown.getCause() != null
                                    ? thrown.getCause()
                                    : thrown);
            ExitCode exit = exitCode(e);
            String message = reworded(message(options, e), e);
            report(badUse(e) ? withHelp(message) : message, e, trace);
            if (json || e instanceof ParseException && Arrays.asList(args).contains("--" + JSON)) {
                print(withWarnings(refusal(exit, e, message)));
            }
            return exit;
        } finally {
            System.setOut(out);
            Warnings.endCommand();
            LeaderWait.endCommand();
        }
    }

    /** Prints an error as one that ends the command is printed, for a command that goes on. */
    protected final void report(Throwable e, CommandLine line) {
        report(reworded(message(allOptions(), e), e), e, line.hasOption("stack-trace"));
    }

    private CommandLine parse(Options options, String[] args) throws ParseException {
        CommandLine line = DefaultParser.builder()
                .setAllowPartialMatching(false)
                .get()
                .parse(options, separated(options, args).toArray(new String[0]), stopAtFirstArgument());
        List<String> words = line.getArgList();
        if (stopAtFirstArgument() && !words.isEmpty() && looksLikeOption(words.get(0)) && !line.hasOption("help")) {
            throw new UnrecognizedOptionException("Unrecognized option: " + words.get(0), words.get(0));
        }
        return line;
    }

    /** Turns {@code -Dkey=value} into two words, as the parser knows {@code -D key=value} only. */
    private List<String> separated(Options options, String... args) {
        List<String> words = new ArrayList<>();
        boolean option = true; // whether this word is an option, and not the value of one or an argument
        boolean ended = !options.hasShortOption("D");
        for (String word : args) {
            ended |= stopAtFirstArgument() && option && !looksLikeOption(word);
            if (!ended && option && word.startsWith("-D") && word.length() > 2) {
                words.add("-D");
                words.add(word.substring(2));
            } else {
                words.add(word);
                Option known = option && looksLikeOption(word) ? options.getOption(word) : null;
                option = known == null || !known.hasArg();
            }
        }
        return words;
    }

    /** Prints a result. With {@code --json} it is the only text on standard output. */
    protected final synchronized void print(String text) {
        if (!json || !printed) { // a signal may come just after the result
            out.println(ControlCharacters.escapedLines(text)); // it may quote other people
        }
        printed = true;
    }

    /** Prints the form of a printout that was asked for, and returns its exit code. */
    protected final ExitCode print(Printout printout) {
        if (json) {
            print(withWarnings(printout.document()));
        } else if (!printout.text().isEmpty()) {
            print(printout.text());
        }
        return printout.exit();
    }

    private static String withWarnings(JsonObject document) {
        List<String> warnings = Warnings.ofCommand();
        return (warnings.isEmpty() ? document : document.with("warnings", warnings)).toString();
    }

    /** Standard output, for a result that comes bit by bit. */
    protected final PrintStream results() {
        return out;
    }

    private static ExitCode exitCode(Throwable e) {
        if (e instanceof RondoException known) {
            return ExitCode.of(known);
        }
        return badUse(e) || e instanceof IllegalPlan ? ExitCode.BAD_USE : ExitCode.FAILED;
    }

    private static boolean badUse(Throwable e) {
        return e instanceof ParseException || e instanceof UsageException;
    }

    private static String message(Options options, Throwable e) {
        if (e instanceof UnrecognizedOptionException unknown) {
            return "Unknown option " + unknown.getOption() + suggestion(options, unknown.getOption());
        }
        if (e instanceof IllegalPlan) {
            return "The job cannot run: " + e.getMessage();
        }
        return e instanceof RondoException || badUse(e) ? e.getMessage() : "Unexpected: " + e;
    }

    private String withHelp(String message) {
        return message + "\nbin/" + name + " --help shows how to use it.";
    }

    /** A refusal as JSON, with the same fields as a failed job. */
    private static JsonObject refusal(ExitCode exit, Throwable e, String message) {
        if (e instanceof RondoException known) {
            return CommandFailure.document("REFUSED", exit.number(), known.kind(), known.code(), message);
        }
        return exit == ExitCode.BAD_USE
                ? CommandFailure.document("REFUSED", exit.number(), ErrorKind.USER, "bad-use", message)
                : CommandFailure.document("REFUSED", exit.number(), ErrorKind.INTERNAL, "internal", message);
    }

    private static boolean looksLikeOption(String word) {
        return word.length() > 1 && word.startsWith("-");
    }

    private static void report(String message, Throwable e, boolean trace) {
        System.err.println(message);
        if (trace) {
            StringWriter text = new StringWriter();
            e.printStackTrace(new PrintWriter(text));
            System.err.println(text);
        }
    }

    private static String suggestion(Options options, String unknown) {
        String bare = unknown.replaceFirst("^-+", "").replaceFirst("=.*", "");
        if (bare.startsWith("rondo.")) {
            return ". Settings are given as -D " + ShellWords.quoted(bare) + "=VALUE.";
        }
        List<String> known = options.getOptions().stream()
                .map(Option::getLongOpt)
                .filter(Objects::nonNull)
                .toList();
        return SpellingSuggestion.nearest(bare, known, 2)
                .map(nearest -> ". Did you mean --" + nearest + "?")
                .orElse(".");
    }

    @SuppressWarnings("deprecation") // its successor prints a table of another layout
    private String help(Options options) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        boolean hasActions = !actions.all().isEmpty();
        new HelpFormatter()
                .printHelp(
                        out,
                        WIDTH,
                        "bin/" + name + " [options] " + (hasActions ? "ACTION" : arguments),
                        "\n" + purpose + (hasActions ? "\n\nActions:\n" + actions.help() : "") + "\n\nOptions:\n",
                        options,
                        2,
                        3,
                        more());
        out.flush();
        return text.toString();
    }

    /** The message of a refusal as the users of this command should read it. */
    protected String reworded(String refusal, Throwable cause) {
        return refusal;
    }

    /** Text of the help after the options. */
    protected String more() {
        return "";
    }

    public static Option option(String longName, String argument, String description) {
        Option.Builder builder = Option.builder().longOpt(longName).desc(description);
        return (argument == null ? builder : builder.hasArg().argName(argument)).get();
    }

    /** The value of an option that takes a whole number within bounds. */
    public static int number(CommandLine line, String option, int otherwise, int least, int most) {
        String text = line.getOptionValue(option);
        if (text == null) {
            return otherwise;
        }
        try {
            int value = Integer.parseInt(text);
            if (value >= least && value <= most) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw new UsageException("--" + option + " takes a whole number, not " + text + ".", e);
        }
        throw new UsageException(
                "--" + option + " takes a number from " + least + " to " + most + ", not " + text + ".", null);
    }

    /** The command was called with wrong arguments. */
    public static final class UsageException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public UsageException(String message, Exception cause) {
            super(message, cause);
        }
    }
}
