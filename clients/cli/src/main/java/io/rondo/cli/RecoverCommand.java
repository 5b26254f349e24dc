package io.rondo.cli;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.time.Clock;
import io.rondo.cli.copy.OptionValues;
import io.rondo.cli.source.ProgramPacker;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.commit.run.HadoopRuns;
import io.rondo.commit.run.Recovered;
import io.rondo.commit.run.Recovery;
import io.rondo.commit.run.RunRecord;
import io.rondo.commit.run.RunSites;
import io.rondo.commit.run.Settlement;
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
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/recover}: does what the next run would do first, and starts no job. */
final class RecoverCommand extends Command {
    private static final String PROGRAM = "program";
    private static final Pattern TABLE_NAME = Pattern.compile("(?!jdbc:|iceberg:)(.+)\\.(`[^`]+`|[^.`]+)");

    RecoverCommand() {
        super(
                "recover",
                "PATH [ARGS]",
                "Finishes a run that died without a cluster if it had committed, and otherwise undoes it. PATH is one"
                        + " of its outputs, the JDBC URL of its database, iceberg:CATALOG NAMESPACE.TABLE, or a directory with the hidden records of runs, such as ~/.rondo/runs."
                        + " A living run is left alone. A job that its cluster has lost needs --commit or --abort,"
                        + " with all of its directories, databases and Iceberg tables in place of PATH.");
    }

    public static void main(String[] args) {
        new RecoverCommand().start(args);
    }

