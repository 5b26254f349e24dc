package io.rondo.formats.parquet.write;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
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

    private static byte[] zeros(PageCompressor compressor, int length) throws IOException {
        ByteOutput page = compressor.emptyPage();
        page.write(new byte[length], 0, length);
        return compressor.compress(page);
    }
}
