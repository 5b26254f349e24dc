package io.rondo.formats.parquet.write;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

class PageCompressorTest {
    @Test
    void snappyReadsAFirstPageOfAnySize() throws IOException {
        for (int length : new int[] {1, 256, 257, 511, 512, 8192, 8193}) {
            assertArrayEquals(new byte[length], Snappy.uncompress(zeros(new PageCompressor("snappy"), length)));
        }
    }

    @Test
    void onlyTheFirstKilobytesOfAFileStayUncompressed() throws IOException {
        PageCompressor compressor = new PageCompressor("snappy");
        assertTrue(zeros(compressor, 5000).length > 5000);
        assertTrue(zeros(compressor, 5000).length < 500);
    }

    @Test
    void theStoreKeepsAllPagesOfEachRowGroup() {
        Random random = new Random(1);
        PageStore store = new PageStore();
        for (int group = 0; group < 3; group++) {
            List<byte[]> pages = new ArrayList<>();
            List<List<ByteBuffer>> kept = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                byte[] page = new byte[random.nextInt(i % 2 == 0 ? 3 : 400_000)];
                random.nextBytes(page);
                pages.add(page);
                kept.add(store.keep(page, page.length));
            }
            for (int i = 0; i < pages.size(); i++) {
                assertArrayEquals(pages.get(i), joined(kept.get(i)));
            }
            store.clear();
        }
    }

    private static byte[] zeros(PageCompressor compressor, int length) throws IOException {
        ByteOutput page = compressor.emptyPage();
        page.write(new byte[length], 0, length);
        return joined(compressor.compress(page));
    }

    private static byte[] joined(List<ByteBuffer> parts) {
        ByteBuffer all = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> all.put(part.duplicate()));
        return all.array();
    }
}
