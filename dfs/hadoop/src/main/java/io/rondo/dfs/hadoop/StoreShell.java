package io.rondo.dfs.hadoop;

import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.hadoop.fs.CommonConfigurationKeys;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsShell;
import org.apache.hadoop.fs.shell.Command;
import org.apache.hadoop.fs.shell.CommandFactory;

/**
 * Hadoop's shell, with these changes: local paths are taken literally, copies take many files at once, {@code -cp} verifies its copies, {@code -text}
 * reads what jobs read, {@link SuccessLists} are no rows, refusals name their causes, and wrong use and a missing
 * cluster have the exit codes of the other commands.
 */
final class StoreShell extends FsShell {
    /** Commands with local sources, and commands with a local target. */
    private static final Set<String> FROM_LOCAL = Set.of("-put", "-copyFromLocal", "-moveFromLocal", "-appendToFile");

    private static final Set<String> TO_LOCAL = Set.of("-get", "-copyToLocal", "-moveToLocal", "-getmerge");
    private static final Set<String> HELP = Set.of("-help", "-usage");
    /** Options with a value. */
    private static final Set<String> WITH_VALUE = Set.of("-t", "-q");

    private static final Pattern URI = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:/.*", Pattern.DOTALL);
    static final int FAILED = 1;
    static final int BAD_USE = 2;
    static final int NO_CLUSTER = 3;

    /** The store of the cluster that {@code rondo.cluster} names. */
    static final String STORE = "rondo:///";

    private final List<EntryCommand> replacements;

    StoreShell() {
        this(List.of());
    }

    /** @param replacements run in place of Hadoop's commands of the same names */
    StoreShell(List<EntryCommand> replacements) {
        this.replacements = replacements;
    }

    /**
     * Replaces local paths by URIs, because Hadoop's shell parses them as such: it does not find names with a space or
     * a letter beyond ASCII, and writes {@code 100%25.txt} to {@code 100%.txt}.
     */
    static String[] withLocalNames(String... arguments) {
        String[] changed = arguments.clone();
        List<Integer> paths = paths(arguments);
        if (paths.size() == 1 && Set.of("-get", "-copyToLocal").contains(arguments[0])) {
            changed = Arrays.copyOf(arguments, arguments.length + 1);
            changed[arguments.length] = uri(""); // Hadoop's own default fails for names with a colon
        }
        if (paths.size() < 2) {
            return changed;
        }
        int last = paths.get(paths.size() - 1);
        if (FROM_LOCAL.contains(arguments[0])) {
            for (int path : paths.subList(0, paths.size() - 1)) {
                changed[path] = Files.exists(Path.of(arguments[path])) ? uri(arguments[path]) : arguments[path];
            }
        } else if (TO_LOCAL.contains(arguments[0])
                && !URI.matcher(arguments[last]).matches()) {
            changed[last] = uri(arguments[last]);
        }
        return changed;
    }

    private static String uri(String name) {
        return name.equals("-") ? name : Path.of(name).toUri().toString();
    }

    /** The positions of the paths among a command's arguments. */
    private static List<Integer> paths(String... arguments) {
        List<Integer> paths = new ArrayList<>();
        for (int i = 1; i < arguments.length; i++) {
            if (WITH_VALUE.contains(arguments[i])) {
                i++;
            } else if (!arguments[i].startsWith("-") || arguments[i].equals("-")) {
                paths.add(i);
            }
        }
        return paths;
    }

    /** Hadoop's shell registers its commands only if the class is its own. */
    @Override
    protected void registerCommands(CommandFactory factory) {
        factory.registerCommands(org.apache.hadoop.fs.shell.FsCommand.class);
        factory.addObject(new TextCommand(factory.getInstance("-text")), "-text");
        factory.addObject(new SuccessLists.Cat(factory.getInstance("-cat")), "-cat");
        factory.addObject(new SuccessLists.Merge(factory.getInstance("-getmerge")), "-getmerge");
        for (String name : CopyCommand.NAMES) {
            factory.addObject(new CopyCommand(factory.getInstance(name)), name);
        }
        for (EntryCommand command : replacements) {
            command.setConf(getConf());
            factory.addObject(command, "-" + command.getName());
        }
    }

    /** Whether the command needs {@code rondo.cluster} or an address in a path, and has neither. */
    private boolean lacksCluster(String... arguments) {
        return getConf().get(SettingKey.CLUSTER.key(), "").isEmpty()
                && getConf()
                        .get(CommonConfigurationKeys.FS_DEFAULT_NAME_KEY, STORE)
                        .equals(STORE)
                && arguments.length > 0
                && !HELP.contains(arguments[0])
                && Arrays.stream(arguments).noneMatch(word -> URI.matcher(word).matches());
    }

