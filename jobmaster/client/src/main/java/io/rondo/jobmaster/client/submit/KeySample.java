package io.rondo.jobmaster.client.submit;

import io.rondo.plan.shuffle.KeyRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A uniform sample of bounded size (Vitter's Algorithm R), since the steps may make any number of keys of each record.
 */
final class KeySample {
    static final int MAX_KEYS = 200_000;

    private final List<KeyRanges.Sample> kept = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(0);
    private long seen;

    void add(byte[] key) {
        long place = random.nextLong(++seen);
        if (seen <= MAX_KEYS) {
            kept.add(new KeyRanges.Sample(key, 1));
        } else if (place < MAX_KEYS) {
            kept.set((int) place, new KeyRanges.Sample(key, 1));
        }
    }

    List<KeyRanges.Sample> keys() {
        return kept;
    }
}
