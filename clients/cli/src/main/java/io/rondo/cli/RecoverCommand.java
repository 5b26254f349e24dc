package io.rondo.cli;

import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.JsonObject;
import io.rondo.base.time.Clock;
import io.rondo.cli.source.ProgramPacker;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.commit.run.HadoopRuns;
import io.rondo.commit.run.Recovered;
import io.rondo.commit.run.Recovery;
import io.rondo.commit.run.RunRecord;
import io.rondo.commit.run.RunSites;
import io.rondo.commit.run.Sinks;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/recover}: does what the next run would do first, and starts no job. */
final class RecoverCommand extends Command {
    private static final String PROGRAM = "program";

    RecoverCommand() {
        super(
                "recover",
                "PATH [ARGS]",
                "Finishes a run that died without a cluster if it had committed, and otherwise undoes it. PATH is one"
                        + " of its outputs, or a directory with the hidden records of runs, such as ~/.rondo/runs."
                        + " A living run is left alone.");
    }

    public static void main(String[] args) {
        new RecoverCommand().start(args);
    }

    @Override
    protected Options options() {
        return new Options()
                .addOption(option(
                        PROGRAM,
                        "JAR",
                        "for a run with sinks whose jars are gone, or whose arguments held a password: its jar,"
                                + " source file or directory; ARGS are then its arguments"))
                .addOption(option("libjars", "JARS", "with --program: the jars that it needs, separated by commas"));
    }

    /** The words after PATH are the program's. */
    @Override
    protected boolean stopAtFirstArgument() {
        return true;
    }

    @Override
    protected ExitCode run(CommandLine line) {
        List<String> words = line.getArgList();
        if (words.isEmpty()) {
            throw new UsageException("Name an output of the run.", null);
        }
        if (!line.hasOption(PROGRAM) && (words.size() > 1 || line.hasOption("libjars"))) {
            throw new UsageException(
                    "Name one path, after the options. Further arguments and --libjars need --program.", null);
        }
        String uri = new PathResolution(true).uri(words.get(0));
        if (StoreUri.isInStore(uri)) {
            throw new UsageException("A cluster recovers the jobs that write to its store by itself.", null);
        }
        RunSites sites =
                new RunSites(Storages.withoutStore()::of, Settings.load(Settings.file(), Map.of()), Clock.SYSTEM);
        Recovery recovery = new Recovery(sites, recovered -> {
            if (!line.hasOption("json")) {
                print(recovered.text());
            }
        });
        try (FetchedFiles fetched = new FetchedFiles();
                ProgramPacker packer = new ProgramPacker(true)) {
            List<Path> jars = line.hasOption(PROGRAM) ? jars(line, fetched, packer) : List.of();
            List<Recovered> all = recovery.at(
                    uri,
                    (run, own) -> jars.isEmpty()
                            ? recordedSinks(run, own)
                            : Sinks.load(
                                    jars, run.program().programClass(), words.subList(1, words.size()), run.fixed()));
            return print(Printout.checked(
                    all.stream().allMatch(Recovered::isSound),
                    all.isEmpty() ? "There is no run to recover at " + words.get(0) + "." : "",
                    new JsonObject()
                            .with(
                                    "runs",
                                    all.stream().map(RecoverCommand::document).toList())));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER, "output-unusable", "The output " + words.get(0) + " cannot be searched: " + e, e);
        }
    }

    private static List<Path> jars(CommandLine line, FetchedFiles fetched, ProgramPacker packer) {
        Path program = fetched.local(line.getOptionValue(PROGRAM));
        List<Path> libraries = fetched.of(line, "libjars");
        List<Path> jars = new ArrayList<>();
        jars.add(ProgramPacker.accepts(program) ? packer.jar(program, libraries) : packer.loadable(program));
        jars.addAll(libraries);
        return jars;
    }

    /** A record names code to run, so it is followed only if this user has written it. */
    private static Sinks recordedSinks(RunRecord run, boolean own) {
        if (HadoopRuns.includes(run)) {
            return HadoopRuns.sinksOf(run);
        }
        List<Path> jars = Sinks.jarsOf(run.program());
        String obstacle;
        if (run.argumentsWithheld()) {
            obstacle = "its arguments are not recorded, since they may hold a password";
        } else if (!run.place().startsWith("file:") || !own) {
            obstacle = "its record may be another user's";
        } else if (!Sinks.hasSameJars(run.program())) {
            obstacle = "its jars are gone or have changed";
        } else {
            return Sinks.load(jars, run.program().programClass(), run.program().arguments(), run.fixed());
        }
        throw RondoException.user(
                "program-missing",
                obstacle + ": submit the job again, or use bin/rondo recover --program JAR --libjars JARS PATH ARGS");
    }

    private static JsonObject document(Recovered recovered) {
        RunRecord run = recovered.run();
        return new JsonObject()
                .with("state", recovered.outcome().name())
                .with("name", run.name())
                .with("submission", run.submission())
                .with("outputs", run.outputs().stream().map(OutputTarget::place).toList())
                .with("leftovers", recovered.leftovers());
    }
}
