package io.rondo.spark.task;

import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.recorded.ShowSteps;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.spark.shared.StageRunner;
import io.rondo.spark.shared.StageWork;
import io.rondo.worker.attempt.AttemptServices;
import io.rondo.worker.attempt.Attempts;
import io.rondo.worker.attempt.JobCode;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.log.AttemptOutput;
import io.rondo.worker.shuffle.JobLocations;
import io.rondo.worker.shuffle.MapOutputRegistry;
import io.rondo.worker.shuffle.ShuffleReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.spark.TaskContext;

/** Runs one attempt as a worker does, and keeps its map output and manifest for Spark to carry. */
final class SparkAttempt implements AttemptServices, MapOutputRegistry {
    private final RunningAttempt attempt;
    private final StageWork work;
    private final StageRunner.Inputs inputs;
    private final TaskContext context;
    private final Storages storages;
    private final Path scratch;
    private final WorkerMemory memory;
    private final Queue<SegmentCounts.Received> received = new ConcurrentLinkedQueue<>();
    private MapOutput mapOutput;
    private TaskManifest manifest;
    private volatile Report.Failed hung;
    private volatile JobCode running;

    @SuppressWarnings("deprecation") // Spark 3.5 tells a task's cores in no other way
    SparkAttempt(
            AttemptId id,
            StageWork work,
            StageRunner.Inputs inputs,
            TaskContext context,
            Path scratch,
            WorkerMemory memory) {
        this.attempt = new RunningAttempt(id, this::reported, context::isInterrupted);
        attempt.lend(context.cpus() - 1);
        this.work = work;
        this.inputs = inputs;
        this.context = context;
        this.storages = SparkStorages.of(() -> work.hadoop().value().value());
        this.scratch = scratch;
        this.memory = memory;
    }

    /** The result's report says whether the attempt has failed. */
    TaskResult run(JobCode code) {
        running = code;
        Assignment assignment = attempt.id().kind() == StageKind.MAP
                ? new Assignment.RunMap(attempt.id())
                : new Assignment.RunReduce(attempt.id());
        try (Attempts attempts = new Attempts(this)) {
            StringBuilder shown = new StringBuilder();
            // The executor's own log keeps all lines, and a failure's report the last ones.
            AttemptOutput.intercept(true);
            AttemptOutput log = new AttemptOutput(work.job(), code.submission().user(), (text, offset, length) -> {});
            Report end = log.during(() -> ShowSteps.printingTo(
                    shown::append,
                    () -> attempts.run(
                            assignment, () -> code, attempt, code.submission().taskTimeout(), log::tail)));
            Thread.interrupted(); // Spark still needs the thread to report the end
            List<Integer> sent = mapOutput == null ? List.of() : SegmentCounts.sentIn(mapOutput, work.partitions());
            return new TaskResult(
                    hung == null ? end : hung,
                    manifest,
                    shown.toString(),
                    new SegmentCounts(sent, List.copyOf(received)),
                    code.shared().holdsObjectsOfProgram());
        }
    }

    /** Progress is reported each second, which is when code that ignores interrupts learns that Spark has killed it. */
    private void reported(Report report) {
        if (report instanceof Report.Failed failed) {
            hung = failed;
        } else if (report instanceof Report.LateRecord late) {
            running.failNextTask(late);
        } else if (context.isInterrupted()) {
            attempt.cancel();
        }
    }

    @Override
    public FileStore store() {
        return null;
    }

    @Override
    public Storages storages() {
        return storages;
    }

    @Override
    public MapOutputRegistry mapOutputs() {
        return this;
    }

    @Override
    public Path scratch() {
        return scratch;
    }

    @Override
    public WorkerMemory memory() {
        return memory;
    }

    @Override
    public String memoryAdvice() {
        return "give more with spark.executor.memory, or under a local master with spark.driver.memory";
    }

    @Override
    public boolean isRepeated(AttemptId id) {
        return context.attemptNumber() > 0;
    }

    @Override
    public ShuffleReader openShuffles(Path directory, WorkerMemory.Share share, JobLocations locations) {
        return new BlockReader(inputs, work.choices(), directory, share, received::add);
    }

    @Override
    public ChunkRef keep(TaskManifest files) {
        manifest = files;
        return null;
    }

    @Override
    public void add(AttemptId map, MapOutput output) {
        mapOutput = output;
    }

    @Override
    public void drop(AttemptId map) {
        mapOutput = null;
    }

    Optional<MapOutput> mapOutput() {
        return Optional.ofNullable(mapOutput);
    }
}
