package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BlocksTest {
    private final Random random = new Random(1);

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private Blocks filled(byte[] bytes) throws IOException {
        Blocks blocks = new Blocks(bytes.length);
        while (blocks.missing() > 0) {
            assertTrue(blocks.fillFrom(new ByteArrayInputStream(bytes, blocks.filled(), 1 + random.nextInt(200_000))));
        }
        return blocks;
    }

    private static byte[] copy(Blocks blocks, int from, int to) {
        byte[] target = new byte[3 + to - from];
        blocks.copy(from, target, 3, to - from);
        return Arrays.copyOfRange(target, 3, target.length);
    }

    @Test
    void eachPartIsReadAsItWasFilled() throws IOException {
        for (int length : new int[] {1, 32_767, 32_768, 32_769, 65_536, 1_500_001}) {
            byte[] bytes = bytes(length);
            Blocks blocks = filled(bytes);
            assertArrayEquals(bytes, copy(blocks, 0, length));
            for (int i = 0; i < 20; i++) {
                int from = random.nextInt(length);
                int to = random.nextInt(from, length + 1);
                assertArrayEquals(Arrays.copyOfRange(bytes, from, to), copy(blocks, from, to));
            }
            blocks.leave();
        }
    }

    @Test
    void beyondASixteenthOfTheHeapsSizeBlocksComeFromTheHeap() throws IOException {
        Blocks hoard = new Blocks((int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 16));
        byte[] bytes = bytes(3 << 20);
        Blocks beyond = filled(bytes);
        assertArrayEquals(bytes, copy(beyond, 0, bytes.length));
        beyond.leave();
        hoard.leave();
    }

    @Test
    void aStreamIsReadToItsEndOrTheirs() throws IOException {
        Blocks blocks = new Blocks(4);
        assertFalse(blocks.fillFrom(InputStream.nullInputStream()));
        InputStream longer = new ByteArrayInputStream(new byte[10]);
        assertTrue(blocks.fillFrom(longer));
        assertEquals(6, longer.available());
        blocks.leave();
    }

    @Test
    void aCancelledRequestWritesToNobodyElsesBytes() throws IOException {
        Blocks cancelled = new Blocks(100_000);
        assertTrue(cancelled.join());
        cancelled.leave();

        byte[] bytes = bytes(100_000);
        Blocks next = filled(bytes);
        cancelled.fillFrom(new ByteArrayInputStream(new byte[100_000]));
        cancelled.leave();

        assertArrayEquals(bytes, copy(next, 0, bytes.length));
        assertFalse(cancelled.join());
        next.leave();
    }
}
