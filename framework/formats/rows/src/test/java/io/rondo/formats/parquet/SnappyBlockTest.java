package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

class SnappyBlockTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int MARGIN = 5;

    @Test
    void wholeAndDamagedBlocksGiveWhatTheLibraryGives() throws IOException {
        Random random = new Random(SEED);
        for (int round = 0; round < Integer.getInteger("rondo.rounds", 200); round++) {
            byte[] plain = repetitive(random, 1 + random.nextInt(round % 50 == 0 ? 100_000 : 600));
            byte[] block = Snappy.compress(plain);
            assertArrayEquals(plain, decompress(block, plain.length), "-Drondo.seed=" + SEED);

            block[random.nextInt(block.length)] ^= (byte) (1 << random.nextInt(8));
            boolean valid = Snappy.isValidCompressedBuffer(block) && Snappy.uncompressedLength(block) == plain.length;
            assertArrayEquals(
                    valid ? Snappy.uncompress(block) : null, decompress(block, plain.length), "-Drondo.seed=" + SEED);
        }
    }

    /** The library writes neither. */
    @Test
    void distancesAndLengthsMayHaveFourBytes() {
        byte[] block = HexFormat.of().parseHex("08" + "fc02000000616263" + "1303000000");
        assertEquals("abcabcab", new String(decompress(block, 8), StandardCharsets.US_ASCII));
    }

    /** Null if the block is refused. */
    private static byte[] decompress(byte[] block, int length) {
        byte[] in = new byte[MARGIN + block.length + Pages.SLACK];
        System.arraycopy(block, 0, in, MARGIN, block.length);
        byte[] out = new byte[length + Pages.SLACK];
        try {
            new SnappyBlock(in, MARGIN, MARGIN + block.length).decompress(out);
        } catch (IOException e) {
            return null;
        }
        return Arrays.copyOf(out, length);
    }

    private static byte[] repetitive(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        for (int at = 1; at < length; at += random.nextInt(1 << random.nextInt(10))) {
            int distance = 1 + random.nextInt(Math.min(at, 1 << random.nextInt(17)));
            for (int end = Math.min(length, at + 1 + random.nextInt(1 << random.nextInt(8))); at < end; at++) {
                bytes[at] = bytes[at - distance];
            }
        }
        return bytes;
    }
}