    @Override
    public int run(String[] arguments) {
        init();
        Command command = arguments.length == 0 ? null : commandFactory.getInstance(arguments[0]);
        if (command == null) {
            super.run(arguments); // prints the usage
            return BAD_USE;
        }
        try {
            Settings.of(StoreConnections.rondoSettings(getConf()));
        } catch (RondoException e) {
            System.err.println(e.getMessage());
            return BAD_USE;
        }
        if (lacksCluster(arguments)) {
            System.err.println(
                    "Name the cluster with --cluster host:port, or set rondo.cluster. To try Rondo, start bin/minicluster.");
            return NO_CLUSTER;
        }
        getConf().setClass("fs.file.impl", LocalNames.class, FileSystem.class);
        String[] named = withLocalNames(arguments);
        try {
            named = BucketCommands.prepare(getConf(), named, paths(named));
        } catch (IOException | RondoException e) {
            System.err.println(e.getMessage());
            return BAD_USE;
        }
        try {
            makeHomeIfNeeded(arguments);
        } catch (IOException e) {
            System.err.println("Your home directory in the store was not made: " + e.getMessage());
        }
        try {
            if (Set.of("-cp", "-mv").contains(named[0])) {
                named = ShellSpellings.unified(getConf(), named, paths(named));
            }
            if (!named[0].equals("-cp")) {
                return run(command, named);
            }
            CopyVerifier check = CopyVerifier.before(getConf(), named);
            if (check.copiesOntoItself()) { // without -d, the file stays whole until its copy is complete
                named = Arrays.stream(named).filter(word -> !word.equals("-d")).toArray(String[]::new);
            }
            int code = run(command, named);
            return code == 0 && !check.passes(System.err) ? FAILED : code;
        } catch (IOException e) {
            System.err.println(named[0].substring(1) + ": " + e.getMessage());
            return exitCode(e);
        }
    }

    /** A user's own minicluster has no administrator who would make it. */
    private void makeHomeIfNeeded(String... arguments) throws IOException {
        if (needsHome(arguments)
                && STORE.equals(getConf().get(CommonConfigurationKeys.FS_DEFAULT_NAME_KEY))
                && RunningMiniclusters.all().contains(getConf().get(SettingKey.CLUSTER.key(), ""))
                && !getFS().exists(getFS().getHomeDirectory())) {
            getFS().mkdirs(getFS().getHomeDirectory());
        }
    }

    /** Whether the command lists the home directory, or creates something by a relative path. */
    private static boolean needsHome(String... arguments) {
        List<String> paths = paths(arguments).stream().map(at -> arguments[at]).toList();
        Predicate<String> relative =
                path -> !path.startsWith("/") && !URI.matcher(path).matches();
        boolean relativeTarget = paths.size() > 1 && relative.test(paths.get(paths.size() - 1));
        return switch (arguments[0]) {
            case "-ls" -> paths.isEmpty() || paths.contains(".");
            case "-mkdir", "-touch", "-touchz" ->
                !paths.contains(".") && paths.stream().anyMatch(relative);
            case "-cp", "-mv" -> relativeTarget;
            default -> FROM_LOCAL.contains(arguments[0]) && (paths.size() == 1 || relativeTarget);
        };
    }

    private int run(Command command, String[] arguments) {
        commandFactory.addObject(command, arguments[0]);
        RondoFileSystem.CHANGES_TREES.set(Set.of("-chmod", "-chown", "-chgrp").contains(arguments[0])
                && arguments.length > 1
                && arguments[1].equals("-R"));
        ManagedFileSystem.NAMES_CAUSES.set(true);
        int code;
        try {
            code = super.run(arguments);
        } finally {
            RondoFileSystem.CHANGES_TREES.remove();
            ManagedFileSystem.NAMES_CAUSES.remove();
        }
        if (code <= 0) {
            return code == 0 ? 0 : BAD_USE;
        }
        return failures(command).stream()
                .mapToInt(failure -> exitCode((Throwable) failure))
                .max()
                .orElse(code);
    }

    /**
     * Hadoop's commands print their exceptions and keep them for subclasses, which cannot be written outside their
     * package.
     */
    private static List<?> failures(Command command) {
        try {
            Field exceptions = Command.class.getDeclaredField("exceptions");
            exceptions.setAccessible(true);
            return (List<?>) exceptions.get(command);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Hadoop keeps no exceptions of commands", e);
        }
    }

    static int exitCode(Throwable failure) {
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (at instanceof RondoException e) {
                if (e.is(ErrorCode.NO_CLUSTER) || e.is(ErrorCode.UNREACHABLE) || e.is(ErrorCode.STORE_UNREACHABLE)) {
                    return NO_CLUSTER;
                }
                return e.code().equals("bad-address") ? BAD_USE : FAILED;
            }
        }
        return FAILED;
    }
}
