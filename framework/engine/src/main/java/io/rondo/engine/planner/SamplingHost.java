package io.rondo.engine.planner;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.plan.codec.Codec;
import io.rondo.plan.shuffle.BroadcastTable;
import io.rondo.plan.shuffle.Groups;
import io.rondo.plan.shuffle.KeySample;
import io.rondo.plan.stage.Shuffle;
import io.rondo.plan.stage.Stage;
import io.rondo.plan.task.StrictEmitter;
import io.rondo.plan.task.TaskHost;
import java.nio.file.Path;

/**
 * Collects the keys that steps send for a sample. These steps follow the inputs directly, so they need nothing else.
 */
record SamplingHost(TaskContext context, KeySample sample) implements TaskHost {
    @Override
    public Emitter<Object, Object> send(Shuffle shuffle) {
        Codec<Object> keys = shuffle.format().keys();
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
    public BroadcastTable table(Shuffle shuffle) {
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

    private static IllegalStateException notSampled() {
        return new IllegalStateException("only steps that map records run on a sample");
    }
}
