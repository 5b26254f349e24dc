package io.rondo.cli;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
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
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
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
                        + " of its outputs, the JDBC URL of its database, or a directory with the hidden records of runs, such as ~/.rondo/runs."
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
                .addOption(
                        option("libjars", "JARS", "the jars that --program or a JDBC URL needs, separated by commas"));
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
        boolean database = words.get(0).startsWith(Location.JDBC);
        if (!line.hasOption(PROGRAM) && (words.size() > 1 || (line.hasOption("libjars") && !database))) {
            throw new UsageException(
                    "Name one path, after the options. Further arguments and --libjars need --program.", null);
        }
        if (database && line.hasOption(PROGRAM)) {
            throw new UsageException(
                    "A JDBC URL takes no --program. To recover a run with other sinks too, repeat it.", null);
        }
        String shown = Passwords.hiddenIn(words.get(0));
        String uri = database ? words.get(0) : new PathResolution(true).uri(words.get(0));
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
            List<Recovered> all = database
                    ? inDatabase(recovery, uri, fetched.of(line, "libjars"))
                    : recovery.at(
                            uri,
                            (run, own) -> jars.isEmpty()
                                    ? recordedSinks(run, own)
                                    : Sinks.load(
                                            jars,
                                            run.program().programClass(),
                                            words.subList(1, words.size()),
                                            run.fixed()));
            return print(Printout.checked(
                    all.stream().allMatch(Recovered::isSound),
                    all.isEmpty() ? "There is no run to recover at " + shown + "." : "",
                    new JsonObject()
                            .with(
                                    "runs",
                                    all.stream().map(RecoverCommand::document).toList())));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER, "output-unusable", "The output " + shown + " cannot be searched: " + e, e);
        }
    }

    private static List<Recovered> inDatabase(Recovery recovery, String url, List<Path> drivers) throws IOException {
        try (Sinks sinks = Sinks.load(drivers, AnyTable.class.getName(), List.of(url))) {
            return recovery.inTables(sinks, place -> true);
        }
    }

    /** Stands in for all programs that write to a database, since one sink there can finish the others. It is never run. */
    public static final class AnyTable implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Tables tables = Location.of(args.get(0)).tables();
            Table table = FileTable.placeholder("any");
            plan.read(tables.read(table)).write(tables.append(table));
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
        } else if (!own) {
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
