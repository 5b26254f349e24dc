package io.rondo.engine.data.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A uniform sample of bounded size (Vitter's Algorithm R), for {@link KeyRanges}. Equal seeds and keys give equal
 * samples. For one thread.
 */
public final class KeySample {

    private final List<byte[]> kept = new ArrayList<>();
    private final int size;
    private final int maxKeyBytes;
    private final SplittableRandom random;
    private long seen;

    /**
     * @param size the most keys that are kept
     * @param maxKeyBytes longer keys are cut, so keys that share this many bytes fall into one range
     */
    public KeySample(int size, int maxKeyBytes, long seed) {
        this.size = size;
        this.maxKeyBytes = maxKeyBytes;
        this.random = new SplittableRandom(seed);
    }

    /** Offers a key. Only the beginning that names its group is kept, since a range never divides a group. */
    public <K> void add(K key, Codec<K> codec) {
        addEncoded(new ByteView(codec.encode(key)), codec);
    }

    public void addEncoded(ByteView key, Codec<?> codec) {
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

    private byte[] beginning(ByteView key, Codec<?> codec) {
        int length = Math.min(maxKeyBytes, codec.groupLength(key.bytes, key.offset, key.length));
        return Arrays.copyOfRange(key.bytes, key.offset, key.offset + length);
    }

    /** The keys that were kept, each with the number of records that it stands for. */
    public List<KeyRanges.Sample> keys() {
        return kept.stream()
                .map(key -> new KeyRanges.Sample(key, (double) seen / kept.size()))
                .toList();
    }
}
