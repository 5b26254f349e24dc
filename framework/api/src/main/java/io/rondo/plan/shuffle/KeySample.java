package io.rondo.plan.shuffle;

import io.rondo.plan.codec.Codec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A uniform sample of bounded size (Vitter's Algorithm R), for {@link KeyRanges}. Equal seeds and keys give equal
 * samples. For one thread.
 */
public final class KeySample {
    private static final int MAX_KEY_BYTES = 512;

    private final List<byte[]> kept = new ArrayList<>();
    private final int size;
    private final SplittableRandom random;
    private long seen;

    /** @param size the most keys that are kept */
    public KeySample(int size, long seed) {
        this.size = size;
        this.random = new SplittableRandom(seed);
    }

    /**
     * Offers a key. Only the beginning that names its group is kept, since a range never divides a group, and of that
     * at most 512 bytes. So keys that share more fall into one range.
     */
    public <K> void add(K key, Codec<K> codec) {
        seen++;
        if (seen <= size) {
            kept.add(beginning(key, codec));
            return;
        }
        long place = random.nextLong(seen);
        if (place < size) {
            kept.set((int) place, beginning(key, codec));
        }
    }

    private static <K> byte[] beginning(K key, Codec<K> codec) {
        byte[] encoded = codec.encode(key);
        return Arrays.copyOf(encoded, Math.min(MAX_KEY_BYTES, codec.groupLength(encoded, 0, encoded.length)));
    }

    /** The keys that were kept, each with the number of records that it stands for. */
    public List<KeyRanges.Sample> keys() {
        return kept.stream()
                .map(key -> new KeyRanges.Sample(key, (double) seen / kept.size()))
                .toList();
    }
}
