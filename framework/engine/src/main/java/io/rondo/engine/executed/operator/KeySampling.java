package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.KeySample;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.recorded.graph.Action;

/**
 * Emits a {@link KeySample} of a task's keys. The task's number is the seed, so each attempt takes the same sample.
 */
final class KeySampling extends ObjectOperator {
    /** With this many samples for each range, the sizes of the ranges differ by some percent. */
    private static final int SAMPLES_PER_RANGE = 500;
    /** The planning task keeps all samples in memory. */
    private static final int MAX_SAMPLES = 100_000;

    private final Codec<Object> keys;
    /** The samples of all tasks must fit into the memory of the planning task. */
    private static final int MAX_KEY_BYTES = 512;

    private final Chunks chunks = new Chunks(FlatRows.schemaOfKeys());
    private final Column[] columns = new Column[1];
    private final KeySample sample;
    private final Emitter<Object, Object> out;

    KeySampling(OperatorContext context) {
        int samples = Math.min(MAX_SAMPLES, SAMPLES_PER_RANGE * context.node().partitions());
        this.keys = context.action(Action.Gather.class).format().keys();
        this.sample = new KeySample(
                samples / context.task().stage().tasks() + 1,
                MAX_KEY_BYTES,
                context.task().index());
        this.out = context.objects();
    }

    @Override
    public void emit(Object partition, Object chunk) {
        int count = chunks.view((ByteView) chunk, columns);
        rows += count;
        Column all = columns[FlatRows.KEYS];
        ByteView key = new ByteView();
        for (int row = 0; row < count; row++) {
            sample.addEncoded(key.set(all.packed.bytes, all.start(row), all.length(row)), keys);
        }
    }

    @Override
    public void finish() {
        sample.keys().forEach(kept -> out.emit(kept.key(), kept.weight()));
    }
}
