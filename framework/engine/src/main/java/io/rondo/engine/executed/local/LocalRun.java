package io.rondo.engine.executed.local;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.LookupTable;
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
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.PartitionRecords;
import io.rondo.engine.executed.shuffle.Received;
import io.rondo.engine.executed.shuffle.ReduceInput;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.physical.OperatorKind;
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
    /** By the indexes of their stages, in the order of their tasks. */
    private final Map<Integer, List<MapOutputBuilder.Finished>> mapOutputs = new HashMap<>();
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

    /** The segments of a range of partitions. */
    private List<SegmentSource> segments(Shuffle shuffle, int from, int to) {
        List<SegmentSource> found = new ArrayList<>();
        for (Stage sender : planned.graph().senders(shuffle)) {
            for (int partition = from; partition < to; partition++) {
                for (MapOutputBuilder.Finished output : mapOutputs.getOrDefault(sender.index(), List.of())) {
                    found.add(output.segments()
                            .get(sender.firstSegment(shuffle) + partition)
                            .source());
                }
            }
        }
        return found;
    }

    private List<SegmentSource> allSegments(Shuffle shuffle) {
        return segments(shuffle, 0, shuffle.partitions());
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
        private final DataSettings settings = LocalShuffle.inMemory(results.scratch());
        private final MapOutputBuilder mapOutput;
        private final Closer partitions = new Closer();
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
            this.mapOutput = new MapOutputBuilder(graph.plan(), stage.sends(), settings, settings.share());
        }

        void run() throws Exception {
            try (outputs;
                    mapOutput;
                    partitions;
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
                mapOutputs
                        .computeIfAbsent(stage.index(), first -> new ArrayList<>())
                        .add(mapOutput.finish());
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
            OperatorKind head = graph.head(stage, task).operator();
            Received input = Received.of(
                    partition(shuffle), head.leavesViews() ? OperatorKind.RECEIVE : head, shuffle, graph.plan());
            if (input instanceof ReduceInput<?, ?> groups) {
                LocalShuffle.reduce(
                        groups,
                        (key, values, none) -> {
                            position.group(key);
                            callSteps(() -> first.receive(key, values));
                        },
                        null);
                return;
            }
            callSteps(() -> {
                while (next(input)) {
                    BorrowedView<?> key = BorrowedView.of(input.key());
                    BorrowedView<?> value = BorrowedView.of(input.value());
                    first.receive(key.value(), value.value());
                    key.end();
                    value.end();
                }
            });
        }

        private boolean next(Received input) throws IOException {
            try {
                return input.next();
            } finally {
                position.group(input.hasKeys() ? input.key() : null);
            }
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
        public Scatter.Buckets send(Shuffle shuffle) {
            return mapOutput.buckets(shuffle);
        }

        @Override
        public Emitter<Object, Object> guard(Shuffle shuffle, Emitter<Object, Object> encoding) {
            return strict(encoding);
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
            return new LocalBatches(position, scratch(), LocalRun.this::allSegments);
        }

        @Override
        public void chose(byte[] choice) {
            choices.put(stage.index(), choice);
            graph.skipped(stage, choice).forEach(needless -> skipped.set(needless.index()));
        }

        @Override
        public Partition partition(Shuffle shuffle) {
            return partitions.add(Partition.of(segments(shuffle, task, task + 1), shuffle, graph.plan(), settings));
        }

        @Override
        public LookupTable table(Shuffle shuffle) throws Exception {
            LookupTable.Builder table = new LookupTable.Builder();
            PartitionRecords.readEncoded(allSegments(shuffle), table::add);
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
