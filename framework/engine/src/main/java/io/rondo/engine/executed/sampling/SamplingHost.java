package io.rondo.engine.executed.sampling;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.shuffle.KeySample;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.operator.StrictEmitter;
import io.rondo.engine.executed.operator.TaskHost;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.recorded.graph.JobPlan;
import java.nio.file.Path;
import java.util.List;

/**
 * Collects the keys that steps send for a sample. These steps follow the inputs directly, so they need nothing else.
 */
record SamplingHost(JobPlan plan, TaskContext context, KeySample sample) implements TaskHost {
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
    public Path scratch() {
        throw notSampled();
    }

    @Override
    public Cursor cursor() {
        throw notSampled();
    }

    @Override
    public DataSettings sortSettings() {
        throw notSampled();
    }

    @Override
    public List<SegmentSource> allSegments(Shuffle shuffle) {
        throw notSampled();
    }

    @Override
    public <T> T shared(int operator, Class<T> type, Load<T> load) {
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
