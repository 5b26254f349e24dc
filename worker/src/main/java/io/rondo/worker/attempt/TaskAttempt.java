package io.rondo.worker.attempt;

import io.rondo.api.Emitter;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.log.Warnings;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.operator.TaskHost;
import io.rondo.engine.executed.resources.AttemptTimer.Work;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.planned.io.RecordLimits;
import io.rondo.engine.planned.job.ReplacedInput;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CountedWarnings;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import io.rondo.jobmaster.client.protocol.StepRows;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.plan.format.RecordLimit;
import io.rondo.worker.shuffle.KeptOutputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task of any stage: gives its input to its operators, and finishes its map output and its files. For one thread.
 */
final class TaskAttempt implements TaskHost {
    private static final Logger LOG = LoggerFactory.getLogger(TaskAttempt.class);

    private final RunningAttempt attempt;
    private final AttemptId id;
    private final JobCode code;
    private final TaskClasses.Lease classes;
    private final AttemptServices services;
    private final StageGraph graph;
    private final Stage stage;
    private final PlanNode head;
    private final boolean views;
    private final Path scratch;
    private final WorkerMemory.Share memory;
    private final ShuffleInputs shuffles;
    private final AttemptOutputs outputs;
    private final AttemptContext context;
    private final AttemptBatches batches;
    private final List<CheckedEmitter<Object, Object>> sent = new ArrayList<>();
    private final List<CheckedEmitter<Object, Object>> written = new ArrayList<>();
    private final Map<Integer, CheckedEmitter<Object, Object>> emitterOfOutput = new HashMap<>();
    private final Map<String, Long> countedBySteps = new HashMap<>();
    private TaskInput input;
    private byte[] chosen;
    private MapOutputBuilder mapOutput;
    private Warnings.Watch warnings;

    TaskAttempt(RunningAttempt attempt, JobCode code, TaskClasses.Lease classes, AttemptServices services) {
        this.attempt = attempt;
        this.id = attempt.id();
        this.code = code;
        this.classes = classes;
        this.services = services;
        this.graph = code.graph(classes.loader());
        this.stage = new StageNumbers(graph).stage(id.stage());
        this.head = graph.head(stage, id.task());
        this.views = head.operator().leavesViews();
        this.scratch = services.scratch().resolve(id.job());
        this.memory = services.memory().open();
        this.shuffles = new ShuffleInputs(attempt, graph, stage, services.openShuffles(scratch, memory));
        this.outputs = new AttemptOutputs(
                attempt,
                graph,
                code.submission(),
                !code.file().positions().isEmpty(),
                services.store(),
                services.storages(),
                scratch);
        this.context = new AttemptContext(
                attempt,
                code,
                outputs,
                services.storages(),
                scratch,
                services.memory().equalShare());
        this.batches = new AttemptBatches(this, shuffles, code.tables());
    }

    Report run() throws Exception {
        RecordLimit.Use limit = RecordLimits.use(code.submission().settings());
        warnings = Warnings.watch(
                Settings.ofJob(SettingKey.FAIL_ON_WARNING, code.submission().settings())
                        .flag(SettingKey.FAIL_ON_WARNING));
        Warnings.Watch watch = warnings;
        try (limit;
                watch;
                memory;
                shuffles;
                outputs) {
            try {
                if (id.task() == 0) { // of each stage, since some are skipped
                    checkReplacedInputs();
                }
                if (hasPositions() && id.task() == 0) {
                    PositionWriter.write(code, services.storages(), outputs);
                }
                input = openInput();
                classes.awaitTurn(context::progress);
                return runOperators();
            } catch (IOException e) {
                throw shuffles.cause(e);
            } catch (UserCode.Failed e) {
                describeFailure(e.getCause());
                throw e;
            }
        }
    }

    /** Tells the attempt's position what is worth finding out only after a function has failed. */
    private void describeFailure(Throwable failure) {
        InputPosition position = attempt.position();
        FailedAt.in(failure).ifPresent(where -> position.describedBy(() -> where));
        if (graph.plan().steps().stream()
                .anyMatch(step -> step.action() instanceof Action.Join join
                        && (join.type() == JoinType.LEFT || join.type() == JoinType.FULL))) {
            position.joinsOuter();
        }
        if (input instanceof SplitInput) {
            InputSplit split = split(id.task());
            position.findRow(
                    graph.plan().inputs().get(split.input()),
                    split,
                    slice -> services.storages().of(slice.uri()).open(slice),
                    attempt::checkCancelled);
        }
    }

    /** No task runs before all outputs are reserved, so what is unchanged now stays so. */
    private void checkReplacedInputs() throws IOException {
        for (ReplacedInput replaced : code.file().replacedInputs()) {
            replaced.requireUnchanged(services.storages().of(replaced.uri()));
        }
    }

    private boolean hasPositions() {
        return stage.index() == 0 && !code.file().positions().isEmpty();
    }

