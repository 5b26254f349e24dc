package io.rondo.cli;

import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.cli.copy.Comparison;
import io.rondo.cli.copy.Copy;
import io.rondo.cli.copy.CopyAdvice;
import io.rondo.cli.copy.CopyArguments;
import io.rondo.cli.copy.ExistingTargets;
import io.rondo.cli.copy.MirrorPosition;
import io.rondo.cli.copy.PackedTransfers;
import io.rondo.cli.copy.Survey;
import io.rondo.cli.copy.Transfer;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.client.Submission;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.ForwardingEngine;
import io.rondo.client.engine.IdleRuns;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.command.SettingOptions;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Location;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.EmbeddedEngine;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/copy}: surveys a source and a target, and runs the job that copies the tables. */
public final class CopyCommand extends Command {
    private static final List<String> AS_IN_SUBMIT = List.of(
            "cluster",
            "engine",
            "master",
            "D",
            "libjars",
            "queue",
            "run-id",
            "reused-id",
            "rejects",
            "max-rejects",
            "accept",
            "fail-on-warning",
            "fail-on-nothing-good",
            "quiet");

    private final UnaryOperator<String> located;

    public CopyCommand() {
        this(UnaryOperator.identity());
    }

    private CopyCommand(UnaryOperator<String> located) {
        super("copy", "FROM TO", """
                Copies files, a table or all tables of a schema, under one decision. FROM and TO are each a path, a JDBC URL, \
                or iceberg: followed by a catalog's URI. A path with a suffix such as .csv becomes one file.""");
        this.located = located;
    }

    public static void main(String[] args) {
        HeadStart.begin(args);
        new CopyCommand().start(args);
    }

    /** As {@link SubmitCommand#executeWith}. */
    public static ExitCode executeWith(UnaryOperator<String> located, String[] args) {
        HeadStart.begin(args);
        return new CopyCommand(located).execute(args);
    }

    @Override
    protected Options options() {
        Options options = CopyOptions.all()
                .addOption(option(
                        "dry-run", null, "print the tables, their columns and what would be done, and change nothing"));
        AS_IN_SUBMIT.stream().map(new SubmitCommand().options()::getOption).forEach(options::addOption);
        return options;
    }

    @Override
    protected String more() {
        return "\nFor example:\n  bin/copy jdbc:sqlite:shop.db shop\n  bin/copy sales.xlsx sales.csv"
                + "\n\nExit codes: 0 succeeded, 1 the job failed or --compare found a difference, 2 bad arguments or input, 3 no cluster, 130 interrupted.";
    }

    @Override
    protected String reworded(String refusal, Throwable cause) {
        return CopyAdvice.reworded(refusal, Advice.of(cause));
    }

