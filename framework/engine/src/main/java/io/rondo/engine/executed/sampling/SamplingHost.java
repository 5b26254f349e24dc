package io.rondo.engine.executed.sampling;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.KeySample;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.task.StrictEmitter;
import io.rondo.engine.executed.task.TaskHost;
import io.rondo.engine.planned.stage.Shuffle;
import io.rondo.engine.planned.stage.Stage;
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

    private static IllegalStateException notSampled() {
        return new IllegalStateException("only steps that map records run on a sample");
    }
}
