package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import net.jpountz.lz4.LZ4Factory;
import org.apache.parquet.format.CompressionCodec;
import org.junit.jupiter.api.Test;

class CompressedPageTest {
    @Test
    void lz4IsReadInHadoopsFramesAndWithoutThem() throws IOException {
        String text = "to be or not ".repeat(9);
        byte[] raw = LZ4Factory.safeInstance().fastCompressor().compress(text.getBytes(StandardCharsets.UTF_8));
        ByteBuffer framed = ByteBuffer.allocate(5 * Integer.BYTES + 3 * raw.length);
        framed.putInt(text.length()).putInt(raw.length).put(raw);
        framed.putInt(2 * text.length())
                .putInt(raw.length)
                .put(raw)
                .putInt(raw.length)
                .put(raw);
        assertReads(text.repeat(3), framed.array());
        assertReads(text, raw);
    }

    private static void assertReads(String text, byte[] page) throws IOException {
        byte[] read = new byte[text.length()];
        new CompressedPage(CompressionCodec.LZ4, page, 0, page.length, read.length).decompress(read);
        assertEquals(text, new String(read, StandardCharsets.UTF_8));
    }
}
