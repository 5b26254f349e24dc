package io.rondo.engine.planned.job;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.NoCodecException;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.analysis.CopiedConstants;
import io.rondo.engine.planned.analysis.EmittingThreads;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.analysis.TaskCode;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.PathConnector;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.stage.EarlyDrops;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.planned.stage.KeptPartitions;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.ObjectStep;
import io.rondo.engine.planned.stage.ObjectSteps;
import io.rondo.engine.planned.stage.PhysicalPlanner;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.JobPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides how a program runs, locally or on a cluster: what is read by which task, how many reducers there are and
 * which keys each gets. It looks only at inputs, and writes nothing.
 */
public final class JobPlanner {
    private final Function<String, Storage> storages;
    private final PathResolution paths;
    private final RangeSampler sampler;

    /** @param storages finds the storage of a URI */
    public JobPlanner(Function<String, Storage> storages, PathResolution paths, RangeSampler sampler) {
        this.storages = storages;
        this.paths = paths;
        this.sampler = sampler;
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
            List<Memo.ForTable> memos,
            List<ReplacedInput> replacedInputs,
            List<StatefulSteps.Statefulness> state,
            TaskCode code,
            Captures.Taken captured) {
        public JobPlan plan() {
            return graph.plan();
        }

        /** The tasks of all stages that do not read an input. */
        public long reducers() {
            return graph.stages().stream().mapToLong(Stage::tasks).sum() - splits.size();
        }
    }

    /** Plans a job. Throws USER errors that say what to correct. */
    public PlannedJob plan(DefinedJob defined, Workload work) {
        Map<String, String> given = new TreeMap<>(defined.request().settings());
        given.putAll(work.settings());
        JobRequest request = defined.request().withSettings(given);
        JobPlan plan = defined.plan();

        StatefulSteps stateful = new StatefulSteps(plan);
        List<ObjectStep> objectSteps = ObjectSteps.of(stateful.rule());
        KeptPartitions kept = KeptPartitions.of(
                plan,
                input -> work.inputs().files().get(input).stream()
                        .map(found -> found.file().uri())
                        .toList());
        List<InputSplit> splits = splitter(request)
                .split(plan, work.inputs(), MapTasks.cuts(stateful, new Layouts(plan, objectSteps), kept));

        PlanEffects effects = stateful.effects();
        TaskCode code = new TaskCode(request.program().program(), effects);
        Captures.Taken captured = Captures.of(request.program().program(), plan, code);
        checkFiles(request.files());
        EmittingThreads.refuse(plan, effects);
        LostOrders.check(plan);
        CopiedConstants.refuse(plan, effects);

        List<List<InputSplit>> byInput = new ArrayList<>();
        plan.inputs().forEach(input -> byInput.add(new ArrayList<>()));
        splits.forEach(split -> byInput.get(split.input()).add(split));
        InputSplitter.readAlone(plan, objectSteps, byInput);
        EarlyDrops drops = withCodecs(() -> DropSearch.of(plan, byInput, storages));
        JobSizes sizes = withCodecs(() -> sizes(stateful, byInput, objectSteps, drops, kept, request));
        stateful.noteOverruledDeclarations();

        JobSizes ranged = withRanges(plan, effects, byInput, sizes, request);
        StageGraph graph = Pipelines.addTo(withCodecs(() -> PhysicalPlanner.plan(plan, ranged)), stateful);
        OwnFiles.require(stateful.rule(), graph, byInput);
        new StateCosts(stateful.rule(), graph, sizes, byInput, request.splitBytes()).note();

        PlannedJob job = new PlannedJob(
                graph,
                inOrder(graph, byInput),
                work.outputs(),
                settings(graph, stateful, request.settings()),
                work.positions(),
                work.memos(),
                work.replacedInputs(),
                stateful.statefulness(),
                code,
                captured);
        checkSize(job);
        return job;
    }

    /** The splits of stateless steps follow the slots, unless the submitter has chosen their size. */
    private InputSplitter splitter(JobRequest request) {
        boolean chosen = request.settings().containsKey(SettingKey.SPLIT_SIZE.key())
                || request.splitBytes() != bytes(SettingKey.SPLIT_SIZE, request);
        return new InputSplitter(
                storages,
                request.splitBytes(),
                request.settings(),
                new MapTasks(
                        request.reducers().busySlots(),
                        chosen,
                        paths.local() ? bytes(SettingKey.BATCH_THRESHOLD, request) : Long.MAX_VALUE));
    }

    private JobSizes sizes(
            StatefulSteps stateful,
            List<List<InputSplit>> splits,
            List<ObjectStep> objectSteps,
            EarlyDrops drops,
            KeptPartitions kept,
            JobRequest request) {
        long limit = bytes(SettingKey.BROADCAST_LIMIT, request);
        long foldBuffer = bytes(SettingKey.FOLD_BUFFER, request);

        return SizeEstimates.of(stateful, splits, request.reducers(), limit, foldBuffer, objectSteps, drops, kept);
    }

    private JobSizes withRanges(
            JobPlan plan, PlanEffects effects, List<List<InputSplit>> splits, JobSizes sizes, JobRequest request) {
        return withCodecs(
                () -> sampler.withRanges(plan, sizes, new RangeSampler.Sources(request, storages, splits), effects));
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
    private static Map<String, String> settings(StageGraph graph, StatefulSteps stateful, Map<String, String> given) {
        JobPlan plan = graph.plan();
        Map<String, String> settings = new TreeMap<>(given);
        String unspeculated = stagesWithState(graph, stateful);
        if (!unspeculated.isEmpty() && !Boolean.parseBoolean(given.get(SettingKey.SPECULATION.key()))) {
            settings.put(JobPlan.UNSPECULATED, unspeculated);
        }
        StepsInTurns.addTo(settings, plan, stateful.rule());
        StaticState.addTo(settings, stateful.rule());
        settings.putAll(plan.fixed());
        if (!plan.speculation() || !PathConnector.allOf(plan).allMatch(PathConnector::allowsSpeculation)) {
            settings.put(SettingKey.SPECULATION.key(), "false");
        }
        return settings;
    }

    /** A second attempt of their tasks might repeat a side effect although nothing has failed. */
    private static String stagesWithState(StageGraph graph, StatefulSteps stateful) {
        BitSet steps = new BitSet();
        stateful.statefulness().forEach(verdict -> steps.set(verdict.step().id(), !verdict.stateless()));
        return graph.stages().stream()
                .filter(stage -> graph.physical().nodesOf(stage).stream().anyMatch(node -> steps.get(node.step())))
                .map(stage -> Integer.toString(stage.index()))
                .collect(Collectors.joining(","));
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
}
