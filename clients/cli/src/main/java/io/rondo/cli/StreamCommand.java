package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.MainLauncher;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.command.SettingOptions;
import io.rondo.minicluster.EmbeddedEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code bin/stream}: runs a job of Hadoop Streaming, and reports on it as {@code bin/submit} does on a program. */
public final class StreamCommand extends Command {

    private static final List<String> COMMANDS = List.of("mapper", "combiner", "reducer");
    private static final int MAX_REDUCERS = 100_000;
    private static final int SIGNALLED = 130;
    private static final String INTERRUPTED = "The run was interrupted.";

    StreamCommand() {
        super(
                "stream",
                "INPUT... OUTPUT",
                "Runs commands as mapper and reducer, as Hadoop Streaming does. Each is a line for /bin/sh that reads"
                        + " and prints lines. A line's key is what stands before its first tab, and a reducer gets its"
                        + " lines sorted by key.");
    }

    public static void main(String[] args) {
        HeadStart.begin(args);
        new StreamCommand().start(args);
    }

    @Override
    protected Options options() {
        return new Options()
                .addOption(option("mapper", "COMMAND", "gets the lines of a part of the input; cat by default"))
                .addOption(option("combiner", "COMMAND", "reduces a mapper's lines before they travel"))
                .addOption(option("reducer", "COMMAND", "gets the sorted lines; without it, they are written"))
                .addOption(option("reducers", "N", "1 by default; with 0, the mappers' lines are written unsorted"))
                .addOption(
                        option("files", "FILES", "scripts and data for the commands' directory, separated by commas"))
                .addOption(option(
                        "cluster",
                        "ADDRESS",
                        "host:port of a master, several with commas, or mini for your running minicluster"))
                .addOption(option("queue", "NAME", "on a cluster: the job's queue, if not your own"))
                .addOption(Option.builder("D")
                        .hasArg()
                        .argName("key=value")
                        .desc("a setting of Rondo or Hadoop; commands find a.b in the variable a_b")
                        .get())
                .addOption(option("quiet", null, "print nothing but errors and warnings"));
    }

    @Override
    protected String more() {
        return "\nFor example:\n  bin/stream --mapper \"tr -s ' ' '\\n'\" --reducer 'uniq -c' books counts"
                + "\n\nExit codes: 0 succeeded, 1 the job failed, 2 bad arguments or input, 3 no cluster,"
                + " 130 interrupted.";
    }

    @Override
    protected ExitCode run(CommandLine line) throws IOException, InterruptedException {
        List<String> arguments = streamingArguments(line);
        HadoopMain.checkSettings(line, "Streaming");
        Map<String, String> own = new HashMap<>();
        Map<String, String> hadoops = new HashMap<>();
        SubmitCommand.divideSettings(line, own, hadoops);
        Optional.ofNullable(line.getOptionValue("cluster"))
                .ifPresent(given -> own.put(SettingKey.CLUSTER.key(), given));
        Optional.ofNullable(line.getOptionValue("queue")).ifPresent(given -> own.put(SettingKey.QUEUE.key(), given));
        Settings settings = SettingOptions.with(own);

        boolean json = line.hasOption("json");
        boolean onCluster = settings.has(SettingKey.CLUSTER);
        try (JobShutdownHook interruption = JobShutdownHook.guard(json ? this::print : document -> {}, INTERRUPTED);
                FetchedFiles fetched = new FetchedFiles()) {
            interruption.cleansUp(fetched::close);
            List<Path> files = fetched.of(line, "files");
            // A connection to a cluster stays open: the launcher removes its staging directory when the process ends.
            try (Engine embedded = onCluster ? null : EmbeddedEngine.start(settings);
                    MainLauncher.Main main = loadMain()) {
                Engine engine = onCluster ? ClusterEngine.connect(settings) : embedded;
                interruption.connected(engine, engine::close);
                ReportingEngine reporting =
                        new ReportingEngine(engine, interruption, json || line.hasOption("quiet"), onCluster);
                if (onCluster && !line.hasOption("quiet")) {
                    ProgressDisplay.tellOfLeaders();
                }
                Supplier<Runnable> takeOver = () -> {
                    Runnable cleaning = interruption.handOver();
                    return () -> {
                        cleaning.run();
                        if (json) { // only the first document is printed, so this one follows a signal
                            print(JobJson.endedEarly(true, SIGNALLED, INTERRUPTED));
                        }
                    };
                };
                main.run(new MainLauncher.Launch(
                        arguments, files, hadoops, settings, Optional.of(() -> reporting), onCluster, true, takeOver));
                return report(reporting.ended(), json);
            }
        }
    }

    private ExitCode report(List<ReportingEngine.Ended> jobs, boolean json) {
        if (jobs.isEmpty()) { // the launcher has printed Hadoop's exception
            throw RondoException.user("input-unreadable", "The job did not start, for the reason above.");
        }
        ReportingEngine.Ended end = jobs.get(0);
        if (json) {
            print(JobJson.job(end.status(), end.outputs()));
        }
        return JobReport.exitCode(end.status());
    }

    private static List<String> streamingArguments(CommandLine line) {
        List<String> paths = line.getArgList();
        if (!line.hasOption("mapper") && !line.hasOption("reducer")) {
            throw new UsageException("Give a command with --mapper, --reducer or both.", null);
        }
        if (paths.size() < 2 || paths.contains("")) {
            throw new UsageException("Name the inputs, and then the output directory.", null);
        }
        List<String> words = new ArrayList<>();
        for (String role : COMMANDS) {
            String[] given = line.getOptionValues(role);
            if (given != null && (given.length > 1 || given[0].isBlank() || given[0].startsWith("-"))) {
                throw new UsageException("--" + role + " takes one command, in quotes if it has several words.", null);
            }
            if (given != null || role.equals("mapper")) {
                words.addAll(List.of("-" + role, line.getOptionValue(role, "cat")));
            }
        }
        if (line.hasOption("reducers")) {
            int reducers = number(line, "reducers", 1, 0, MAX_REDUCERS);
            if (reducers == 0 && (line.hasOption("reducer") || line.hasOption("combiner"))) {
                throw new UsageException("With --reducers 0 no reducer or combiner runs. Leave out one of them.", null);
            }
            words.addAll(List.of("-numReduceTasks", Integer.toString(reducers)));
        }
        paths.subList(0, paths.size() - 1).forEach(input -> words.addAll(List.of("-input", input)));
        words.addAll(List.of("-output", paths.get(paths.size() - 1)));
        return words;
    }

    private static MainLauncher.Main loadMain() throws IOException {
        Optional<MainLauncher> launcher = Integrations.installed().provider(MainLauncher.class);
        Optional<MainLauncher.Main> main =
                launcher.isEmpty() ? Optional.empty() : launcher.get().loadStreaming();
        return main.orElseThrow(() -> RondoException.user(
                "program-missing", "This installation lacks lib/mapreduce, which has Streaming. Install Rondo again."));
    }
}
