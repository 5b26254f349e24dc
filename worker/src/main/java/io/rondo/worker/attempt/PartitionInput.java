package io.rondo.worker.attempt;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.merge.MergedRecords;
import io.rondo.engine.executed.merge.ParallelMerge;
import io.rondo.engine.executed.merge.ReduceInput;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.task.Pipeline;
import io.rondo.engine.planned.stage.Operation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The input of a reduce task or a planning task: the merged segments of its partition. */
final class PartitionInput implements TaskInput {
    static final String RECORDS = "rondo.reduce-input-records";
    static final String GROUPS = "rondo.reduce-input-groups";

    /** Progress is reported after this many groups, or records if there is no reducer. */
    private static final int STRIDE = 64;

    private final TaskAttempt task;
    private final RunningAttempt attempt;
    private final Operation.Receive receive;
    private final ShuffleShape<Object, Object> shape;
    private final ShuffleInputs shuffles;
    private final DataSettings settings;
    private final ReadProgress read;
    private long records;
    private long groups;
    private long steps;

    /** Fetches the segments, and blocks until all are there. */
    PartitionInput(TaskAttempt task, Operation.Receive receive, ShuffleInputs shuffles)
            throws IOException, InterruptedException {
        this.task = task;
        this.attempt = task.attempt();
        this.receive = receive;
        this.shape = receive.shuffle().receiving();
        this.shuffles = shuffles;
        this.settings = task.reserveMerge(receive.shuffle());
        this.read = new ReadProgress(shuffles.partition(receive.shuffle()));
    }

    @Override
    public void feed(Pipeline pipeline) throws Exception {
        double share = shape.fold().isPresent() ? shuffles.share() : 0;
        try (ParallelMerge segments =
                ParallelMerge.of(read.sources(), share, task.mergeThreads(), task::shapeForAnotherThread, settings)) {
            try {
                if (receive.reducer().isPresent()) {
                    feedGroups(segments.sources(), pipeline);
                } else {
                    feedRecords(segments.sources(), pipeline);
                }
            } finally {
                if (segments.failedKey() != null) {
                    attempt.position().group(segments.failedKey());
                }
            }
        }
    }

    private void feedGroups(List<SegmentSource> sources, Pipeline pipeline) throws Exception {
        ReduceInput<Object, Object> input = shuffles.groups(sources, shape, settings);
        attempt.reads(input::records);
        while (input.nextGroup()) {
            attempt.position().group(input.key());
            progress(++groups, input.records());
            try {
                shape.requirePartition(attempt.id().task(), input.key());
                pipeline.reduce(input.key(), input.values());
            } catch (Exception | Error e) {
                throw task.failure(e);
            }
        }
        records = input.records();
    }

    private void feedRecords(List<SegmentSource> sources, Pipeline pipeline) throws Exception {
        attempt.timer().switchTo(AttemptTimer.Work.MERGING);
        try (MergedRecords<Object, Object> input =
                new MergedRecords<>(sources, shape, task.passesViews(), settings, attempt.timer())) {
            try {
                while (feedSome(input, pipeline)) {
                    // a method that is called often is compiled much sooner than one long loop
                }
            } catch (UserCode.Failed | RuntimeException | LinkageError | StackOverflowError | AssertionError e) {
                attempt.position().group(receive.shuffle().inChunks() ? null : input.lastKeyRead());
                throw e;
            }
        }
    }

    /** Returns false at the end. */
    private boolean feedSome(MergedRecords<Object, Object> input, Pipeline pipeline) throws Exception {
        for (int i = 0; i < STRIDE; i++) {
            if (!input.next()) {
                return false;
            }
            accept(input.key(), input.value(), pipeline);
            progress(input.keys(), input.records());
        }
        return true;
    }

    private void accept(Object key, Object value, Pipeline pipeline) throws Exception {
        attempt.position().group(receive.shuffle().inChunks() ? null : key);
        try {
            shape.requirePartition(attempt.id().task(), key);
            pipeline.accept(key, value);
        } catch (Exception | Error e) {
            throw task.failure(e);
        }
    }

    private void progress(long groupsSoFar, long recordsSoFar) {
        groups = groupsSoFar;
        records = recordsSoFar;
        attempt.checkCancelled();
        if (++steps % STRIDE == 0) {
            attempt.reportProgress(Progress.FETCHING + (1 - Progress.FETCHING) * read.fraction(), task::counters);
        }
    }

    @Override
    public void count(Map<String, Long> counters) {
        counters.put("rondo.reduce-input-bytes", read.bytes());
        // A task that groups by itself, as Hadoop's do, has counted these two.
        counters.putIfAbsent(GROUPS, groups);
        counters.putIfAbsent(RECORDS, records);
    }
}
