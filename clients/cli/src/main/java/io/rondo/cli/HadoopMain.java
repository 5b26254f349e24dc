package io.rondo.cli;

import io.rondo.api.Program;
import io.rondo.base.config.SettingKey;
import io.rondo.base.integration.Integrations;
import io.rondo.client.Workflow;
import io.rondo.client.engine.MainLauncher;
import io.rondo.client.engine.MainMethods;
import io.rondo.command.Command.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.cli.CommandLine;

/** The part of {@code bin/submit} for a main class that is no program of Rondo, and is run as by {@code hadoop jar}. */
final class HadoopMain {
    private static final String OWN_OUTPUT = "Its output format decides what happens to an existing output.";
    private static final String OWN_INPUT = "Its input format decides what is read, and how.";

    /** Options and settings that have no meaning for such a class, with what to do instead. */
    private static final Map<String, String> OPTIONS = new TreeMap<>(Map.ofEntries(
            Map.entry("overwrite", "Remove the output first."),
            Map.entry("append", OWN_OUTPUT),
            Map.entry("run-id", OWN_OUTPUT),
            Map.entry("reused-id", OWN_OUTPUT),
            Map.entry("overwrite-partitions", OWN_OUTPUT),
            Map.entry("rejects", OWN_INPUT),
            Map.entry("max-rejects", OWN_INPUT),
            Map.entry("incremental", OWN_INPUT),
            Map.entry("changed-files", OWN_INPUT),
            Map.entry("min-age", OWN_INPUT),
            Map.entry("mark-read", OWN_INPUT),
            Map.entry("reject-files", OWN_INPUT),
            Map.entry("fail-on-nothing-new", OWN_INPUT),
            Map.entry("fail-on-nothing-good", OWN_INPUT),
            Map.entry("watch", OWN_OUTPUT),
            Map.entry("explain", "Its jobs are known only when it runs."),
            Map.entry(
                    "detach",
                    "It runs in this process. On a cluster, the jobs that it does not wait for go on without it."),
            Map.entry(
                    "json", "Standard output is its own. On a cluster, bin/jobs --json show JOB describes each job.")));

    private static final Map<SettingKey, String> SETTINGS = new TreeMap<>(Map.ofEntries(
            Map.entry(SettingKey.REDUCERS, "Set mapreduce.job.reduces."),
            Map.entry(SettingKey.SPLIT_SIZE, "Set mapreduce.input.fileinputformat.split.maxsize and .minsize."),
            Map.entry(SettingKey.OUTPUT_COMPRESSION, "Set mapreduce.output.fileoutputformat.compress."),
            Map.entry(SettingKey.INPUT_COMPRESSION, OWN_INPUT),
            Map.entry(SettingKey.CSV, OWN_INPUT),
            Map.entry(SettingKey.RUN_ID, OWN_OUTPUT),
            Map.entry(SettingKey.REJECTS, OWN_INPUT),
            Map.entry(SettingKey.FAIL_ON, OWN_INPUT),
            Map.entry(SettingKey.MAX_REJECTS, OWN_INPUT),
            Map.entry(SettingKey.INCREMENTAL, OWN_INPUT),
            Map.entry(SettingKey.CHANGED_FILES, OWN_INPUT),
            Map.entry(SettingKey.MIN_AGE, OWN_INPUT)));

    private HadoopMain() {}

    /**
     * Empty for a program or a workflow, for a class that cannot be run at all, and if Hadoop is not installed. Runs no
     * code of the class, and opens no jar of Hadoop for a program of Rondo.
     *
     * @param classPath the jar, then the libraries
     * @param loader of that class path, as a program would have it
     */
    static Optional<MainLauncher.Main> find(String className, List<Path> classPath, ClassLoader loader)
            throws IOException {
        Optional<MainLauncher> launcher = classPath.isEmpty() || !mayBeMain(className, loader)
                ? Optional.empty()
                : Integrations.installed().provider(MainLauncher.class);
        return launcher.isEmpty()
                ? Optional.empty()
                : launcher.get().load(classPath.get(0), classPath.subList(1, classPath.size()), className);
    }

    /** Spark has a Hadoop of its own, which is not the one that Rondo runs tasks with. */
    static void refuseOnSpark(String className, ClassLoader loader) {
        try {
            if (isMain(Class.forName(className, false, loader))) {
                throw refusal("--engine spark", className, "Leave the option out.");
            }
        } catch (ClassNotFoundException | LinkageError e) {
            // It is reported as a missing program.
        }
    }

    private static boolean isMain(Class<?> type) {
        return !Program.class.isAssignableFrom(type)
                && !Workflow.class.isAssignableFrom(type)
                && MainMethods.of(type).isPresent();
    }

    private static boolean mayBeMain(String className, ClassLoader loader) {
        try {
            return isMain(Class.forName(className, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return true; // it, or a class that it needs, may be in the jar's lib/ or classes/
        }
    }

    static void checkOptions(CommandLine line, String className) {
        OPTIONS.forEach((option, advice) -> {
            if (line.hasOption(option)) {
                throw refusal("--" + option, className, advice);
            }
        });
        checkSettings(line, className);
    }

    static void checkSettings(CommandLine line, String className) {
        for (String setting : line.hasOption("D") ? line.getOptionValues("D") : new String[0]) {
            SETTINGS.forEach((key, advice) -> {
                if (setting.startsWith(key.key() + "=")) {
                    throw refusal(key.key(), className, advice);
                }
            });
        }
    }

    private static UsageException refusal(String what, String className, String advice) {
        return new UsageException(
                what + " is for Rondo's programs, and " + className + " is run as a main class of Hadoop. " + advice,
                null);
    }
}
