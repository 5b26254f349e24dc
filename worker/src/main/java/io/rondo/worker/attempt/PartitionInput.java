package io.rondo.worker.attempt;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.merge.MergedRecords;
import io.rondo.engine.executed.merge.ParallelMerge;
import io.rondo.engine.executed.merge.ReduceInput;
import io.rondo.engine.executed.operator.SourceOperator;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.planned.physical.Shuffle;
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
    private final Shuffle shuffle;
    private final boolean inGroups;
    private final ShuffleShape<Object, Object> shape;
    private final ShuffleInputs shuffles;
    private final DataSettings settings;
    private final ReadProgress read;
    private long records;
    private long groups;
    private long steps;

    /** Fetches the segments, and blocks until all are there. */
    PartitionInput(TaskAttempt task, Shuffle shuffle, boolean inGroups, ShuffleInputs shuffles)
            throws IOException, InterruptedException {
        this.task = task;
        this.attempt = task.attempt();
        this.shuffle = shuffle;
        this.inGroups = inGroups;
        this.shape = shuffle.receiving(task.plan());
        this.shuffles = shuffles;
        this.settings = task.reserveMerge(shuffle);
        this.read = new ReadProgress(shuffles.partition(shuffle));
    }

    @Override
    public void feed(SourceOperator first) throws Exception {
        double share = shape.fold().isPresent() ? shuffles.share() : 0;
        try (ParallelMerge segments =
                ParallelMerge.of(read.sources(), share, task.mergeThreads(), task::shapeForAnotherThread, settings)) {
            try {
                if (inGroups) {
                    feedGroups(segments.sources(), first);
                } else {
                    feedRecords(segments.sources(), first);
                }
            } finally {
                if (segments.failedKey() != null) {
                    attempt.position().group(segments.failedKey());
                }
            }
        }
    }

    private void feedGroups(List<SegmentSource> sources, SourceOperator first) throws Exception {
        ReduceInput<Object, Object> input = shuffles.groups(sources, shape, settings);
        attempt.reads(input::records);
        while (input.nextGroup()) {
            attempt.position().group(input.key());
            progress(++groups, input.records());
            try {
                shape.requirePartition(attempt.id().task(), input.key());
                first.reduce(input.key(), input.values());
            } catch (Exception | Error e) {
                throw task.failure(e);
            }
        }
        records = input.records();
    }

    private void feedRecords(List<SegmentSource> sources, SourceOperator first) throws Exception {
        attempt.timer().switchTo(AttemptTimer.Work.MERGING);
        try (MergedRecords<Object, Object> input =
                new MergedRecords<>(sources, shape, task.passesViews(), settings, attempt.timer())) {
            try {
                while (feedSome(input, first)) {
                    // a method that is called often is compiled much sooner than one long loop
                }
            } catch (UserCode.Failed | RuntimeException | LinkageError | StackOverflowError | AssertionError e) {
                attempt.position().group(shuffle.inChunks() ? null : input.lastKeyRead());
                throw e;
            }
        }
    }

    /** Returns false at the end. */
    private boolean feedSome(MergedRecords<Object, Object> input, SourceOperator first) throws Exception {
        for (int i = 0; i < STRIDE; i++) {
            if (!input.next()) {
                return false;
            }
            accept(input.key(), input.value(), first);
            progress(input.keys(), input.records());
        }
        return true;
    }

    private void accept(Object key, Object value, SourceOperator first) throws Exception {
        attempt.position().group(shuffle.inChunks() ? null : key);
        try {
            shape.requirePartition(attempt.id().task(), key);
            first.emit(key, value);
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
