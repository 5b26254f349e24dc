package io.rondo.api.compress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.Readable;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** As a test's class meets it. In a job's jars, the engine's class takes its place. */
@SuppressWarnings("deprecation")
class CompressedBytesTest {
    /** The bytes 0 to 5. */
    private static final class Counting implements Readable {
        @Override
        public long length() {
            return 6;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            target[offset] = (byte) position;
            return position < length() ? 1 : -1;
        }

        @Override
        public void close() {}
    }

    @Test
    void itReadsToTheEndAndThenThrowsTheApisException() throws IOException {
        CompressedBytes bytes = new CompressedBytes("a.gz", new Counting(), 1);
        assertEquals(1, bytes.take());
        assertTrue(bytes.require(4));
        assertEquals(0x05040302, bytes.peekInt(0));
        bytes.skip(bytes.available());
        assertEquals(6, bytes.position());
        String message = assertThrows(CorruptFile.class, bytes::take).getMessage();
        assertTrue(message.contains("a.gz cannot be decompressed: it ends too early, at or near byte 6"), message);
    }
}
