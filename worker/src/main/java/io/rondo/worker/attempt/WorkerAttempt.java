package io.rondo.worker.attempt;

import io.rondo.api.Emitter;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.executed.attempt.AttemptHost;
import io.rondo.engine.executed.attempt.AttemptJob;
import io.rondo.engine.executed.attempt.AttemptTask;
import io.rondo.engine.executed.attempt.TaskAttempt;
import io.rondo.engine.executed.attempt.Turn;
import io.rondo.engine.executed.attempt.UserCode;
import io.rondo.engine.executed.resources.AttemptTimer.Work;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.planned.job.StepsInTurns;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CountedNotices;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.StepRows;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.heap.HeapGate;
import io.rondo.worker.shuffle.KeptOutputs;
import io.rondo.worker.shuffle.ShuffleReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Hosts a {@link TaskAttempt} on a worker or on Spark: fetches what it needs of earlier stages, makes its map output and
 * its files durable, and words the report. For one thread.
 */
final class WorkerAttempt implements AttemptHost {
    private final RunningAttempt attempt;
    private final AttemptId id;
    private final JobCode code;
    private final TaskClasses.Lease classes;
    private final AttemptServices services;
    private final HeapGate.Pass pass;
    private final StageGraph graph;
    private final StageNumbers numbers;
    private final Stage stage;
    private final Path scratch;
    private final WorkerMemory.Share memory;
    private final ShuffleReader shuffles;
    private final AttemptOutputs outputs;
    private final KeyFrequencies keys;

    WorkerAttempt(
            RunningAttempt attempt,
            JobCode code,
            TaskClasses.Lease classes,
            AttemptServices services,
            HeapGate.Pass pass)
            throws InterruptedException {
        this.attempt = attempt;
        this.pass = pass;
        this.id = attempt.id();
        this.code = code;
        this.classes = classes;
        this.services = services;
        try (Turn turn = new Turn(StepsInTurns.occurIn(code.submission().settings()), classes.loader(), attempt)) {
            turn.take();
            this.graph = code.graph(classes.loader());
        }
        this.numbers = new StageNumbers(graph);
        this.stage = numbers.stage(id.stage());
        this.keys = new KeyFrequencies(graph, stage);
        this.scratch = services.scratch().resolve(id.job());
        this.memory = services.memory().open();
        this.shuffles = services.openShuffles(scratch, memory, code.locations());
        this.outputs =
                new AttemptOutputs(attempt, graph, code.submission(), services.store(), services.storages(), scratch);
    }

    Report run() throws Exception {
        AttemptTask assigned = new AttemptTask(graph, stage, id.task(), id.attempt(), services.isRepeated(id));
        try (memory;
                shuffles;
                TaskAttempt task = new TaskAttempt(attempt, assigned, job(), this);
                outputs) {
            try {
                if (pass.isStarved()) {
                    services.memory().revokeKeptOutputs(attempt::checkCancelled);
                }
                if (id.task() == 0) { // of each stage, since some are skipped
                    checkReplacedInputs();
                }
                if (hasPositions() && id.task() == 0) {
                    PositionWriter.write(code, services.storages(), outputs);
                }
                return task.run(
                        output -> stage.kind() == Stage.Kind.PLAN ? planned(task.chosen()) : finish(task, output));
            } catch (IOException e) {
                throw cause(e);
            } catch (UserCode.Failed e) {
                task.describeFailure(e.getCause());
                throw e;
            }
        }
    }

    private AttemptJob job() {
        return new AttemptJob(
                id.job(),
                code.submission().settings(),
                code.sideFiles(),
                code.file().splits(),
                services.storages()::of,
                scratch,
                services.memory(),
                services.memoryAdvice(),
                code.shared());
    }

