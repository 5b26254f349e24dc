package io.rondo.engine.executed.local;

import io.rondo.api.Emitter;
import io.rondo.api.Program;
import io.rondo.api.io.OutputFile;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.attempt.AttemptHost;
import io.rondo.engine.executed.attempt.AttemptJob;
import io.rondo.engine.executed.attempt.AttemptState;
import io.rondo.engine.executed.attempt.AttemptTask;
import io.rondo.engine.executed.attempt.SharedObjects;
import io.rondo.engine.executed.attempt.TaskAttempt;
import io.rondo.engine.executed.attempt.UserCode;
import io.rondo.engine.executed.io.DirectCommit;
import io.rondo.engine.executed.io.OutputHost;
import io.rondo.engine.executed.io.TaskOutputs;
import io.rondo.engine.executed.operator.Unchecked;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.job.CaptureCheck;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.physical.TaskNames;
import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.spi.LocalEngine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Runs the tasks of one job in this thread, stage after stage, and keeps their results in memory. As on a cluster, each
 * attempt defines the plan anew, so that none sees another's mapper or reducer.
 */
final class LocalRun implements AutoCloseable {
    /** The task's refusals of calls that only its own thread may make, and not within another. */
    private static final Set<String> MISUSES =
            Set.of("emitted-elsewhere", "counted-elsewhere", "emitted-within", "emitted-after-cleanup");

    private final LocalEngine.Job job;
    private final JobPlanner.PlannedJob planned;
    private final AttemptJob common;
    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();
    private final CaptureCheck captures;
    private final String name = "local-" + UUID.randomUUID();
    private final Closer resources = new Closer();

    /** The content of each closed file, by its output's name and its path. */
    private final Map<String, Map<String, byte[]>> files = new TreeMap<>();

    private final Map<String, Long> counters = new TreeMap<>();
    private final List<Map<Integer, String>> receipts = new ArrayList<>();
    /** By the indexes of their stages, in the order of their tasks. */
    private final Map<Integer, List<MapOutputBuilder.Finished>> mapOutputs = new HashMap<>();
    /** By the indexes of the planning stages. */
    private final Map<Integer, byte[]> choices = new HashMap<>();

    /** Their threads may have emitted since they ended. */
    private final List<AttemptState> attempts = new ArrayList<>();

    private final BitSet skipped = new BitSet();

    /** Takes the records that a run writes. */
    interface Witness {
        void saw(OutputPlan<?, ?> output, Object key, Object value);
    }

    LocalRun(LocalEngine.Job job, JobPlanner.PlannedJob planned, Function<String, Storage> storages) {
        this(job, planned, storages, (long) (Runtime.getRuntime().maxMemory() * JobLimits.DATA_SHARE_OF_HEAP));
    }

    LocalRun(LocalEngine.Job job, JobPlanner.PlannedJob planned, Function<String, Storage> storages, long memory) {
        this.job = job;
        this.planned = planned;
        this.captures = new CaptureCheck(planned.captured(), classes);
        Map<String, Path> sideFiles = new HashMap<>();
        job.files().forEach(file -> sideFiles.put(String.valueOf(file.getFileName()), file));
        this.common = new AttemptJob(
                "local",
                planned.settings(),
                sideFiles,
                planned.splits(),
                storages,
                Path.of(System.getProperty("java.io.tmpdir")),
                new WorkerMemory(memory, 1),
                "give the test's JVM more with -Xmx",
                resources.add(new SharedObjects()));
    }

    JobPlanner.PlannedJob planned() {
        return planned;
    }

    Map<Integer, List<MapOutputBuilder.Finished>> mapOutputs() {
        return mapOutputs;
    }

    /** Runs and commits the job. Exceptions of the user's code pass unchanged but for a {@link FailedAt}. */
    LocalEngine.Outcome run() throws Exception {
        withSinks(sinks -> {
            runTasks(0, null);
            sinks.prepare(receipts);
            attempts.forEach(AttemptState::checkThreads);
            sinks.publish();
        });
        return new LocalEngine.Outcome(files, counters);
    }

