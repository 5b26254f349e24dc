package io.rondo.engine.planned.job;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Output;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.codec.NoCodecException;
import io.rondo.api.io.IncrementalSource;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.codec.IgnoredCode;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.analysis.ClockReads;
import io.rondo.engine.planned.analysis.CopiedConstants;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.analysis.TaskCode;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.PathConnector;
import io.rondo.engine.planned.io.SinkFinder;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.Increments.Purpose;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.position.Move;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.planned.runs.LoadDecision;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.ObjectStep;
import io.rondo.engine.planned.stage.ObjectSteps;
import io.rondo.engine.planned.stage.PhysicalPlanner;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.engine.recorded.reject.RejectLines;
import io.rondo.plan.compress.Compressions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides how a program runs, locally or on a cluster: what is read by which task, how many reducers there are and
 * which keys each gets. Checks inputs and outputs, and writes nothing.
 */
public final class JobPlanner {
    private final Function<String, Storage> storages;
    private final PathResolution paths;
    private final RangeSampler sampler;
    private final boolean checksOutputs;
    private final boolean readsAll;

    /** @param storages finds the storage of a URI */
    public JobPlanner(Function<String, Storage> storages, PathResolution paths, RangeSampler sampler) {
        this(storages, paths, sampler, true, false);
    }

    /**
     * For the local runner, which has no positions.
     *
     * @param checksOutputs false if results stay in memory, so that an output may exist or be an input
     */
    public JobPlanner(
            Function<String, Storage> storages, PathResolution paths, RangeSampler sampler, boolean checksOutputs) {
        this(storages, paths, sampler, checksOutputs, true);
    }

    private JobPlanner(
            Function<String, Storage> storages,
            PathResolution paths,
            RangeSampler sampler,
            boolean checksOutputs,
            boolean readsAll) {
        this.sampler = sampler;
        this.readsAll = readsAll;
        this.storages = storages;
        this.paths = paths;
        this.checksOutputs = checksOutputs;
    }

    /**
     * A job that can run.
     *
     * @param splits one for each map task, in the order of the stages
     * @param outputs those of the plan in their order, and then the positions
     * @param settings those that tasks see
     * @param state of the steps that run the user's code
     */
    public record PlannedJob(
            StageGraph graph,
            List<InputSplit> splits,
            List<PlannedOutput> outputs,
            Map<String, String> settings,
            List<PositionPiece> positions,
            List<ReplacedInput> replacedInputs,
            List<StatefulSteps.Statefulness> state,
            TaskCode code) {
        public JobPlan plan() {
            return graph.plan();
        }

        /** Tests whether the file with a URI lies in one of the outputs. For one thread. */
        public Predicate<String> inOutputs() {
            Function<String, Optional<PlannedOutput>> around = OutputLocations.around(outputs);
            return file -> around.apply(file).isPresent();
        }

        /** The tasks of all stages that do not read an input. */
        public long reducers() {
            return graph.stages().stream().mapToLong(Stage::tasks).sum() - splits.size();
        }
    }

    /**
     * Plans a job. Throws USER errors that say what to correct, or {@link NothingNew}.
     *
     * @param writable throws if the user may not write an output
     */
    public PlannedJob plan(JobRequest request, Consumer<PlannedOutput> writable) {
        return plan(request, writable, PlanningListener.NONE);
    }

    /** Plans a job as above, and tells the listener. */
    public PlannedJob plan(JobRequest request, Consumer<PlannedOutput> writable, PlanningListener listener) {
        boolean fails =
                Settings.ofJob(SettingKey.FAIL_ON_WARNING, request.settings()).flag(SettingKey.FAIL_ON_WARNING);
        try (Warnings.Watch warnings = Warnings.watch(fails)) {
            return plan(request, writable, listener, () -> warnings.check(List.of()));
        }
    }

