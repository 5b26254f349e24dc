package io.rondo.engine.executed.sampling;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.KeySample;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.operator.StrictEmitter;
import io.rondo.engine.executed.operator.TaskHost;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.recorded.graph.JobPlan;
import java.nio.file.Path;

/**
 * Collects the keys that steps send for a sample. These steps follow the inputs directly, so they need nothing else.
 */
record SamplingHost(JobPlan plan, TaskContext context, KeySample sample) implements TaskHost {
    @Override
    public Emitter<Object, Object> send(Shuffle shuffle) {
        Codec<Object> keys = shuffle.format(plan).keys();
        return new StrictEmitter<>((key, value) -> sample.add(key, keys));
    }

    @Override
    public Emitter<Object, Object> write(int output) {
        throw notSampled();
    }

    @Override
    public Groups<ByteView, ByteView> partition(Shuffle shuffle) {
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
    public Path scratch() {
        throw notSampled();
    }

    @Override
    public BatchHost batchHost() {
        throw notSampled();
    }

    @Override
    public void chose(byte[] choice) {
        throw notSampled();
    }

    private static IllegalStateException notSampled() {
        return new IllegalStateException("only steps that map records run on a sample");
    }
}
