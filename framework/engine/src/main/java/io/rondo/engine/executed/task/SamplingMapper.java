package io.rondo.engine.executed.task;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.KeySample;
import io.rondo.engine.planned.stage.Operation;

/**
 * Emits a {@link KeySample} of a task's keys. The task's number is the seed, so each attempt takes the same sample.
 */
final class SamplingMapper implements Mapper<Object, Object, Object, Object> {
    /** With this many samples for each range, the sizes of the ranges differ by some percent. */
    private static final int SAMPLES_PER_RANGE = 500;
    /** The planning task keeps all samples in memory. */
    private static final int MAX_SAMPLES = 100_000;

    private final Codec<Object> keys;
    /** The samples of all tasks must fit into the memory of the planning task. */
    private static final int MAX_KEY_BYTES = 512;

    private final KeySample sample;

    SamplingMapper(Operation.Sample operation, int task, int tasks) {
        this.keys = operation.format().keys();
        this.sample = new KeySample(
                Math.min(MAX_SAMPLES, SAMPLES_PER_RANGE * operation.partitions()) / tasks + 1, MAX_KEY_BYTES, task);
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) {
        sample.add(key, keys);
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) {
        sample.keys().forEach(kept -> out.emit(kept.key(), kept.weight()));
    }
}