    @Override
    protected ExitCode run(CommandLine line) throws IOException, InterruptedException {
        CopyArguments given = CopyOptions.parse(line);
        boolean spark = SubmitCommand.onSpark(line);
        Map<String, String> ofJob = new HashMap<>();
        Map<String, String> ofEngine = SubmitCommand.engineSettings(line, ofJob);
        ofEngine.remove(SettingKey.INCREMENTAL.key()); // the program says which inputs are
        Settings settings = SettingOptions.with(ofEngine);
        boolean onCluster = !spark && settings.has(SettingKey.CLUSTER);
        if (spark || onCluster) {
            CopyOptions.requireNoSecret(line);
            given = given.withAbsoluteFiles();
        }
        boolean json = line.hasOption("json");
        Queue<Runnable> lastSteps = new ConcurrentLinkedQueue<>();
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        try (JobShutdownHook interruption =
                        JobShutdownHook.guard(json ? this::print : document -> {}, "The copy was interrupted.");
                FetchedFiles fetched = new FetchedFiles(located)) {
            interruption.cleansUp(fetched::close);
            List<Path> jars = fetched.of(line, "libjars");
            Engine engine = new IdleRuns(
                    spark
                            ? SubmitCommand.startSpark(settings)
                            : onCluster ? ClusterEngine.connect(settings) : EmbeddedEngine.start(settings));
            engine.removeRecordsBy(lastSteps::add);
            Map<String, String> ofSurvey = new HashMap<>();
            var reporting = new ReportingEngine(
                    line.hasOption("compare") ? onlyReading(engine) : adding(ofSurvey, engine),
                    interruption,
                    json || line.hasOption("quiet"),
                    onCluster);
            reporting.omitEndings();
            try (Rondo rondo = Rondo.on(reporting);
                    URLClassLoader drivers = LoadedProgram.classLoader(jars, usual)) {
                interruption.connected(engine, rondo::close);
                thread.setContextClassLoader(drivers);
                if (line.hasOption("compare")) {
                    Jobs jobs = rondo.jars(jars.toArray(Path[]::new));
                    for (Map.Entry<String, String> setting : ofJob.entrySet()) {
                        jobs = jobs.setting(setting.getKey(), setting.getValue());
                    }
                    return compare(comparison(given, engine), jobs, reporting, line);
                }
                if (given.mirrors() && !line.hasOption("dry-run") && isRunPending(given, engine)) {
                    // Only its recovery shows whether the target's tables are this mirror's.
                    Survey.Result whole = survey(given.overwriting(), engine);
                    ofSurvey.putAll(whole.settings(given));
                    ofSurvey.put(JobPlan.TAKEN, "");
                    recoverBy(
                            job(rondo, whole.settled(given), whole.transfers(), jars, fetched, ofJob, settings),
                            reporting);
                    ofSurvey.clear();
                }
                while (true) {
                    Survey.Result found = settings.has(SettingKey.RUN_ID) && !line.hasOption("dry-run")
                            ? surveyForRetry(given, engine, ofSurvey)
                            : survey(given, engine);
                    found.requireSameMirror();
                    found.assumptions().forEach(Warnings::notice);
                    if (!ofSurvey.containsKey(JobPlan.TAKEN)) { // such a job changes nothing
                        tellChanges(given, found, engine, line.hasOption("dry-run") || onCluster);
                    }
                    List<Transfer> transfers = found.transfers();
                    ofSurvey.putAll(found.settings(given));
                    ofSurvey.putAll(given.ofLoad());
                    var report = new CopyReport(found.isIdle() ? List.of() : transfers);
                    if (line.hasOption("dry-run")) {
                        requireFreePaths(given, transfers, engine);
                        return print(report.ofDryRun());
                    }
                    try {
                        return await(
                                job(rondo, found.settled(given), transfers, jars, fetched, ofJob, settings),
                                reporting,
                                report,
                                line);
                    } catch (RondoException e) {
                        if (!e.code().equals("position-moved") || !given.mirrors()) {
                            throw e;
                        }
                        ofSurvey.clear(); // another run has committed since the survey, so survey again
                    }
                }
            }
        } finally {
            thread.setContextClassLoader(usual);
            lastSteps.forEach(Runnable::run); // as late as in bin/submit
        }
    }

    private static Submission job(
            Rondo rondo,
            CopyArguments given,
            List<Transfer> transfers,
            List<Path> libraries,
            FetchedFiles fetched,
            Map<String, String> ofJob,
            Settings settings)
            throws IOException {
        var packed = new PackedTransfers(transfers);
        List<Path> jars = new ArrayList<>(libraries);
        if (packed.needsJar()) {
            jars.add(packed.writeJar(fetched.newDirectory()));
        }
        Submission job = rondo.job(Copy.class, Copy.arguments(given, packed).toArray(String[]::new))
                .jars(jars.toArray(Path[]::new));
        for (Map.Entry<String, String> setting : ofJob.entrySet()) {
            job = job.setting(setting.getKey(), setting.getValue());
        }
        return settings.has(SettingKey.REJECTS) ? job.mode(SaveMode.APPEND) : job; // each target has a mode of its own
    }

    private static boolean isRunPending(CopyArguments given, Engine engine) {
        JobStorages.Use files = JobStorages.use(engine::storage);
        try (files) {
            return MirrorPosition.isPending(given);
        }
    }

    /** For a job with {@link JobPlan#TAKEN}. Its planning recovers the dead runs of its outputs, and the job itself never runs. */
    private static void recoverBy(Submission job, ReportingEngine engine) throws InterruptedException {
        try {
            job.submit();
        } catch (JobFailed refusal) {
            if (!refusal.code().equals("output-exists")) {
                engine.endOf(refusal); // throws it
            }
        }
    }

