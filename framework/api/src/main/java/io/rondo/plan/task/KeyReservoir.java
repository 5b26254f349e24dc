package io.rondo.plan.task;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.plan.codec.Codec;
import io.rondo.plan.stage.Operation;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Takes a uniform sample of a task's keys (Vitter's Algorithm R), and emits each with the number of records that it
 * stands for. The task's number is the seed, so each attempt takes the same sample.
 */
final class KeyReservoir implements Mapper<Object, Object, Object, Object> {
    /** With this many samples for each range, the sizes of the ranges differ by some percent. */
    private static final int SAMPLES_PER_RANGE = 500;
    /** The planning task keeps all samples in memory. */
    private static final int MAX_SAMPLES = 100_000;

    private static final int MAX_KEY_BYTES = 512;

    private final Codec<Object> keys;
    private final SplittableRandom random;
    private final byte[][] sample;
    private long seen;

    KeyReservoir(Operation.Sample operation, int task, int tasks) {
        this.keys = operation.format().keys();
        this.random = new SplittableRandom(task);
        this.sample = new byte[Math.min(MAX_SAMPLES, SAMPLES_PER_RANGE * operation.partitions()) / tasks + 1][];
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) {
        long place = seen < sample.length ? seen : random.nextLong(seen + 1);
        seen++;
        if (place < sample.length) {
            byte[] encoded = keys.encode(key);
            sample[(int) place] =
                    Arrays.copyOf(encoded, Math.min(MAX_KEY_BYTES, keys.groupLength(encoded, 0, encoded.length)));
        }
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) {
        int kept = (int) Math.min(seen, sample.length);
        for (int i = 0; i < kept; i++) {
            out.emit(sample[i], (double) seen / kept);
        }
    }
}
