package io.rondo.jobmaster.client.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class KeySampleTest {
    @Test
    void manyKeysLeaveABoundedSampleOfEarlyAndLateOnes() {
        KeySample sample = new KeySample();
        for (int i = 0; i < 4 * KeySample.MAX_KEYS; i++) {
            sample.add(new byte[] {(byte) (i / KeySample.MAX_KEYS)});
        }
        assertEquals(KeySample.MAX_KEYS, sample.keys().size());
        assertEquals(
                1.5,
                sample.keys().stream().mapToInt(one -> one.key()[0]).average().orElseThrow(),
                0.02);
    }
}