    private PlannedJob plan(
            JobRequest request, Consumer<PlannedOutput> writable, PlanningListener listener, Runnable checkWarnings) {
        checkCompression(request.settings());
        Instant began = Instant.now();
        JobPlan plan = define(request);
        InputSplitter splitter = splitter(request);
        Increments increments = increments(plan, request);
        boolean incremental = !increments.uris().isEmpty();
        RunIds ids = new RunIds(plan, storages, paths, incremental);
        boolean recovered = defined(plan, request, increments.uris(), ids.uris(), listener);
        Evidence evidence = Evidence.of(plan.runId(), incremental);
        evidence = readsAll ? evidence : ids.ask(evidence, request.settings());
        requireUncommitted(plan, LoadDecision.of(evidence));
        if (request.settings().containsKey(JobPlan.TAKEN)) {
            throw RondoException.user("output-exists", request.settings().get(JobPlan.TAKEN));
        }
        List<String> inputs =
                plan.inputs().stream().flatMap(input -> uris(input).stream()).toList();
        List<ReplacedInput> replaced = replacedInputs(plan, request.mode(), inputs); // before any listing
        increments.find(splitter, Purpose.RUN); // only now, since a recovery may have moved a position
        LoadDecision decision = LoadDecision.of(evidence.withPosition(increments.evidence()));
        if (decision.isDoneOrThrow()) {
            checkWarnings.run();
            listener.nothingNew();
            throw new NothingNew(plan.name(), decision.reason(), increments.overdueMoves());
        }
        if (request.settings().containsKey(JobPlan.ONLY_RECOVERS)) {
            listener.nothingNew();
            throw new NothingNew(plan.name(), "Nothing was new when the run began, so no job has run.", List.of());
        }
        List<PlannedOutput> outputs = outputs(plan, request.mode(), writable, recovered, listener);
        increments.outputs().forEach(writable.andThen(outputs::add));
        if (outputs.isEmpty()) {
            throw new IllegalPlan("The program has checks, but nothing to commit if they hold. Write a dataset too.");
        }
        StatefulSteps stateful = new StatefulSteps(plan);
        List<InputSplit> splits = splitter.split(plan, paths::uri, increments, stateful::fixesSplitsOf);
        OutputLocations.requireNoInputReplaced(
                outputs, splits, input -> uris(plan.inputs().get(input)), this::hasSuccess);
        OutputLocations.requireOtherThanInputs(
                outputs.stream()
                        .filter(output -> checksOutputs && !output.isSink() && !output.mayExist())
                        .toList(),
                inputs);
        List<PositionPiece> positions = new ArrayList<>(increments.next());
        Map<String, String> settings = new TreeMap<>(request.settings());
        settings.putAll(ids.addTo(outputs, positions, splits));
        if (replacesRows(plan)) {
            // A source may take its snapshot while the job is planned, so the reservation would be too late a
            // beginning.
            settings.put(JobPlan.BEGAN, began.toString());
        }
        PlannedJob job = planned(stateful, splits, outputs, positions, replaced, request.withSettings(settings));
        checkWarnings.run();
        listener.planned(job);
        return job;
    }

    /** Throws unless the targets let the job run. Nothing checks the warning of a skipped run, so it fails none. */
    private static void requireUncommitted(JobPlan plan, LoadDecision decision) {
        if (decision.isDoneOrThrow()) {
            if (decision.doubtful()) {
                Warnings.give(decision.reason());
            }
            throw NothingNew.committed(
                    plan.name(), decision.doubtful() ? "The job does not run again." : decision.reason());
        } else if (!decision.reason().isEmpty()) {
            Warnings.notice(decision.reason());
        }
    }

    private static boolean replacesRows(JobPlan plan) {
        return plan.outputs().stream()
                .flatMap(output -> TrackedSink.of(output.destination()).stream())
                .anyMatch(table -> table.effect() == TrackedSink.Effect.REPLACES);
    }

    /** The splits of stateless steps follow the slots, unless the submitter has chosen their size. */
    private InputSplitter splitter(JobRequest request) {
        boolean chosen = request.settings().containsKey(SettingKey.SPLIT_SIZE.key())
                || request.splitBytes() != bytes(SettingKey.SPLIT_SIZE, request);
        return new InputSplitter(
                storages,
                request.splitBytes(),
                request.settings(),
                chosen ? 1 : request.reducers().slots());
    }

    private List<String> uris(InputPlan<?, ?> input) {
        return input.paths().stream()
                .flatMap(path -> GlobPattern.parts(path).stream())
                .flatMap(path -> GlobPattern.alternatives(path).stream())
                .map(paths::uri)
                .toList();
    }