    private TaskInput openInput() throws IOException, InterruptedException {
        if (stage.kind() != Stage.Kind.MAP) {
            Shuffle shuffle = graph.physical().shuffle(head.shuffle());
            return shuffle.format(plan()).isRaw()
                    ? new RawPartitionInput(this, shuffle, shuffles)
                    : new PartitionInput(this, shuffle, head.operator(), shuffles);
        }
        InputSplit split = split(id.task());
        return new SplitInput(this, graph.plan(), split, services.storages());
    }

    private InputSplit split(int task) {
        return code.file().splits().get(graph.split(stage, task));
    }

    private Report runOperators() throws Exception {
        mapOutput = openMapOutput();
        try (MapOutputBuilder file = mapOutput;
                Driver driver = new Driver(graph, stage, id.task(), this)) {
            attempt.probe().ifPresent(probe -> probe.countRows(new StepRows(graph, stage), driver));
            UserCode.call(this::check, driver::open);
            input.feed(driver.source());
            attempt.position().clear();
            UserCode.call(this::checkAfterSteps, driver::finish);
            if (LOG.isDebugEnabled()) {
                LOG.debug("{}: rows of its operators: {}", id, driver.rows());
            }
            context.check();
            return stage.kind() == Stage.Kind.PLAN ? planned(chosen) : finish(file);
        }
    }

    private MapOutputBuilder openMapOutput() {
        boolean sorts = stage.sends().stream().anyMatch(Shuffle::presorted);

        return new MapOutputBuilder(plan(), stage.sends(), settings(sorts), outputMemory());
    }

    /** A lookup's table may take most of the heap, so its records are not kept in memory as well. */
    private WorkerMemory.Share outputMemory() {
        if (keptOutputs().isEmpty()) {
            return memory;
        }
        boolean sendsLookup = stage.sends().stream()
                .anyMatch(shuffle -> plan().steps().get(shuffle.step()).action() instanceof Action.Broadcast);
        return sendsLookup ? new WorkerMemory(0, 1).open() : services.memory().ofKeptOutputs();
    }

    private Report planned(byte[] choice) {
        StageNumbers numbers = new StageNumbers(graph);
        return new Report.Planned(
                id,
                new Choice(
                        choice,
                        graph.skipped(stage, choice).stream().map(numbers::of).toList()));
    }

    /** Empty if the output needs a file: for other processes, or since the lists of the stage's chunks would be too many. */
    private Optional<KeptOutputs> keptOutputs() {
        long buckets = stage.sends().stream()
                .mapToLong(shuffle -> (long) shuffle.partitions() * shuffle.buckets())
                .sum();
        return services.mapOutputs()
                .kept()
                .filter(kept -> stage.tasks() * buckets * KeptOutputs.MEMORY_PER_BUCKET
                        <= services.memory().equalShare());
    }

    /** Makes the map output readable: where it lies if only this process reads it, and otherwise as one file. */
    private MapOutput store(MapOutputBuilder builder) throws IOException {
        Path file = scratch.resolve(id.name());
        MapOutputBuilder.Finished output = builder.finish();
        Optional<KeptOutputs> kept = keptOutputs();
        if (kept.isPresent()) {
            kept.get().add(id, output);
        } else {
            attempt.timer().switchTo(Work.SPILLING);
            try (output) {
                output.writeTo(scratch().resolve(id.name()));
            }
            if (output.bytes().inFile() > 0) {
                attempt.timer().spilled(output.bytes().inFile());
            }
        }
        return output.in(file);
    }

    private Report finish(MapOutputBuilder builder) throws IOException {
        try {
            return report(stage.sends().isEmpty() ? null : store(builder));
        } catch (IOException | RuntimeException | Error e) {
            services.mapOutputs().kept().ifPresent(kept -> kept.drop(id));
            throw e;
        }
    }

    /** @param output null if the task sends nothing */
    private Report report(MapOutput output) throws IOException {
        Map<String, Long> counters = counters();
        if (output != null) {
            counters.put("rondo.map-output-records", records(sent) + batches.offered());
            counters.put("rondo.map-output-bytes", output.length());
            countShuffles(output, counters);
        }
        ChunkRef manifest = null;
        if (stage.hasManifests() || hasPositions()) {
            counters.put("rondo.output-records", records(written));
            manifest = services.keep(outputs.prepare(counters));
            counters.putAll(attempt.times()); // finishing the files may take most of the time
        }
        warnings.check(CountedWarnings.of(counters));
        CountedWarnings.count(warnings.given(), counters);
        attempt.checkThreads(); // a thread that a mapper has left behind may have emitted late
        if (output == null) {
            return new Report.Prepared(id, manifest, counters);
        }
        register(output);
        return new Report.MapDone(id, output.digest(), counters, manifest);
    }

