package io.rondo.engine.executed.attempt;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.operator.SourceOperator;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.Received;
import io.rondo.engine.executed.shuffle.ReduceInput;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The input of a reduce task or a planning task: its partition of a shuffle. */
final class PartitionInput implements TaskInput {
    static final String RECORDS = "rondo.reduce-input-records";
    static final String GROUPS = "rondo.reduce-input-groups";

    /** The groups, records, batches or chunks of one call of {@link #feedSome}, unless progress is due earlier. */
    private static final int STRIDE = 64;

    private final TaskAttempt task;
    private final AttemptState attempt;
    private final ShuffleShape<Object, Object> shape;
    private final ReadProgress read;
    private final Partition partition;
    private final Received input;
    private final boolean overwritesViews;

    /** The thread that watches the attempt reads these two, and the partition's counts, without a lock. Old values do no harm. */
    private long fed;

    private boolean ended;

    /** Fetches the segments, and blocks until all are there. */
    PartitionInput(TaskAttempt task, Shuffle shuffle, OperatorKind head, ShuffleInputs shuffles)
            throws IOException, InterruptedException {
        this.task = task;
        this.attempt = task.attempt();
        this.shape = shuffle.receiving(task.plan());
        DataSettings settings = task.settings(!shuffle.isReadInChunks());
        this.read = new ReadProgress(shuffles.partition(shuffle));
        this.partition = shuffles.open(read.sources(), shuffle, settings);
        this.input = Received.of(partition, head, shuffle, task.plan());
        this.overwritesViews = task.overwritesViews();
    }

    @Override
    public void feed(SourceOperator first) throws Exception {
        if (input instanceof ReduceInput<?, ?> groups) {
            attempt.reads(groups::taken);
        }
        attempt.estimatesBy(() -> Optional.of(new AttemptState.Estimate(fraction(), RECORDS, reached())));
        try {
            while (feedSome(first)) {
                attempt.reportProgress(fraction(), task::counters);
            }
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError e) {
            attempt.position().group(input.hasKeys() ? input.key() : null); // a fold may have failed
            throw e;
        }
    }

    /** The records that the steps have reached. The partition is up to a batch ahead, and a reducer may skip values. */
    private long reached() {
        long rows = partition.rows();
        return !ended && input instanceof ReduceInput<?, ?> groups
                ? Math.min(rows, Math.max(rows - Column.BATCH_ROWS, Math.max(fed, groups.taken())))
                : rows;
    }

    private double fraction() {
        double passedOn = partition.passedOn() * reached() / Math.max(1, partition.rows());
        return AttemptState.FETCHING + (1 - AttemptState.FETCHING) * read.fraction() * passedOn;
    }

    /** Returns false at the end. A method that is called often is compiled much sooner than one long loop. */
    private boolean feedSome(SourceOperator first) throws Exception {
        for (int i = 0; i == 0 || (i < STRIDE && !attempt.isProgressDue()); i++) {
            attempt.dropForeignInterrupt();
            if (!input.next()) {
                ended = true;
                return false;
            }
            fed++;
            attempt.checkCancelled();
            try {
                if (input.hasKeys()) {
                    attempt.position().group(input.key());
                    shape.requirePartition(task.index(), input.key());
                }
                if (first.lend(input)) {
                    continue;
                } else if (!overwritesViews) {
                    first.receive(input.key(), input.value());
                } else if (input instanceof ReduceInput<?, ?> groups) {
                    BorrowedView.lendGroup(input.key(), groups.values(), first::receive);
                } else {
                    BorrowedView.lend(input.key(), input.value(), first::receive);
                }
            } catch (Exception | Error e) {
                throw task.failure(e);
            }
        }
        return true;
    }

    @Override
    public void count(Map<String, Long> counters) {
        counters.put("rondo.reduce-input-bytes", read.bytes());
        // A task that groups by itself, as Hadoop's do, has counted these two.
        counters.putIfAbsent(GROUPS, partition.groups());
        counters.putIfAbsent(RECORDS, reached());
    }
}