    /**
     * A job that reads a snapshot of a table also watches its first replaced output, which a newer run may fill meanwhile. The
     * client of a cluster may not see the outputs outside the store.
     */
    private List<ReplacedInput> replacedInputs(JobPlan plan, SaveMode given, List<String> inputs) {
        boolean readsTable = plan.inputs().stream()
                .anyMatch(input -> input.origin() instanceof IncrementalSource || input.origin() instanceof SinkFinder);
        List<String> replaced = plan.fileOutputs()
                .filter(files -> checksOutputs && replaces(modeOf(files, given)))
                .map(files -> paths.uri(files.path()))
                .toList();
        return replaced.stream()
                .filter(uri -> OutputLocations.holdsAny(uri, inputs)
                        || (readsTable && uri.equals(replaced.get(0)) && (paths.local() || uri.startsWith("rondo:"))))
                .map(this::replacedInput)
                .toList();
    }

    private ReplacedInput replacedInput(String uri) {
        try {
            return ReplacedInput.asItIs(storages.apply(uri), uri);
        } catch (IOException e) {
            throw unusable(uri, e);
        }
    }

    private boolean hasSuccess(PlannedOutput output) {
        try {
            return storages.apply(output.place())
                    .stat(output.place() + "/" + BucketLayout.SUCCESS)
                    .isPresent();
        } catch (IOException e) {
            throw unusable(output.place(), e);
        }
    }

    private static RondoException unusable(String output, IOException e) {
        return RondoException.user("output-unusable", "The output " + output + " cannot be used: " + e, e);
    }

    /** @param news of each incremental input */
    public record Explained(
            StageGraph graph, List<InputSplit> splits, List<News> news, List<StatefulSteps.Statefulness> state) {}

    /** The stages that {@link #plan} would make, and what is new. It looks at no output, and recovers no run. */
    public Explained explain(JobRequest request) {
        JobPlan plan = define(request);
        InputSplitter splitter = splitter(request);
        Increments increments = increments(plan, request);
        increments.find(splitter, Purpose.EXPLAIN);
        StatefulSteps stateful = new StatefulSteps(plan);
        List<InputSplit> splits = splitter.split(plan, paths::uri, increments, stateful::fixesSplitsOf);
        return new Explained(
                planned(stateful, splits, List.of(), List.of(), List.of(), request)
                        .graph(),
                splits,
                increments.news(),
                stateful.statefulness());
    }

    /** The local runner keeps its results in memory, so it reads everything and leaves its positions alone. */
    private Increments increments(JobPlan plan, JobRequest request) {
        String option = request.settings().getOrDefault(SettingKey.INCREMENTAL.key(), "");
        Map<Integer, String> positions = readsAll ? Map.of() : IncrementalInputs.of(plan, option);
        Increments increments = new Increments(plan, positions, request.mode(), request.settings(), storages, paths);
        if (request.program().program() instanceof PositionUpdate update) {
            update.moves().forEach(increments::add);
        }
        return increments;
    }

    /** The moves after which nothing is new to the job. It changes nothing, and recovers no run. */
    public List<Move> allRead(JobRequest request) {
        Increments increments = increments(define(request), request);
        if (increments.uris().isEmpty()) {
            throw new IllegalPlan("--mark-read needs a job with an incremental input, as --incremental PATH makes.");
        }
        increments.find(splitter(request), Purpose.MARK_READ);
        return increments.moves();
    }

