package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SpareArraysTest {
    private final SpareArrays arrays = new SpareArrays(250_000);

    @Test
    void anArrayIsLongEnoughAndLittleLonger() {
        for (int length = 1; length < 2 << 20; length += length / 7 + 1) {
            int given = arrays.take(length).length;
            assertTrue(length <= given && given <= length + length / 16, length + " " + given);
        }
    }

    @Test
    void theNewestArraysAreKeptAndEachIsGivenOnce() {
        byte[][] three = {arrays.take(100_000), arrays.take(100_000), arrays.take(100_000)};
        for (byte[] array : three) {
            arrays.giveBack(array);
        }
        assertSame(three[2], arrays.take(100_001));
        assertSame(three[1], arrays.take(99_999));
        byte[] next = arrays.take(100_000);
        for (byte[] array : three) {
            assertNotSame(array, next);
        }
    }
}
