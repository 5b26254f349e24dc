package io.rondo.engine.data.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BoundariesTest {
    private static final byte[] DIGITS = {0, 0, 0, 1, 127, -128, -1, -1};

    private final SplittableRandom random = new SplittableRandom(1);

    /** Few different bytes, so that keys often share a prefix, or differ only in zeros at their end. */
    private byte[] key(int shared) {
        byte[] key = new byte[random.nextInt(shared + 5)];
        for (int i = shared; i < key.length; i++) {
            key[i] = DIGITS[random.nextInt(DIGITS.length)];
        }
        return key;
    }

    @Test
    void aKeyComesAfterAllBoundsThatAreAtMostItself() {
        for (int round = 0; round < 400; round++) {
            int shared = round % 10;
            List<byte[]> bounds = Stream.generate(() -> key(shared))
                    .limit(round / 10)
                    .sorted(Arrays::compareUnsigned)
                    .toList();
            Boundaries boundaries = new Boundaries(bounds);
            for (int i = 0; i < 100; i++) {
                byte[] key = key(shared);
                byte[] within = new byte[3 + key.length + i % 9];
                Arrays.fill(within, (byte) 7);
                System.arraycopy(key, 0, within, 3, key.length);

                assertEquals(
                        bounds.stream()
                                .filter(bound -> Arrays.compareUnsigned(bound, key) <= 0)
                                .count(),
                        boundaries.rangeOf(within, 3, key.length));
            }
        }
    }
}