    private PlannedJob planned(
            StatefulSteps stateful,
            List<InputSplit> splits,
            List<PlannedOutput> outputs,
            List<PositionPiece> positions,
            List<ReplacedInput> replaced,
            JobRequest request) {
        JobPlan plan = stateful.plan();
        PlanEffects effects = stateful.effects();
        checkFiles(request.files());
        LostOrders.warn(plan);
        ClockReads.warn(request.program().program().getClass());
        List<List<InputSplit>> byInput = new ArrayList<>();
        plan.inputs().forEach(input -> byInput.add(new ArrayList<>()));
        splits.forEach(split -> byInput.get(split.input()).add(split));
        List<List<InputSplit>> ofTasks = byInput;
        CopiedConstants.refuse(plan, effects);
        List<ObjectStep> objectSteps = ObjectSteps.of(plan, effects);
        FewerTasks.readAlone(plan, objectSteps, byInput);
        JobSizes sizes = sizes(stateful, byInput, objectSteps, request);
        ObjectStep.noteLargeInputs(plan, sizes, request.splitBytes());
        stateful.noteOverruledDeclarations();
        stateful.noteReducersThatFollowSlots(byInput, request.reducers(), sizes);
        if (paths.local() && ReducerCount.bytes(splits) >= bytes(SettingKey.BATCH_THRESHOLD, request)) {
            FewerTasks fewer = new FewerTasks(plan, new Layouts(plan, objectSteps), request.reducers());
            ofTasks = fewer.splits(byInput, stateful::fixesSplitsOf);
            sizes = fewer.partitions(sizes(stateful, ofTasks, objectSteps, request));
        }
        sizes = withRanges(plan, effects, ofTasks, sizes, request);
        StageGraph graph = cut(plan, sizes);
        InputSplitter splitter = splitter(request);
        int slots = Math.min(splitter.slots(), request.reducers().busySlots());
        ofTasks = new MoreTasks(graph, stateful, objectSteps).splits(ofTasks, slots, splitter::isPlain);
        List<Integer> tasks = ofTasks.stream().map(List::size).toList();
        graph = Pipelines.addTo(tasks.equals(sizes.splits()) ? graph : cut(plan, sizes.withSplits(tasks)), stateful);
        PlannedJob job = new PlannedJob(
                graph,
                inOrder(graph, ofTasks),
                outputs,
                settings(plan, request.settings()),
                positions,
                replaced,
                stateful.statefulness(),
                new TaskCode(request.program().program(), effects));
        checkSize(job);
        return job;
    }

    private JobSizes sizes(
            StatefulSteps stateful, List<List<InputSplit>> splits, List<ObjectStep> objectSteps, JobRequest request) {
        long limit = bytes(SettingKey.BROADCAST_LIMIT, request);
        long foldBuffer = bytes(SettingKey.FOLD_BUFFER, request);

        return SizeEstimates.of(stateful, splits, request.reducers(), limit, foldBuffer, objectSteps);
    }

    private JobSizes withRanges(
            JobPlan plan, PlanEffects effects, List<List<InputSplit>> splits, JobSizes sizes, JobRequest request) {
        return withCodecs(
                () -> sampler.withRanges(plan, sizes, new RangeSampler.Sources(request, storages, splits), effects));
    }

    private StageGraph cut(JobPlan plan, JobSizes sizes) {
        return withCodecs(() -> PhysicalPlanner.plan(plan, sizes));
    }

    private <T> T withCodecs(Supplier<T> planning) {
        JobStorages.Use files = JobStorages.use(storages);
        try (files) {
            return planning.get();
        } catch (NoCodecException e) {
            throw new IllegalPlan(e.getMessage(), e);
        }
    }

    private static long bytes(SettingKey key, JobRequest request) {
        return Settings.ofJob(key, request.settings()).bytes(key);
    }

    /** The splits of all inputs in the order of the map tasks. */
    public static List<InputSplit> inOrder(StageGraph graph, List<List<InputSplit>> splits) {
        return graph.inputs().stream()
                .flatMap(input -> splits.get(input).stream())
                .toList();
    }

    private static void checkSize(PlannedJob job) {
        int stages = job.graph().stages().size();
        if (stages > JobLimits.MAX_STAGES) {
            throw RondoException.user(
                    "too-many-stages",
                    "A job has at most " + JobLimits.MAX_STAGES + " stages, not " + stages
                            + ". Write a loop as a Workflow, with a job for each round.");
        }
        long reducers = job.reducers();
        if (reducers > JobLimits.MAX_TASKS) {
            throw RondoException.user(
                    "too-many-tasks",
                    "A job has at most " + JobLimits.MAX_TASKS + " reducers, not " + reducers
                            + ": see .reducers(n) in the program, or rondo.reducers.");
        }
    }

    /** The program's own settings take precedence over those of the submitter. */
    private static Map<String, String> settings(JobPlan plan, Map<String, String> given) {
        Map<String, String> settings = new TreeMap<>(given);
        settings.putAll(plan.fixed());
        if (!plan.speculation() || !connectors(plan).allMatch(PathConnector::allowsSpeculation)) {
            settings.put(SettingKey.SPECULATION.key(), "false");
        }
        return settings;
    }