    /**
     * Runs the job, and aborts it after its last task.
     *
     * @param lostAttempts how many attempts of each task run before the one that counts
     */
    void rehearse(int lostAttempts, Witness witness) throws Exception {
        withSinks(sinks -> runTasks(lostAttempts, witness));
    }

    private interface Work {
        void run(DirectCommit sinks) throws Exception;
    }

    private void withSinks(Work work) throws Exception {
        JobStorages.Use storages = JobStorages.use(common.storages());
        try (storages;
                DirectCommit sinks = new DirectCommit(planned.plan(), name)) {
            sinks.reserve();
            work.run(sinks);
        } catch (ConnectorFailure e) {
            throw (Exception) e.getCause();
        }
    }

    private void runTasks(int lostAttempts, Witness witness) throws Exception {
        for (Stage stage : planned.graph().stages()) {
            for (int task = 0; task < stage.tasks() && !skipped.get(stage.index()); task++) {
                for (int lost = 0; lost < lostAttempts; lost++) {
                    new LocalAttempt(defined(stage, task, lost), null).run(false);
                }
                new LocalAttempt(defined(stage, task, lostAttempts), witness).run(true);
            }
        }
    }

    private JobPlan define() {
        Program program = job.program().get();
        JobPlan plan = Plans.define(program, job.arguments(), planned.settings());
        JobPlanner.requireSame(planned.plan().fingerprint(), plan);
        Warnings.Watch accepting = Warnings.watchTask(planned.settings());
        try (accepting) {
            captures.require(program, plan, classes);
        }
        return plan;
    }

    private AttemptTask defined(Stage stage, int task, int attempt) {
        return new AttemptTask(new StageGraph(define(), planned.graph().physical()), stage, task, attempt, attempt > 0);
    }

    /** What a test gets in place of a task's failure: the program's own exception, if there is one. */
    private static Throwable forTests(Throwable failure) {
        if (failure instanceof RondoException refusal && MISUSES.contains(refusal.code())) {
            return new IllegalStateException(refusal.getMessage(), refusal);
        }
        Throwable thrown = failure instanceof UserCode.Failed ? failure.getCause() : failure;
        return thrown instanceof RondoException refusal && refusal.code().equals("not-serialisable")
                ? refusal.getCause()
                : thrown;
    }

    @Override
    public void close() {
        resources.close();
    }

    /** Gives an attempt what earlier ones have left in this run, and keeps what it leaves. */
    private final class LocalAttempt implements AttemptHost, OutputHost {
        private final AttemptTask task;
        private final WorkerMemory.Share memory = common.memory().open();
        private final TaskOutputs outputs;

        /** Null if nobody looks at the records. */
        private final Witness witness;

        LocalAttempt(AttemptTask task, Witness witness) {
            this.task = task;
            this.witness = witness;
            this.outputs = new TaskOutputs(task.graph(), task.stage(), task.index(), this);
        }

        void run(boolean counts) throws Exception {
            AttemptState state = new AttemptState();
            attempts.add(state);
            try (memory;
                    TaskAttempt attempt = new TaskAttempt(state, task, common, this);
                    outputs) {
                try {
                    MapOutputBuilder.Finished output = attempt.run(builder -> finish(attempt, builder));
                    if (counts) {
                        keep(attempt, output);
                    }
                } catch (UserCode.Failed | RuntimeException | Error e) {
                    Throwable thrown = forTests(e);
                    if (!(thrown instanceof UnreadableInput)) { // which names its row
                        attempt.describeFailure(thrown);
                        String where = state.position().toString();
                        if (FailedAt.in(thrown).isEmpty() && !where.isEmpty()) {
                            thrown.addSuppressed(new FailedAt(where));
                        }
                    }
                    throw Unchecked.rethrow(thrown);
                }
            }
        }

