package io.rondo.worker.shuffle;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CompressedBlocksTest {
    private static byte[] compress(byte[] raw) throws IOException {
        try (CompressingStream in = new CompressingStream(new ByteArrayInputStream(raw))) {
            return in.readAllBytes();
        }
    }

    private static byte[] decompress(byte[] compressed) throws IOException {
        try (DecompressingStream in = new DecompressingStream(new ByteArrayInputStream(compressed))) {
            return in.readAllBytes();
        }
    }

    /** Bytes that compress well in some parts and not at all in others. */
    private static byte[] content(int length, int seed) {
        Random random = new Random(seed);
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (i / 1000 % 2 == 0 ? i % 17 : random.nextInt());
        }
        return bytes;
    }

    @Test
    void compressedBytesAreRestored() throws IOException {
        int most = CompressedBlocks.MAX_RAW;
        for (int length : new int[] {0, 1, 15, 1000, most - 1, most, most + 1, 3 * most + 77}) {
            byte[] content = content(length, length);
            assertArrayEquals(content, decompress(compress(content)), length + " bytes");
        }
    }

    @Test
    void textShrinksAndRandomBytesHardlyGrow() throws IOException {
        byte[] text =
                "the quick brown fox jumps over the lazy dog ".repeat(5_000).getBytes(StandardCharsets.US_ASCII);
        assertTrue(compress(text).length < text.length / 10);
        byte[] noise = new byte[300_000];
        new Random(1).nextBytes(noise);
        assertTrue(compress(noise).length <= noise.length + 4 * CompressedBlocks.HEADER_BYTES);
    }

    @Test
    void everyFlippedBitIsNoticed() throws IOException {
        byte[] compressed = compress(content(3_000, 5));
        for (int bit = 0; bit < compressed.length * 8; bit++) {
            byte[] damaged = compressed.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertThrows(IOException.class, () -> decompress(damaged), "bit " + bit);
        }
    }

    @Test
    void everyCutAndEveryAdditionIsNoticed() throws IOException {
        byte[] compressed = compress(content(3_000, 6));
        for (int length = 0; length < compressed.length; length++) {
            byte[] cut = Arrays.copyOf(compressed, length);
            assertThrows(IOException.class, () -> decompress(cut), length + " bytes");
        }
        assertThrows(IOException.class, () -> decompress(Arrays.copyOf(compressed, compressed.length + 1)));
    }

    /** A block with correct checksums but wrong lengths or content. */
    private static byte[] forged(int raw, int stored, byte[] content) {
        byte[] block = new byte[CompressedBlocks.HEADER_BYTES + content.length];
        System.arraycopy(content, 0, block, CompressedBlocks.HEADER_BYTES, content.length);
        ByteBuffer header = ByteBuffer.wrap(block).putInt(0, raw).putInt(4, stored);
        CRC32C crc = new CRC32C();
        crc.update(block, 0, 8);
        header.putInt(8, (int) crc.getValue());
        crc.update(content);
        header.putInt(12, (int) crc.getValue());
        return block;
    }

    @Test
    void forgedLengthsAreRefusedWhateverTheirChecksums() {
        int[][] lengths = {
            {Integer.MAX_VALUE, 10}, {CompressedBlocks.MAX_RAW + 1, 10}, {-1, 10}, {10, 11}, {10, 0}, {0, 10}, {10, -1}
        };
        for (int[] pair : lengths) {
            assertThrows(
                    IOException.class,
                    () -> decompress(forged(pair[0], pair[1], new byte[10])),
                    pair[0] + " " + pair[1]);
        }
    }

    @Test
    void forgedContentCannotExceedItsBlock() throws IOException {
        Random random = new Random(7);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] content = new byte[1 + random.nextInt(40)];
            random.nextBytes(content);
            int raw = content.length + 1 + random.nextInt(CompressedBlocks.MAX_RAW - content.length);
            try {
                decompress(forged(raw, content.length, content));
            } catch (IOException e) {
                refused++;
            }
        }
        assertTrue(refused == 20_000, "no end follows, so each must be refused in order: " + refused);
    }
}