    private void countShuffles(MapOutput output, Map<String, Long> counters) {
        for (int i = 0; i < Math.min(stage.sends().size(), ShuffleCounters.MAX_SHUFFLES); i++) {
            Shuffle shuffle = stage.sends().get(i);
            int first = stage.firstSegment(shuffle);
            long records = 0;
            long bytes = 0;
            for (MapOutput.Segment segment : output.segments().subList(first, first + shuffle.partitions())) {
                records += segment.records();
                bytes += segment.length();
            }
            counters.put(ShuffleCounters.records(i), records);
            counters.put(ShuffleCounters.bytes(i), bytes);
        }
    }

    private static long records(List<CheckedEmitter<Object, Object>> emitters) {
        return emitters.stream().mapToLong(CheckedEmitter::records).sum();
    }

    /**
     * Registers the output. If the job was forgotten in the meantime, its attempts were cancelled first, so either that
     * removal or this one finds the output.
     */
    private void register(MapOutput output) {
        services.mapOutputs().add(id, output);
        if (attempt.cancelled()) {
            services.mapOutputs().drop(id);
            attempt.checkCancelled();
        }
    }

    /** The exception to throw when an operator has thrown one: an earlier failure of the engine comes first. */
    Exception failure(Throwable e) throws IOException {
        checkAfterSteps();
        return UserCode.failure(e);
    }

    /** If the steps have failed, the cursor still stands at the row. */
    private void checkAfterSteps() throws IOException {
        attempt.position().keepCursor();
        check();
    }

    /** Throws an earlier failure to read or write a record, even if user code caught it. */
    void check() throws IOException {
        shuffles.check();
        mapOutput.check();
        sent.forEach(CheckedEmitter::check);
        written.forEach(CheckedEmitter::check);
    }

    RunningAttempt attempt() {
        return attempt;
    }

    JobPlan plan() {
        return graph.plan();
    }

    @Override
    public boolean passesViews() {
        return views;
    }

    Map<String, Long> counters() {
        Map<String, Long> counters = context.counts();
        counters.putAll(attempt.times());
        counters.putAll(countedBySteps);
        input.count(counters);
        batches.countInput(counters);
        return counters;
    }

    @Override
    public void reserve(long bytes) {
        memory.need(bytes);
    }

    /** @param sorts whether to take the least memory of a sort now, before segments take all that there is */
    DataSettings settings(boolean sorts) {
        long least = services.memory().equalShare() / 4;
        memory.need(sorts ? least : 0);
        return new DataSettings(least, scratch, memory, attempt.timer(), attempt::checkCancelled);
    }

    @Override
    public Map<String, Path> files() {
        return code.sideFiles();
    }

    @Override
    public AttemptContext context() {
        return context;
    }

    @Override
    public Scatter.Buckets send(Shuffle shuffle) {
        return mapOutput.buckets(shuffle);
    }

    @Override
    public Emitter<Object, Object> guard(Shuffle shuffle, Emitter<Object, Object> encoding) {
        sent.add(new CheckedEmitter<>(
                attempt, encoding, Work.SORTING, shuffle.format(plan()).isRaw()));
        return sent.get(sent.size() - 1);
    }

    @Override
    public Emitter<Object, Object> write(int output) throws IOException {
        written.add(new CheckedEmitter<>(attempt, outputs.main(output), Work.WRITING));
        emitterOfOutput.put(output, written.get(written.size() - 1));
        return written.get(written.size() - 1);
    }

    @Override
    public Optional<BatchWriter> batches(int output) {
        return outputs.batches(output).map(writer -> {
            CheckedEmitter<Object, Object> emitter = emitterOfOutput.get(output);
            return emitter.batches(writer, graph.plan().outputs().get(output).types());
        });
    }

    @Override
    public Partition partition(Shuffle shuffle) throws IOException, InterruptedException {
        DataSettings settings = settings(!shuffle.isReadInChunks());
        return shuffles.open(shuffles.partition(shuffle), shuffle, settings);
    }

    @Override
    public LookupTable table(Shuffle shuffle) throws Exception {
        return code.tables().get(shuffle.id(), LookupTable.class, threads -> load(shuffle), attempt::checkCancelled);
    }

    private LookupTable load(Shuffle shuffle) throws Exception {

        try {
            return shuffles.table(shuffle, LookupLimit.bytes());
        } catch (LookupTable.TooLarge | OutOfMemoryError e) {
            throw LookupLimit.refusal(graph, shuffle, code.submission(), services.memoryAdvice());
        }
    }

    @Override
    public BatchHost batchHost() {
        return batches;
    }

    @Override
    public void chose(byte[] choice) {
        chosen = choice;
    }

    @Override
    public byte[] choice(Stage planning) {
        return code.choice(planning.index(), () -> shuffles.choice(planning));
    }

    @Override
    public Path scratch() throws IOException {
        return Files.createDirectories(scratch);
    }

    @Override
    public void count(String counter, long amount) {
        countedBySteps.merge(counter, amount, Long::sum);
    }

    @Override
    public void failedAt(Object key) {
        attempt.position().failedAt(key);
    }
}
