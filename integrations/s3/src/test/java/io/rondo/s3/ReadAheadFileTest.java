package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.ByteRange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReadAheadFileTest {
    private static final int MIB = 1 << 20;
    private static final int MEMORY = 8 * MIB;
    private static final long LENGTH = 100L * MIB;

    private final AtomicLong fetched = new AtomicLong();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicBoolean failing = new AtomicBoolean();
    private final byte[] buffer = new byte[256 << 10];

    private static byte at(long position) {
        return (byte) (position ^ position >> 8 ^ position >> 17);
    }

    private ReadAheadFile open(long start, long end) {
        Piece.Source source = (position, target) -> {
            if (failing.get()) {
                throw new IOException("broken");
            }
            requests.incrementAndGet();
            fetched.addAndGet(target.missing());
            byte[] bytes = new byte[target.missing()];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = at(position + i);
            }
            for (var in = new ByteArrayInputStream(bytes); in.available() > 0; ) {
                target.fillFrom(in);
            }
        };
        return new ReadAheadFile(source, LENGTH, new ByteRange(start, end), MEMORY);
    }

    private void read(ReadAheadFile file, long start, long end) throws IOException {
        for (long position = start; position < end; ) {
            int count = file.read(position, buffer, 0, (int) Math.min(buffer.length, end - position));
            assertEquals(at(position), buffer[0]);
            assertEquals(at(position + count - 1), buffer[count - 1]);
            assertTrue(file.heldBytes() <= MEMORY);
            position += count;
        }
    }

    @Test
    void aSliceIsFetchedOnceAndLittleBeyondIt() throws IOException {
        try (ReadAheadFile file = open(10 * MIB, 30 * MIB)) {
            read(file, 10 * MIB, 30 * MIB + 1000);
        }
        assertEquals(20 * MIB + buffer.length, fetched.get());
        assertTrue(requests.get() < 25, requests::toString);
    }

    @Test
    void aLookAtTheHeadFetchesLittle() throws IOException {
        try (ReadAheadFile file = open(0, LENGTH)) {
            read(file, 0, 100);
            read(file, 0, 64 << 10);
        }
        assertEquals(buffer.length, fetched.get());
    }

    @Test
    void rangesLargerThanTheMemoryAreFetchedOnceSideBySide() throws IOException {
        List<Long> starts = List.of(0L, 10L * MIB, 40L * MIB);
        try (ReadAheadFile file = open(0, LENGTH)) {
            file.willRead(starts.stream()
                    .map(start -> new ByteRange(start, start + 10 * MIB))
                    .toList());
            for (long done = 0; done < 10 * MIB; done += MIB / 4) {
                for (long start : starts) {
                    read(file, start + done, start + done + MIB / 4);
                }
            }
            assertEquals(0, file.heldBytes());
        }
        assertEquals(30 * MIB, fetched.get());
    }

    @Test
    void ofLaterHintsOnlyAFewPiecesAreHeld() throws IOException {
        int size = 100_000;
        try (ReadAheadFile file = open(0, LENGTH)) {
            for (long start = 0; start < 50 * MIB; start += MIB) {
                file.willRead(List.of(new ByteRange(start, start + size)));
            }
            for (long start = 0; start < 50 * MIB; start += MIB) {
                read(file, start, start + size);
                assertTrue(file.heldBytes() <= 16L * size);
            }
        }
        assertEquals(50, requests.get());
    }

    @Test
    void anyByteCanBeReadWhateverTheHints() throws IOException {
        Random random = new Random(1);
        try (ReadAheadFile file = open(0, LENGTH)) {
            for (int step = 0; step < 60; step++) {
                long start = random.nextLong(12 * MIB);
                if (step > 20 && random.nextBoolean()) {
                    file.willRead(List.of(
                            new ByteRange(start - MIB, start + MIB),
                            new ByteRange(start, start + 5),
                            new ByteRange(LENGTH - 9, LENGTH + 9),
                            new ByteRange(7, 3)));
                } else {
                    read(file, start, start + random.nextInt(MIB));
                }
            }
            assertEquals(-1, file.read(LENGTH, buffer, 0, 1));
        }
    }

    @Test
    void aClosedFileFetchesNothing() {
        ReadAheadFile file = open(0, LENGTH);
        file.close();
        assertThrows(IOException.class, () -> read(file, 0, 1));
        assertEquals(0, file.heldBytes());
    }

    @Test
    void aFailedReadCanBeRepeated() throws IOException {
        try (ReadAheadFile file = open(0, LENGTH)) {
            failing.set(true);
            assertEquals(
                    "broken",
                    assertThrows(IOException.class, () -> read(file, 0, 1)).getMessage());
            failing.set(false);
            read(file, 0, 1);
        }
    }
}
