package io.rondo.engine.data.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import org.junit.jupiter.api.Test;

class KeySampleTest {
    @Test
    void manyKeysLeaveABoundedSampleOfEarlyAndLateOnes() {
        Codec<Integer> codec = Codecs.key(DataType.of(Integer.class));
        KeySample sample = new KeySample(50_000, 512, 0);
        for (int i = 0; i < 200_000; i++) {
            sample.add(i / 50_000, codec);
        }
        assertEquals(50_000, sample.keys().size());
        assertEquals(4, sample.keys().get(0).weight());
        assertEquals(
                1.5,
                sample.keys().stream()
                        .mapToInt(one -> codec.decode(one.key()))
                        .average()
                        .orElseThrow(),
                0.02);
    }
}
