package io.rondo.engine.executed.sampling;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.KeySample;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.operator.StrictEmitter;
import io.rondo.engine.executed.operator.TaskHost;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.StepTypes;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the keys that steps send for a sample. These steps follow the inputs directly, so they need nothing else. They
 * run on one thread, and count nothing.
 */
record SamplingHost(JobPlan plan, TaskContext context, KeySample sample) implements TaskHost {
    @Override
    public BatchHost batchHost() {
        return new SamplingBatches();
    }

    @Override
    public Scatter.Buckets send(Shuffle shuffle) {
        throw notSampled();
    }

    /** Takes the keys itself, so no record is encoded. */
    @Override
    public Emitter<Object, Object> guard(Shuffle shuffle, Emitter<Object, Object> encoding) {
        Codec<Object> keys = shuffle.format(plan).keys();
        return new StrictEmitter<>((key, value) -> sample.add(key, keys));
    }

    @Override
    public Emitter<Object, Object> write(int output) {
        throw notSampled();
    }

    @Override
    public Partition partition(Shuffle shuffle) {
        throw notSampled();
    }

    @Override
    public LookupTable table(Shuffle shuffle) {
        throw notSampled();
    }

    @Override
    public byte[] choice(Stage planning) {
        throw notSampled();
    }

    @Override
    public void chose(byte[] choice) {
        throw notSampled();
    }

    @Override
    public boolean passesViews() {
        return false;
    }

    @Override
    public BatchWriter guard(Emitter<Object, Object> guarded, BatchWriter encoding, StepTypes types) {
        return encoding;
    }

    @Override
    public Optional<BatchWriter> batches(int output) {
        return Optional.empty();
    }

    @Override
    public Map<String, Path> files() {
        return Map.of();
    }

    @Override
    public boolean lendsSteps() {
        return false;
    }

    @Override
    public void copiesInstances() {}

    @Override
    public JobPlan defineAgain() {
        throw new UnsupportedOperationException("a sample lends no steps");
    }

    @Override
    public void prepareLentThread() {}

    @Override
    public long namedRecords() {
        return 0;
    }

    @Override
    public void refuseLateRecord() {
        throw new IllegalStateException("A record was emitted after cleanup.");
    }

    @Override
    public void dropForeignInterrupt() {}

    @Override
    public void count(String counter, long amount) {}

    static IllegalStateException notSampled() {
        return new IllegalStateException("only steps that map records run on a sample");
    }
}
