package io.rondo.engine.executed.local;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.io.DirectCommit;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.io.SplitReader;
import io.rondo.engine.executed.io.TaskOutputs;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.operator.BatchSource;
import io.rondo.engine.executed.operator.SourceOperator;
import io.rondo.engine.executed.operator.StrictEmitter;
import io.rondo.engine.executed.operator.TaskHost;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.physical.TaskNames;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.spi.LocalEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * Runs the tasks of one job in this thread, stage after stage, through the operators of any other job. As on a cluster, each task
 * defines the plan anew, so that none sees another's mapper or reducer.
 */
final class LocalRun {
    private final LocalEngine.Job job;
    private final JobPlanner.PlannedJob planned;
    private final Function<String, Storage> storages;
    private final KeptCounters counters = new KeptCounters();
    private final LocalOutputs results;
    private final List<Map<Integer, String>> receipts = new ArrayList<>();
    /** By the shuffles' ids. */
    private final Map<Integer, LocalShuffle<Object, Object>> shuffles = new HashMap<>();
    /** By the indexes of the planning stages. */
    private final Map<Integer, byte[]> choices = new HashMap<>();

    private final BitSet skipped = new BitSet();

    LocalRun(LocalEngine.Job job, JobPlanner.PlannedJob planned, Function<String, Storage> storages) {
        this.job = job;
        this.planned = planned;
        this.storages = storages;
        this.results = new LocalOutputs("local-" + UUID.randomUUID(), planned, new TreeMap<>());
    }

    /** @throws Exception from the user's code, unchanged but for a {@link FailedAt} */
    LocalEngine.Outcome run() throws Exception {
        JobStorages.Use files = JobStorages.use(storages);
        try (files;
                DirectCommit sinks = new DirectCommit(planned.plan(), results.job())) {
            sinks.reserve();
            runTasks();
            sinks.prepare(receipts);
            sinks.publish();
        } catch (ConnectorFailure e) {
            throw e.getCause() instanceof ConnectorRefusal refusal ? refusal.asIllegalPlan() : (Exception) e.getCause();
        }
        return new LocalEngine.Outcome(results.files(), counters.values());
    }

    private void runTasks() throws Exception {
        for (Stage stage : planned.graph().stages()) {
            for (int task = 0; task < stage.tasks() && !skipped.get(stage.index()); task++) {
                JobPlan plan = Plans.define(job.program().get(), job.arguments(), planned.settings());
                JobPlanner.requireSame(planned.plan().fingerprint(), plan);
                new LocalTask(new StageGraph(plan, planned.graph().physical()), stage.index(), task).run();
            }
        }
    }

    private LocalShuffle<Object, Object> records(Shuffle shuffle) {
        return shuffles.computeIfAbsent(shuffle.id(), id -> new LocalShuffle<>(shuffle.receiving(planned.plan())));
    }

    private InputFile open(FileSlice slice) throws IOException {
        return storages.apply(slice.uri()).open(slice);
    }

    private interface Work {
        void run() throws Exception;
    }

    private final class LocalTask implements TaskHost {
        private final StageGraph graph;
        private final Stage stage;
        private final int task;
        private final TaskOutputs outputs;
        private final LocalContext context;
        private final InputPosition position;
        private final List<StrictEmitter<Object, Object>> emitters = new ArrayList<>();

        LocalTask(StageGraph graph, int stageIndex, int task) {
            this.graph = graph;
            this.stage = graph.stages().get(stageIndex);
            this.task = task;
            this.outputs = new TaskOutputs(graph, stage, task, results);
            String attempt = TaskNames.attempt(TaskNames.stage(graph, stage), task, 0);
            this.context =
                    new LocalContext(attempt, task, job.files(), planned.settings(), outputs, counters, storages);
            this.position = context.position();
        }

        void run() throws Exception {
            try (outputs;
                    Driver driver = new Driver(graph, stage, task, this)) {
                driver.open();
                if (stage.kind() == Stage.Kind.MAP) {
                    read(planned.splits().get(graph.split(stage, task)), driver.source());
                } else {
                    receive(graph.physical().shuffle(graph.head(stage, task).shuffle()), driver.source());
                }
                position.clear();
                callSteps(driver::finish);
                emitters.forEach(StrictEmitter::check);
                context.check();
                receipts.add(outputs.prepare());
            }
        }