    private static Stream<PathConnector> connectors(JobPlan plan) {
        return Stream.<Object>concat(
                        plan.inputs().stream().map(InputPlan::origin),
                        plan.outputs().stream().map(OutputPlan::destination))
                .filter(PathConnector.class::isInstance)
                .map(PathConnector.class::cast);
    }

    /** Tasks open side files by their names, so these must differ. */
    private static void checkFiles(List<Path> files) {
        Set<Path> names = new HashSet<>();
        for (Path file : files) {
            requireReadable("files", file);
            if (!names.add(file.getFileName())) {
                throw RondoException.user(
                        "file-twice", "--files names two files called " + file.getFileName() + ". Rename one.");
            }
        }
    }

    /**
     * Throws USER {@code file-missing} if a file cannot be read.
     *
     * @param option the one of {@code bin/submit} that names the file
     */
    public static void requireReadable(String option, Path file) {
        if (!Files.isReadable(file)) {
            String advice =
                    file.toString().contains("*") ? " Name each file itself, and separate them with commas." : "";
            throw RondoException.user(
                    "file-missing", "--" + option + " names " + file + ", which cannot be read." + advice);
        }
    }

    /**
     * Throws USER {@code plan-not-deterministic} if a task's plan differs from the client's.
     *
     * @param fingerprint of the client's plan
     * @param plan the task's
     */
    public static void requireSame(String fingerprint, JobPlan plan) {
        if (!plan.fingerprint().equals(JobLevel.unstamp(fingerprint))) {
            throw RondoException.user(
                    "plan-not-deterministic",
                    "The program made a different plan here than on the client. define() must depend on its arguments"
                            + " alone: not on files, the time, the environment or random numbers.");
        }
    }

    private static void checkCompression(Map<String, String> settings) {
        String key = SettingKey.OUTPUT_COMPRESSION.key();
        try {
            Compressions.named(settings.getOrDefault(key, "none"));
        } catch (IllegalArgumentException e) {
            throw RondoException.user("setting-invalid", "The setting " + key + ": " + e.getMessage());
        }
    }

    /** Everything that the program throws is reported as a USER error. */
    private JobPlan define(JobRequest request) {
        Program program = request.program().program();
        IgnoredCode ignored = IgnoredCode.watch();
        JobStorages.Use files = JobStorages.use(storages);
        try (ignored;
                files) {
            // A mapper may read an argument later, so unread ones are refused only where a mistake destroys data.
            if (request.mode() == SaveMode.ERROR_IF_EXISTS) {
                JobPlan plan = Plans.defineWithLines(program, request.arguments(), request.settings());
                if (plan.fileOutputs().noneMatch(JobPlanner::replacesFiles)) {
                    return plan;
                }
            }
            return Plans.defineWithAllArguments(program, request.arguments(), request.settings());
        } catch (IllegalPlan | RondoException e) {
            throw e;
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError e) {
            throw failed(program, e, MissingClass.advice(e).orElseGet(e::toString));
        }
    }

    private static boolean replacesFiles(Output<?, ?> files) {
        return files.mode().filter(JobPlanner::replaces).isPresent();
    }

    static boolean replaces(SaveMode mode) {
        return mode == SaveMode.OVERWRITE || mode == SaveMode.OVERWRITE_PARTITIONS;
    }

    private static RondoException failed(Program program, Throwable e, String why) {
        String own = program.getClass().getName();
        String where = Arrays.stream(e.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(own))
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
        return RondoException.user(
                "define-failed", "The program " + own + " cannot be defined" + where + ": " + why, e);
    }

    /** Checks where the outputs are, and returns what the listener says of them. */
    private boolean defined(
            JobPlan plan, JobRequest request, List<String> positions, List<String> idLists, PlanningListener listener) {
        List<String> directories = Stream.concat(plan.outputPaths().stream().map(paths::outputUri), positions.stream())
                .toList();
        OutputLocations.requireSeparate(directories);
        connectors(plan)
                .map(PathConnector::path)
                .filter(path -> !path.isEmpty())
                .forEach(paths::uri);
        if (checksOutputs) {
            directories.forEach(this::requireOutputStorage);
        }
        if (!positions.isEmpty()) {
            listener.incremental(positions);
        }
        Stream<String> unused = Stream.ofNullable(request.settings().get(JobPlan.UNUSED_POSITION))
                .map(paths::outputUri);
        return listener.defined(
                plan,
                Stream.of(directories.stream(), idLists.stream(), unused)
                        .flatMap(uris -> uris)
                        .toList());
    }