    /** A failure may come from a damaged map output that was read in place; then its task must run again. */
    private Exception cause(IOException failure) {
        int damaged = attempt.cancelled() ? 0 : shuffles.reportDamagedOutputs(id, attempt::report);
        return damaged == 0
                ? failure
                : new RondoException(
                        ErrorKind.RETRYABLE,
                        "map-output-damaged",
                        damaged + " map outputs were damaged on disk, and their maps run again: "
                                + failure.getMessage(),
                        failure);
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

    @Override
    public List<SegmentSource> fetch(Stage sender, int fromTask, int toTask, int segment, IntConsumer progress)
            throws IOException, InterruptedException {
        ShuffleReader.Wanted wanted =
                new ShuffleReader.Wanted(id, numbers.of(sender), sender.tasks(), segment, fromTask, toTask);
        pass.fetches(true);
        attempt.setWaiting(true);
        try {
            return shuffles.fetch(wanted, attempt::report, progress);
        } finally {
            pass.fetches(false);
            attempt.setWaiting(false);
        }
    }

    @Override
    public byte[] choice(Stage planning) {
        return code.choice(planning.index(), () -> shuffles.choice(id.job(), numbers.of(planning)));
    }

    @Override
    public String label(Stage other) {
        return code.submission().stages().stream()
                .filter(spec -> spec.number() == numbers.of(other))
                .map(StageSpec::label)
                .findFirst()
                .orElse(other.steps());
    }

    @Override
    public Emitter<Object, Object> open(int output) throws IOException {
        return outputs.main(output);
    }

    @Override
    public Optional<BatchWriter> batches(int output) {
        return outputs.batches(output);
    }

    @Override
    public Emitter<Object, Object> named(String output) {
        return outputs.named(output);
    }

    @Override
    public JobPlan defineAgain() {
        return code.planOfTask(classes.loader());
    }

    @Override
    public void awaitTurn() throws InterruptedException {
        classes.awaitTurn(attempt::checkCancelled);
    }

    @Override
    public Consumer<Object> watcher(Shuffle shuffle) {
        return keys.watcher(shuffle);
    }

    @Override
    public void running(Driver driver) {
        pass.works(memory);
        attempt.probe().ifPresent(probe -> probe.countRows(new StepRows(graph, stage), driver));
    }

    @Override
    public void copiesInstances() {
        pass.copiesInstances();
    }

    @Override
    public void madeSharedObject() {
        pass.madeSharedObject();
    }

    @Override
    public boolean overwritesViews() {
        return false;
    }

    @Override
    public WorkerMemory.Share memory() {
        return memory;
    }

    /** A lookup's table may take most of the heap, so its records are not kept in memory as well. Nor are a starved stage's. */
    @Override
    public WorkerMemory.Share outputMemory() {
        if (keptOutputs().isEmpty()) {
            return memory;
        }
        boolean sendsLookup = stage.sends().stream()
                .anyMatch(shuffle -> graph.plan().steps().get(shuffle.step()).action() instanceof Action.Broadcast);
        return sendsLookup || pass.isStarved()
                ? new WorkerMemory(0, 1).open()
                : services.memory().ofKeptOutputs();
    }

    private Report planned(byte[] choice) {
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
                Files.createDirectories(scratch);
                output.writeTo(file);
            }
            if (output.bytes().inFile() > 0) {
                attempt.timer().spilled(output.bytes().inFile());
            }
        }
        return output.in(file);
    }

    private Report finish(TaskAttempt task, MapOutputBuilder builder) throws Exception {
        try {
            return report(task, stage.sends().isEmpty() ? null : store(builder));
        } catch (Exception | Error e) {
            services.mapOutputs().kept().ifPresent(kept -> kept.drop(id));
            throw e;
        }
    }

    /** @param output null if the task sends nothing */
    private Report report(TaskAttempt task, MapOutput output) throws Exception {
        attempt.dropForeignInterrupt(); // the last folds have run since the steps ended
        Map<String, Long> counters = task.counters();
        if (output != null) {
            counters.put("rondo.map-output-records", task.sentRecords());
            counters.put("rondo.map-output-bytes", output.length());
            countShuffles(output, counters);
        }
        ChunkRef manifest = null;
        if (stage.hasManifests() || hasPositions()) {
            counters.put("rondo.output-records", task.writtenRecords());
            manifest = services.keep(outputs.prepare(counters));
            counters.putAll(task.times()); // finishing the files may take most of the time
        }
        CountedNotices.count(code.accepted(), counters);
        code.requireNoLostRecord();
        task.conclude(counters);
        keys.count(counters);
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
                bytes += segment.sentBytes();
            }
            counters.put(ShuffleCounters.records(i), records);
            counters.put(ShuffleCounters.bytes(i), bytes);
        }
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
}
