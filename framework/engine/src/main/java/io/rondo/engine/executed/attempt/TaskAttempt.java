package io.rondo.engine.executed.attempt;

import io.rondo.api.Emitter;
import io.rondo.base.lifecycle.HeapReserve;
import io.rondo.base.lifecycle.TaskStreams;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.operator.TaskHost;
import io.rondo.engine.executed.resources.AttemptTimer.Work;
import io.rondo.engine.executed.resources.ConnectorMemory;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.planned.io.RecordLimits;
import io.rondo.engine.planned.job.StaticState;
import io.rondo.engine.planned.job.StepsInTurns;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CountedNotices;
import io.rondo.engine.recorded.CountedWarnings;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.StepTypes;
import io.rondo.plan.format.RecordLimit;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task of any stage: gives its input to its operators, and their results to its {@link AttemptHost}. An engine
 * makes it, calls {@link #run}, and closes it in any case, all on one thread.
 */
public final class TaskAttempt implements TaskHost, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskAttempt.class);

    private final AttemptState attempt;
    private final AttemptTask task;
    private final AttemptJob job;
    private final AttemptHost host;
    private final StageGraph graph;
    private final Stage stage;
    private final PlanNode head;
    private final ShuffleInputs shuffles;
    private final AttemptBatches batchHost;
    private final AttemptContext context;
    private final RecordLimit.Use limit;
    private final Warnings.Watch warnings;
    private final ConnectorMemory connectors;
    private final List<CheckedEmitter<Object, Object>> sent = new ArrayList<>();
    /** Those among them that only a planning task reads. */
    private final List<CheckedEmitter<Object, Object>> statistics = new ArrayList<>();

    private final List<CheckedEmitter<Object, Object>> written = new ArrayList<>();
    private final Map<Integer, CheckedEmitter<Object, Object>> emitterOfOutput = new HashMap<>();
    private final Map<String, Long> countedBySteps = new HashMap<>();
    private final TaskStreams streams;
    private final Turn turn;
    private TaskInput input;
    private Driver driver;
    private IdleTime idle;
    private byte[] chosen;
    private MapOutputBuilder mapOutput;

    /** What an engine does after the last record: it keeps the map output, prepares the files, and {@linkplain #conclude concludes}. */
    @FunctionalInterface
    public interface Ending<R> {
        R after(MapOutputBuilder output) throws Exception;
    }

    public TaskAttempt(AttemptState attempt, AttemptTask task, AttemptJob job, AttemptHost host) {
        this.attempt = attempt;
        this.task = task;
        this.job = job;
        this.host = host;
        this.graph = task.graph();
        this.stage = task.stage();
        this.head = graph.head(stage, task.index());
        this.turn = new Turn(
                StepsInTurns.occurFrom(head.id(), graph.physical(), job.settings()),
                Thread.currentThread().getContextClassLoader(),
                attempt);
        this.shuffles = new ShuffleInputs(this, graph, stage, host, turn);
        this.batchHost = new AttemptBatches(attempt, job, host, shuffles, turn);
        this.context = new AttemptContext(attempt, task, job, host);
        this.limit = RecordLimits.use(job.settings());
        this.warnings = Warnings.watchTask(job.settings());
        this.connectors = ConnectorMemory.use(host.memory(), attempt::checkCancelled);
        this.streams = job.shared().streams().beginTask();
    }

    /**
     * Runs the task, and returns the result of its ending.
     *
     * @throws UserCode.Failed with what a function of the program has thrown
     */
    public <R> R run(Ending<R> ending) throws Exception {
        attempt.enter(AttemptState.Phase.RUNNING);
        attempt.dropForeignInterrupt();
        input = openInput();
        host.awaitTurn();
        turn.take();
        boolean sorts = stage.sends().stream().anyMatch(Shuffle::presorted);
        mapOutput = new MapOutputBuilder(plan(), stage.sends(), settings(sorts), host.outputMemory());
        try (MapOutputBuilder output = mapOutput;
                Driver operators = new Driver(graph, stage, task.index(), this)) {
            driver = operators;
            host.running(driver);
            idle = new IdleTime(attempt, graph, task.repeated(), driver::rowsOf);
            try {
                UserCode.call(this::check, driver::open);
                if (!host.comparesAttempts()) {
                    requireUnusedStaticState();
                }
                runRecords();
            } catch (OutOfMemoryError e) {
                HeapReserve.FOR_CLEANUP.release();
                throw e;
            }
            if (LOG.isDebugEnabled()) {
                LOG.debug("{}/{}: rows of its operators: {}", job.id(), task.name(), driver.rows());
            }
            context.check();
            attempt.enter(AttemptState.Phase.CLEANED_UP);
            context.endNamedOutputs();
            return ending.after(output);
        } finally {
            driver = null; // after a failure its objects may fill the heap
            attempt.estimatesBy(AttemptState.NO_ESTIMATE);
            attempt.dropForeignInterrupt();
        }
    }

    private void requireUnusedStaticState() {
        ClassLoader classes = Thread.currentThread().getContextClassLoader();
        job.shared()
                .firstAttempts()
                .requireSameStart(task, StaticState.valuesFrom(head.id(), graph.physical(), job.settings(), classes));
    }

    private void runRecords() throws Exception {
        try {
            input.feed(driver.source());
            attempt.position().clear();
            UserCode.call(this::checkAfterSteps, driver::finish);
        } catch (Exception later) {
            attempt.dropForeignInterrupt();
            Optional<Throwable> earlier = attempt.cancelled() ? Optional.empty() : driver.earlierFailure();
            if (earlier.isEmpty()) {
                throw later;
            }
            attempt.position().forgetFailure();
            attempt.position().keepCursor();
            // Otherwise the checks would find the later failure again.
            throw CheckedEmitter.isEngineFailure(earlier.get())
                    ? failure(earlier.get())
                    : UserCode.failure(earlier.get());
        }
    }

    /**
     * Closes the user's objects and streams, and adds the task's warnings and notices to its otherwise complete counters. Throws if the
     * attempt must not succeed after all.
     */
    public void conclude(Map<String, Long> counters) throws Exception {
        driver.close();
        attempt.dropForeignInterrupt();
        attempt.checkThreads();
        UserCode.call(attempt::checkThreads, plan().binding()::requireClosed);
        UserCode.call(attempt::checkThreads, job.shared()::flush);
        streams.releaseAll();
        warnings.check(CountedWarnings.of(counters));
        CountedNotices.of(counters).forEach(Warnings::notice);
        idle.count(counters);
        CountedWarnings.count(warnings.given(), counters);
        CountedNotices.count(warnings.met(), counters);
        attempt.enter(AttemptState.Phase.SUCCEEDED);
    }

    @Override
    public void refuseLateRecord() {
        attempt.refuseLateRecord();
    }

    @Override
    public void dropForeignInterrupt() {
        attempt.dropForeignInterrupt();
    }

    /** Tells the attempt's position what is worth finding out only after a function has failed. */
    public void describeFailure(Throwable failure) {
        InputPosition position = attempt.position();
        FailedAt.in(failure).ifPresent(where -> position.describedBy(() -> where));
        if (graph.plan().steps().stream()
                .anyMatch(step -> step.action() instanceof Action.Join join
                        && (join.type() == JoinType.LEFT || join.type() == JoinType.FULL))) {
            position.joinsOuter();
        }
        if (input instanceof SplitInput) {
            InputSplit split = split();
            position.findRow(
                    graph.plan().inputs().get(split.input()),
                    split,
                    slice -> job.storages().apply(slice.uri()).open(slice),
                    attempt::checkCancelled);
        }
    }

    private TaskInput openInput() throws IOException, InterruptedException {
        if (stage.kind() != Stage.Kind.MAP) {
            Shuffle shuffle = graph.physical().shuffle(head.shuffle());
            return shuffle.format(plan()).isRaw()
                    ? new RawPartitionInput(this, shuffle, shuffles)
                    : new PartitionInput(this, shuffle, head.operator(), shuffles);
        }
        return new SplitInput(this, graph, split(), job.storages());
    }

    private InputSplit split() {
        return job.splits().get(graph.split(stage, task.index()));
    }

    /** The choice that a planning task has made. */
    public byte[] chosen() {
        return chosen;
    }

    /** The records that the steps have left for shuffles. */
    public long sentRecords() {
        return records(sent) - records(statistics) + batchHost.offered();
    }

    /** The records that the steps have written to their outputs, the named ones too. */
    public long writtenRecords() {
        return records(written) + namedRecords();
    }

    private static long records(List<CheckedEmitter<Object, Object>> emitters) {
        return emitters.stream().mapToLong(CheckedEmitter::records).sum();
    }

    /** The exception to throw when an operator has thrown one: an earlier failure of the engine comes first. */
    Exception failure(Throwable e) throws IOException {
        if (e instanceof OutOfMemoryError) {
            HeapReserve.FOR_CLEANUP.release();
        }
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

    AttemptState attempt() {
        return attempt;
    }

    /** As {@link AttemptBatches#settings}. */
    DataSettings settings(boolean sorts) {
        return batchHost.settings(sorts);
    }

    int index() {
        return task.index();
    }

    JobPlan plan() {
        return graph.plan();
    }

    @Override
    public boolean passesViews() {
        return head.operator().leavesViews();
    }

    /** Views that the plan has put in place of other types reach no function of the program. */
    boolean overwritesViews() {
        return host.overwritesViews() && !passesViews();
    }

    /** The timer's counters. */
    public Map<String, Long> times() {
        Map<String, Long> counters = new TreeMap<>();
        attempt.timer().count(stage.kind() == Stage.Kind.MAP ? "map" : "reduce", counters);
        return counters;
    }

    /** The counters to which the program or its steps have added, without the engine's measurements. */
    public Map<String, Long> countedByProgram() {
        Map<String, Long> counters = context.usedCounts();
        counters.putAll(countedBySteps);
        return counters;
    }

    /** A copy of all counters so far. */
    public Map<String, Long> counters() {
        Map<String, Long> counters = context.counts();
        counters.putAll(times());
        counters.putAll(countedBySteps);
        input.count(counters);
        if (batchHost.groups() > 0) {
            counters.put(PartitionInput.GROUPS, batchHost.groups());
        }
        return counters;
    }

    /** An earlier attempt may have run out of memory because its calls ran at the same time. */
    @Override
    public boolean lendsSteps() {
        return !task.repeated();
    }

    @Override
    public void copiesInstances() {
        host.copiesInstances();
    }

    @Override
    public JobPlan defineAgain() {
        return host.defineAgain();
    }

    /** A lent thread ends with the attempt, so nothing needs to be undone. */
    @Override
    public void prepareLentThread() {
        warnings.includeThisThread();
        RecordLimits.use(job.settings());
        JobStorages.use(job.storages());
    }

    @Override
    public long namedRecords() {
        return context.namedRecords();
    }

    @Override
    public Map<String, Path> files() {
        return job.files();
    }

    @Override
    public AttemptContext context() {
        return context;
    }

    @Override
    public BatchHost batchHost() {
        return batchHost;
    }

    @Override
    public Scatter.Buckets send(Shuffle shuffle) {
        return mapOutput.buckets(shuffle);
    }

    @Override
    public Emitter<Object, Object> guard(Shuffle shuffle, Emitter<Object, Object> encoding) {
        sent.add(new CheckedEmitter<>(
                attempt, encoding, Work.SORTING, shuffle.format(plan()).isRaw()));
        if (shuffle.content() == Shuffle.Content.STATISTICS) {
            statistics.add(sent.get(sent.size() - 1));
        }
        return sent.get(sent.size() - 1);
    }

    @Override
    public BatchWriter guard(Emitter<Object, Object> guarded, BatchWriter encoding, StepTypes types) {
        return ((CheckedEmitter<Object, Object>) guarded).batches(encoding, types);
    }

    @Override
    public Emitter<Object, Object> write(int output) throws IOException {
        written.add(new CheckedEmitter<>(attempt, host.open(output), Work.WRITING));
        emitterOfOutput.put(output, written.get(written.size() - 1));
        return written.get(written.size() - 1);
    }

    @Override
    public Optional<BatchWriter> batches(int output) {
        return host.batches(output).map(writer -> {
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
        LookupTable table = batchHost.shared(
                shuffle.id(), LookupTable.class, threads -> shuffles.table(shuffle, job.memoryAdvice()));
        batchHost.pinTable(shuffle, table.bytes());
        return table;
    }

    @Override
    public void chose(byte[] choice) {
        chosen = choice;
    }

    @Override
    public byte[] choice(Stage planning) {
        return host.choice(planning);
    }

    @Override
    public void count(String counter, long amount) {
        countedBySteps.merge(counter, amount, Long::sum);
    }

    @Override
    public void close() throws IOException {
        try (turn;
                streams;
                connectors;
                limit;
                warnings) {
            shuffles.close();
        }
    }
}