    private List<PlannedOutput> outputs(
            JobPlan plan,
            SaveMode given,
            Consumer<PlannedOutput> writable,
            boolean mayExist,
            PlanningListener listener) {
        List<PlannedOutput> targets = new ArrayList<>();
        for (OutputPlan<?, ?> output : plan.outputs()) {
            PlannedOutput target = output.files()
                    .map(files -> files(
                            output, files, listener.mode(paths.uri(files.path()), modeOf(files, given)), mayExist))
                    .orElseGet(() -> PlannedOutput.sink(
                            output.name(), output.destination().name()));
            writable.accept(target);
            targets.add(target);
        }
        if (checksOutputs) {
            askSinks(storages, () -> Participant.check(plan));
        }
        return targets;
    }

    /** Words what sinks throw as a refusal of the job. */
    static void askSinks(Function<String, Storage> storages, Runnable question) {
        JobStorages.Use files = JobStorages.use(storages);
        try (files) {
            question.run();
        } catch (ConnectorFailure e) {
            throw RondoException.user("output-unusable", "Cannot write " + e.getMessage(), e);
        } catch (LinkageError e) {
            throw RondoException.user(
                    "output-unusable",
                    "Cannot write to a sink: " + MissingClass.advice(e).orElseGet(e::toString),
                    e);
        }
    }

    private void requireOutputStorage(String uri) {
        Storage storage = storages.apply(uri);
        if (storage.readOnly()) {
            throw RondoException.user(
                    "output-unusable",
                    "The output " + uri + " cannot be made to appear whole, so " + storage.scheme()
                            + ": is only read. Write to a local directory, rondo:, hdfs: or s3:, and copy the result.");
        }
    }

    /** Rejects have no partitions, and those of the partitions that are kept must stay too. */
    private static SaveMode modeOf(Output<?, ?> files, SaveMode given) {
        boolean keepsRejects = given == SaveMode.OVERWRITE_PARTITIONS && files.format() instanceof RejectLines;
        return files.mode().orElse(keepsRejects ? SaveMode.APPEND : given);
    }

    private static void requireFilePossible(PlannedOutput file, Storage storage) {
        var advice = new Advice(
                "Give it SaveMode.OVERWRITE, or leave out asFile()", "Name a directory, without a format's suffix");
        String problem;
        if (file.adds()) {
            problem = "is one file, to which nothing can be added. " + advice + ".";
        } else if (file.place().endsWith("/")) {
            problem = "is to be one file, but names a directory. Give it the name of a file.";
        } else if (storage instanceof LocalStorage && isSpecial(LocalStorage.path(file.place()))) {
            problem = "is to be one file, but is a pipe or a device, which the job would replace. Name a file.";
        } else {
            return;
        }
        throw advice.on(RondoException.user("output-unusable", "The output " + file.place() + " " + problem));
    }

    private static boolean isSpecial(Path path) {
        return Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
    }

    private PlannedOutput files(OutputPlan<?, ?> output, Output<?, ?> files, SaveMode mode, boolean recovered) {
        String path = files.path();
        PlannedOutput planned = files.singleFile()
                ? PlannedOutput.file(output.name(), paths.uri(path), mode)
                : PlannedOutput.directory(output.name(), paths.uri(path), mode);
        Storage storage = storages.apply(planned.place());
        if (checksOutputs && files.singleFile()) {
            requireFilePossible(planned, storage);
        }
        try {
            if (checksOutputs && planned.adds()) {
                new EarlierOutput(storage, planned, output).requireAlike();
            } else if (checksOutputs
                    && !recovered
                    && !planned.mayExist()
                    && BucketLayout.isTaken(storage, planned.place())) {
                throw RondoException.user(
                        "output-exists",
                        "The output " + path + " exists already and nothing in it was touched. Choose"
                                + " another, remove it, or give "
                                + (files.singleFile() ? "" : "--append to add to it, or ")
                                + "--overwrite to replace it.");
            }
        } catch (IOException e) {
            throw unusable(path, e);
        }
        return planned;
    }
}