        private MapOutputBuilder.Finished finish(TaskAttempt attempt, MapOutputBuilder output) throws Exception {
            MapOutputBuilder.Finished finished = resources.add(output.finish());
            receipts.add(outputs.prepare());
            attempt.conclude(attempt.counters());
            return finished;
        }

        private void keep(TaskAttempt attempt, MapOutputBuilder.Finished output) {
            mapOutputs
                    .computeIfAbsent(task.stage().index(), first -> new ArrayList<>())
                    .add(output);
            attempt.countedByProgram().forEach((counter, value) -> counters.merge(counter, value, Long::sum));
            if (task.stage().kind() == Stage.Kind.PLAN) {
                choices.put(task.stage().index(), attempt.chosen());
                task.graph().skipped(task.stage(), attempt.chosen()).forEach(needless -> skipped.set(needless.index()));
            }
        }

        @Override
        public List<SegmentSource> fetch(Stage sender, int fromTask, int toTask, int segment, IntConsumer progress) {
            return mapOutputs.getOrDefault(sender.index(), List.of()).stream()
                    .limit(toTask)
                    .skip(fromTask)
                    .map(output -> output.segments().get(segment).source())
                    .toList();
        }

        @Override
        public byte[] choice(Stage planning) {
            return choices.get(planning.index());
        }

        @Override
        public String label(Stage stage) {
            return TaskNames.stage(task.graph(), stage);
        }

        @Override
        public WorkerMemory.Share memory() {
            return memory;
        }

        @Override
        public WorkerMemory.Share outputMemory() {
            return common.memory().ofKeptOutputs();
        }

        @Override
        public Emitter<Object, Object> open(int output) throws IOException {
            return witnessed(planned.plan().outputs().get(output), outputs.open(output));
        }

        @Override
        public Optional<BatchWriter> batches(int output) {
            return witness == null ? outputs.batches(output) : Optional.empty();
        }

        @Override
        public Emitter<Object, Object> named(String output) {
            OutputPlan<?, ?> plan = planned.plan().outputs().stream()
                    .filter(each -> each.name().equals(output))
                    .findFirst()
                    .orElseThrow(() -> OutputPlan.unknown(output));
            return witnessed(plan, outputs.named(output));
        }

        private Emitter<Object, Object> witnessed(OutputPlan<?, ?> output, Emitter<Object, Object> out) {
            if (witness == null) {
                return out;
            }
            return (key, value) -> {
                out.emit(key, value);
                witness.saw(output, key, value);
            };
        }

        @Override
        public JobPlan defineAgain() {
            return define();
        }

        /** Attempts run one after the other. */
        @Override
        public void awaitTurn() {}

        @Override
        public Consumer<Object> watcher(Shuffle shuffle) {
            return piece -> {};
        }

        @Override
        public void running(Driver driver) {}

        @Override
        public void copiesInstances() {}

        @Override
        public void madeSharedObject() {}

        @Override
        public boolean comparesAttempts() {
            return true;
        }

        @Override
        public boolean overwritesViews() {
            return true;
        }

        @Override
        public String job() {
            return name;
        }

        @Override
        public int attempt() {
            return task.attempt() + 1;
        }

        @Override
        public String compression() {
            return planned.settings().getOrDefault(SettingKey.OUTPUT_COMPRESSION.key(), "none");
        }

        @Override
        public OutputFile create(int output, String path) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            return new OutputFile() {
                @Override
                public void write(byte[] source, int offset, int length) {
                    bytes.write(source, offset, length);
                }

                @Override
                public void close() {
                    files.computeIfAbsent(planned.outputs().get(output).name(), first -> new TreeMap<>())
                            .computeIfAbsent(path, absent -> bytes.toByteArray());
                }
            };
        }

        @Override
        public Path scratch() {
            return common.scratch();
        }
    }
}