        private void read(InputSplit split, SourceOperator first) throws Exception {
            try (SplitReader reader = SplitReader.of(graph.plan(), split, LocalRun.this::open)) {
                position.reading(graph.plan().inputs().get(split.input()), reader);
                if (first.batches().isPresent()) {
                    readBatches(reader, first);
                }
                while (!first.hasEnough() && reader.next()) {
                    context.at(reader.input(), reader.offset());
                    BorrowedView<?> key = BorrowedView.of(reader.key());
                    BorrowedView<?> value = BorrowedView.of(reader.value());
                    position.read(reader.key());
                    callSteps(() -> first.emit(key.value(), value.value()));
                    key.end();
                    value.end();
                }
            }
        }

        private void readBatches(SplitReader reader, SourceOperator first) throws Exception {
            BatchSource source = first.batches().orElseThrow();
            int[] rows = new int[Column.BATCH_ROWS];
            for (BatchReader slice; (slice = reader.nextInBatches(source.rowClass())) != null; ) {
                source.begin(slice, reader.input());
                for (int count; (count = slice.nextBatch(rows)) >= 0; ) {
                    context.at(reader.input(), reader.offset());
                    int listed = count;
                    callSteps(() -> source.accept(rows, listed));
                    if (first.hasEnough()) {
                        return;
                    }
                }
            }
        }

        private void receive(Shuffle shuffle, SourceOperator first) throws Exception {
            records(shuffle)
                    .reduce(
                            task,
                            shuffle.receiving(graph.plan()),
                            (key, values, none) -> {
                                position.group(shuffle.inChunks() ? null : key);
                                callSteps(() -> first.reduce(key, values));
                            },
                            null);
        }

        private void callSteps(Work steps) throws Exception {
            try {
                steps.run();
            } catch (UnreadableInput namesItsRow) {
                throw namesItsRow;
            } catch (Exception | Error e) {
                position.keepCursor();
                if (stage.kind() == Stage.Kind.MAP) {
                    InputSplit split = planned.splits().get(graph.split(stage, task));
                    position.findRow(graph.plan().inputs().get(split.input()), split, LocalRun.this::open, () -> {});
                }
                if (FailedAt.in(e).isEmpty() && !position.toString().isEmpty()) {
                    e.addSuppressed(new FailedAt(position.toString()));
                }
                throw e;
            }
        }

        private Emitter<Object, Object> strict(Emitter<Object, Object> out) {
            StrictEmitter<Object, Object> strict = new StrictEmitter<>(out);
            emitters.add(strict);
            return strict;
        }

        @Override
        public Map<String, Path> files() {
            return context.files();
        }

        @Override
        public TaskContext context() {
            return context;
        }

        @Override
        public Emitter<Object, Object> send(Shuffle shuffle) {
            ShuffleShape<Object, Object> shape =
                    shuffle.sending(graph.plan(), planner -> choice(graph.stageOf(planner)));
            LocalShuffle<Object, Object> records = records(shuffle);
            return strict((key, value) -> records.add(shape, key, value));
        }

        @Override
        public Emitter<Object, Object> write(int output) throws IOException {
            return strict(outputs.open(output));
        }

        @Override
        public Optional<BatchWriter> batches(int output) {
            return outputs.batches(output);
        }

        @Override
        public BatchHost batchHost() {
            return new LocalBatches(position, scratch(), LocalRun.this::records);
        }

        @Override
        public void chose(byte[] choice) {
            choices.put(stage.index(), choice);
            graph.skipped(stage, choice).forEach(needless -> skipped.set(needless.index()));
        }

        @Override
        public Groups<ByteView, ByteView> partition(Shuffle shuffle) throws IOException {
            return records(shuffle).groups(task, shuffle.encoded());
        }

        @Override
        public LookupTable table(Shuffle shuffle) throws Exception {
            LookupTable.Builder table = new LookupTable.Builder();
            records(shuffle)
                    .readAll((key, value) -> table.add(key.bytes, key.length, value.bytes, value.offset, value.length));
            return table.build();
        }

        @Override
        public byte[] choice(Stage planning) {
            return choices.get(planning.index());
        }

        @Override
        public void count(String counter, long amount) {
            counters.add(counter, amount);
        }

        @Override
        public void failedAt(Object key) {
            position.failedAt(key);
        }

        @Override
        public Path scratch() {
            return results.scratch();
        }
    }
}
