package io.rondo.plan.compress;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.io.OutputFile;
import io.rondo.plan.cores.IdleCores;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import java.util.zip.DataFormatException;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import org.junit.jupiter.api.Test;

class GzipOutputTest {
    @Test
    void itIsOneStreamWhateverTheCoresAndTheWrites() throws IOException, DataFormatException {
        Random random = new Random(1);
        for (int length : new int[] {0, 1, 128 << 10, (128 << 10) + 1, 1 << 20, (2 << 20) + 77}) {
            byte[] plain = new byte[length];
            for (int i = 0; i < length; i++) { // by turns, bytes that repeat and bytes that do not
                plain[i] = (byte) (i / 300_000 % 2 == 0 ? i % 1000 : random.nextInt());
            }
            byte[] alone = compressed(plain, length + 1, 0);
            assertArrayEquals(plain, new GZIPInputStream(new ByteArrayInputStream(alone)).readAllBytes());
            assertArrayEquals(alone, compressed(plain, 7001, 3));
            try (Inflater firstStream = new Inflater(true)) {
                firstStream.setInput(alone, 10, alone.length - 10);
                assertEquals(length, firstStream.inflate(new byte[length + 1]));
                assertEquals(8, firstStream.getRemaining());
            }
        }
    }

    private static byte[] compressed(byte[] plain, int step, int lentCores) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        IdleCores cores = IdleCores.open(() -> lentCores, System::nanoTime);
        try (cores;
                OutputFile gzip = new GzipOutput(new OutputFile() {
                    @Override
                    public void write(byte[] source, int offset, int length) {
                        bytes.write(source, offset, length);
                    }

                    @Override
                    public void close() {}
                })) {
            for (int at = 0; at < plain.length; at += step) {
                gzip.write(plain, at, Math.min(step, plain.length - at));
            }
        }
        return bytes.toByteArray();
    }
}