    @Override
    protected Options options() {
        return CopyOptions.ofCatalog()
                .addOption(option(
                        PROGRAM,
                        "JAR",
                        "for a run with sinks whose jars are gone, or whose arguments held a password: its jar,"
                                + " source file or directory; ARGS are then its arguments"))
                .addOption(
                        option("libjars", "JARS", "the jars that --program or a JDBC URL needs, separated by commas"))
                .addOption(option("commit", "ID", "publish what this lost job has prepared"))
                .addOption(option("abort", "ID", "undo this lost job, unless it has begun to publish"))
                .addOption(option(
                        "give-up", "ID", "drop what this job or run has not published, even if it had committed"));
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
        List<Settlement.Order> orders = Stream.of(Settlement.Order.values())
                .filter(order -> line.hasOption(flag(order)))
                .toList();
        if (orders.size() + (line.hasOption(PROGRAM) ? 1 : 0) > 1) {
            throw new UsageException("Give only one of --commit, --abort, --give-up and --program.", null);
        } else if (!orders.isEmpty()) {
            return settle(line, orders.get(0));
        }
        boolean database = Location.isAddress(words.get(0));
        if (!line.hasOption(PROGRAM)
                && (words.size() > wordsOf(words.get(0)) || (line.hasOption("libjars") && !database))) {
            throw new UsageException(
                    "Name one path, after the options. Further arguments and --libjars need --program.", null);
        }
        if (database && line.hasOption(PROGRAM)) {
            throw new UsageException(
                    "A database or catalog takes no --program. To recover a run with other sinks too, repeat it.",
                    null);
        }
        String shown = Passwords.hiddenIn(words.get(0));
        String uri = database ? words.get(0) : outsideStore(words.get(0));
        RunSites sites = sites();
        Recovery recovery = new Recovery(sites, recovered -> {
            if (!line.hasOption("json")) {
                print(recovered.text());
            }
        });
        try (FetchedFiles fetched = new FetchedFiles();
                ProgramPacker packer = new ProgramPacker(true)) {
            List<Path> jars = line.hasOption(PROGRAM) ? jars(line, fetched, packer) : List.of();
            List<Recovered> all = database
                    ? inDatabase(sites, recovery, tablesAt(line, 0, fetched))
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

    static RunSites sites() {
        return new RunSites(Storages.withoutStore()::of, Settings.load(Settings.file(), Map.of()), Clock.SYSTEM);
    }

    private static String outsideStore(String path) {
        String uri = new PathResolution(true).outputUri(path);
        if (StoreUri.isInStore(uri)) {
            throw new UsageException("A cluster recovers the jobs that write to its store by itself.", null);
        }
        return uri;
    }

    private static String flag(Settlement.Order order) {
        return order.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private ExitCode settle(CommandLine line, Settlement.Order order) {
        String id = line.getOptionValue(flag(order));
        try (FetchedFiles fetched = new FetchedFiles();
                Closer closer = new Closer()) {
            List<String> paths = new ArrayList<>();
            List<Sinks> databases = new ArrayList<>();
            List<String> words = line.getArgList();
            for (int i = 0; i < words.size(); i += wordsOf(words.get(i))) {
                String word = words.get(i);
                if (Location.isAddress(word)) {
                    databases.add(closer.add(tablesAt(line, i, fetched)));
                } else if (word.startsWith("-")) {
                    throw new UsageException("Give the options before the outputs.", null);
                } else {
                    paths.add(outsideStore(word));
                }
            }
            boolean found = new Settlement(sites(), paths, databases).settle(id, order);
            String done = switch (order) {
                case COMMIT -> "Finished";
                case ABORT -> "Undid";
                case GIVE_UP -> "Gave up";
            };
            return print(Printout.done(
                    found ? done + " the job " + id + "." : "The job " + id + " holds none of these outputs.",
                    new JsonObject().with("settled", found)));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "recovery-failed",
                    "The job " + id + " cannot be settled: " + e + ". Correct that and try again.",
                    e);
        }
    }

    /** A catalog is followed by the name of a table. */
    private static int wordsOf(String output) {
        return output.startsWith(Location.ICEBERG) ? 2 : 1;
    }

    /** A sink into the database or the Iceberg table that begins at this argument. */
    private static Sinks tablesAt(CommandLine line, int index, FetchedFiles fetched) {
        List<String> words = line.getArgList();
        boolean named = wordsOf(words.get(index)) > 1 && index + 1 < words.size();
        return tablesAt(line, index, named ? words.get(index + 1) : "any", fetched);
    }

    /** @param table with its namespace, or perhaps with its schema */
    static Sinks tablesAt(CommandLine line, int index, String table, FetchedFiles fetched) {
        String address = line.getArgList().get(index);
        List<String> arguments = new ArrayList<>(List.of(address));
        Matcher name = TABLE_NAME.matcher(table);
        if (name.matches()) {
            arguments.add(name.group(2).replace("`", ""));
            arguments.add("--schema=" + name.group(1));
        } else if (address.startsWith(Location.ICEBERG)) {
            throw new UsageException(
                    "Name the table after its catalog, as in iceberg:https://host/catalog shop.orders.", null);
        } else {
            arguments.add(table);
        }
        if (address.startsWith(Location.ICEBERG)) {
            arguments.addAll(CopyOptions.words(line, CopyOptions.ofCatalog()));
        }
        return Sinks.load(fetched.of(line, "libjars"), AnyTable.class.getName(), arguments);
    }

    private static List<Recovered> inDatabase(RunSites sites, Recovery recovery, Sinks sinks) throws IOException {
        try (sinks) {
            List<Recovered> met = recovery.inTables(sinks, place -> true);
            new Settlement(sites, List.of(), List.of(sinks)).unendedJobs().forEach((job, notice) -> {
                if (met.stream()
                        .noneMatch(recovered -> job.endsWith(recovered.run().submission()))) {
                    Warnings.notice(ControlCharacters.escaped(notice));
                }
            });
            return met;
        }
    }

    /** Stands in for all programs that write to a database or an Iceberg table, since one sink there can finish the others. It is never run. */
    public static final class AnyTable implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Tables tables =
                    new OptionValues(args.words()).tables(args.get(0), "").orElseThrow();
            Table table = FileTable.placeholder(args.get(1));
            plan.read(tables.read(table)).write(tables.append(table));
        }
    }

    private static List<Path> jars(CommandLine line, FetchedFiles fetched, ProgramPacker packer) {
        Path program = fetched.local(line, line.getOptionValue(PROGRAM));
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