    /** Gives a job settings that no user can give, as the map has them at its submission. */
    private static Engine adding(Map<String, String> settings, Engine engine) {
        return new ForwardingEngine(engine) {
            @Override
            public PreparedJob prepare(JobRequest request) {
                Map<String, String> all = new HashMap<>(request.settings());
                all.putAll(settings);
                return super.prepare(request.withSettings(all));
            }
        };
    }

    /** A comparison writes no rejects. The survey has given the options of CSV to the source, and they do not fit its copy. */
    private static Engine onlyReading(Engine engine) {
        return new ForwardingEngine(engine) {
            @Override
            public PreparedJob prepare(JobRequest request) {
                return super.prepare(request.without(SettingKey.REJECTS)
                        .without(SettingKey.MAX_REJECTS)
                        .without(SettingKey.CSV));
            }
        };
    }

    private static Comparison comparison(CopyArguments given, Engine engine) {
        JobStorages.Use files = JobStorages.use(engine::storage);
        try (files;
                Warnings.Watch warnings = Warnings.watch(engine.settings().jobSettings())) {
            Survey.Result found = Survey.of(given, engine.settings().jobSettings());
            warnings.check(List.of());
            found.assumptions().forEach(Warnings::notice);
            return Comparison.of(found.settled(given), found.transfers());
        }
    }

    private ExitCode compare(Comparison comparison, Jobs jobs, ReportingEngine engine, CommandLine line)
            throws InterruptedException {
        try {
            return print(ComparisonReport.of(comparison.run(jobs), line.hasOption("quiet")));
        } catch (JobFailed e) {
            JobStatus end = engine.endOf(e);
            ExitCode exit = JobReport.exitCode(end);
            System.err.println(CopyReport.of(end, CopyOptions.parse(line)));
            return print(new Printout(exit, "", JobJson.document(end, List.of()).with("exitCode", exit.number())));
        }
    }

    private static Survey.Result survey(CopyArguments given, Engine engine) {
        JobStorages.Use files = JobStorages.use(engine::storage);
        try (files;
                Warnings.Watch warnings = Warnings.watch(engine.settings().jobSettings())) {
            Survey.Result found = Survey.of(given, engine.settings().jobSettings());
            warnings.check(List.of());
            return found;
        }
    }

    /** An earlier try may have filled the targets. Only the job can find that out, so it is given the refusal to make. */
    private static Survey.Result surveyForRetry(CopyArguments given, Engine engine, Map<String, String> ofJob) {
        try {
            return survey(given, engine);
        } catch (RondoException e) {
            if (!e.code().equals("output-exists")) {
                throw e;
            }
            ofJob.put(JobPlan.TAKEN, e.getMessage());
            return survey(given.overwriting(), engine);
        }
    }

    private static void tellChanges(CopyArguments given, Survey.Result found, Engine engine, boolean withPossible) {
        JobStorages.Use files = JobStorages.use(engine::storage);
        try (files) {
            ExistingTargets.tellChanges(given, found, withPossible);
        }
    }

    /** A real run leaves this to its job, which may find that a dead run of the same command has written them. */
    private static void requireFreePaths(CopyArguments given, List<Transfer> transfers, Engine engine)
            throws IOException {
        for (Transfer transfer : transfers) {
            if (!Location.isAddress(given.to()) && transfer.action() == Transfer.Action.CREATE) {
                String uri = FileTable.uri(transfer.target());
                if (BucketLayout.isTaken(engine.storage(uri), uri)) {
                    throw RondoException.user(
                            "output-exists",
                            "The output " + transfer.target()
                                    + " exists already. Give --append to add to it, or --overwrite to replace it.");
                }
            }
        }
    }

    private ExitCode await(Submission job, ReportingEngine engine, CopyReport report, CommandLine line)
            throws InterruptedException {
        ExitCode exit = ExitCode.SUCCEEDED;
        try {
            job.submit().await();
        } catch (JobFailed e) {
            JobStatus failed = engine.endOf(e);
            exit = JobReport.exitCode(failed);
            System.err.println(CopyReport.of(failed, CopyOptions.parse(line)));
        }
        ReportingEngine.Ended end = engine.lastEnded();
        if (line.hasOption("json")) {
            print(report.json(end).with("exitCode", exit.number()).toString());
        } else if (exit == ExitCode.SUCCEEDED && !line.hasOption("quiet")) {
            print(report.text(end.status()));
        }
        return exit;
    }
}
