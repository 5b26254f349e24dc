package io.rondo.engine.executed.segment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.TestSegments.Pair;
import io.rondo.engine.planned.stage.JobLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments are read as they were written, and any damage is detected. */
class SegmentTest {
    private static List<Pair> pairs(Random random, int count, int longestValue) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] key = new byte[random.nextInt(14)];
            for (int j = 0; j < key.length; j++) {
                key[j] = (byte) (random.nextInt(3) - 1);
            }
            byte[] value = new byte[random.nextInt(longestValue)];
            random.nextBytes(value);
            pairs.add(new Pair(key, value));
        }
        pairs.sort((a, b) -> Arrays.compareUnsigned(a.key(), b.key()));
        return pairs;
    }

    private static List<Pair> read(byte[] segment) throws IOException {
        return Pair.allOf(TestSegments.source(segment));
    }

    private static void check(byte[] segment) throws IOException {
        SegmentCheck.check(new ByteArrayInputStream(segment));
    }

    private static void assertDamaged(byte[] segment, String how) {
        IOException read = assertThrows(IOException.class, () -> read(segment), how);
        assertTrue(read.getMessage().startsWith("damaged segment"), read::toString);
        IOException checked = assertThrows(IOException.class, () -> check(segment), how);
        assertTrue(checked.getMessage().startsWith("damaged segment"), checked::toString);
    }

    @Property(tries = 100)
    void recordsAreReadBackAsTheyWereWritten(
            @ForAll long seed,
            @ForAll @IntRange(max = 2_000) int records,
            @ForAll @IntRange(min = 1, max = 200) int longestValue)
            throws IOException {
        List<Pair> pairs = pairs(new Random(seed), records, longestValue);
        byte[] segment = TestSegments.segment(pairs);
        assertEquals(pairs, read(segment));
        check(segment);
    }

    @Test
    void recordsLargerThanAPageAreReadBack() throws IOException {
        byte[] large = new byte[3 * PagedBytes.PAGE];
        new Random(1).nextBytes(large);
        List<Pair> pairs = List.of(
                new Pair(new byte[0], new byte[0]),
                new Pair(new byte[300_000], large),
                new Pair(new byte[300_001], new byte[0]),
                new Pair(new byte[] {1}, new byte[] {2}));
        assertEquals(pairs, read(TestSegments.segment(pairs)));
    }

    @Property(tries = 5)
    void everyFlippedBitIsNoticed(@ForAll long seed, @ForAll @IntRange(max = 30) int records) {
        byte[] segment = TestSegments.segment(pairs(new Random(seed), records, 20));
        for (int bit = 0; bit < 8 * segment.length; bit++) {
            byte[] damaged = segment.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertDamaged(damaged, "bit " + bit);
        }
    }

    @Property(tries = 10)
    void everyCutAndEveryAdditionIsNoticed(@ForAll long seed, @ForAll @IntRange(max = 30) int records) {
        byte[] segment = TestSegments.segment(pairs(new Random(seed), records, 20));
        for (int length = 0; length < segment.length; length++) {
            assertDamaged(Arrays.copyOf(segment, length), "cut at " + length);
        }
        assertDamaged(Arrays.copyOf(segment, segment.length + 1), "one byte more");
    }

    @Test
    void aSegmentOfAnUnknownFormatIsRefused() {
        for (int length : new int[] {0, 10}) {
            byte[] segment = TestSegments.block(new byte[length], JobLevel.CURRENT + 1);
            String message =
                    assertThrows(IOException.class, () -> read(segment)).getMessage();
            assertTrue(message.contains("format of feature level " + (JobLevel.CURRENT + 1)), message);
            assertEquals(
                    message,
                    assertThrows(IOException.class, () -> check(segment)).getMessage());
        }
    }

    @Test
    void damageInALaterBlockIsNoticed() throws IOException {
        Random random = new Random(1);
        byte[] segment = TestSegments.segment(pairs(random, 20_000, 20));
        assertTrue(segment.length > 2 * PagedBytes.PAGE);
        assertEquals(20_000, read(segment).size());
        for (int i = 0; i < 100; i++) {
            byte[] damaged = segment.clone();
            damaged[random.nextInt(segment.length)] ^= (byte) (1 << random.nextInt(8));
            assertDamaged(damaged, "try " + i);
            assertDamaged(Arrays.copyOf(segment, random.nextInt(segment.length)), "cut in try " + i);
        }
    }

    /** Blocks in the wrong place still have correct checksums of their own. */
    @Test
    void blocksThatAreMissingRepeatedOrSwappedAreNoticed() throws IOException {
        byte[] segment = TestSegments.segment(pairs(new Random(2), 20_000, 20));
        List<byte[]> blocks = new ArrayList<>();
        int at = 0;
        for (int length = bodyLength(segment, at); length > 0; length = bodyLength(segment, at)) {
            blocks.add(Arrays.copyOfRange(segment, at, at + SegmentHeader.BYTES + length));
            at += SegmentHeader.BYTES + length;
        }
        byte[] end = Arrays.copyOfRange(segment, at, segment.length);
        assertTrue(blocks.size() > 2);
        List<byte[]> missing = new ArrayList<>(blocks);
        missing.remove(1);
        List<byte[]> repeated = new ArrayList<>(blocks);
        repeated.add(1, blocks.get(1));
        List<byte[]> swapped = new ArrayList<>(blocks);
        swapped.set(0, blocks.get(1));
        swapped.set(1, blocks.get(0));
        assertEquals(20_000, read(joined(blocks, end)).size());
        assertDamaged(joined(missing, end), "missing");
        assertDamaged(joined(repeated, end), "repeated");
        assertDamaged(joined(swapped, end), "swapped");
    }

    private static int bodyLength(byte[] segment, int at) {
        return ByteBuffer.wrap(segment).getInt(at);
    }

    private static byte[] joined(List<byte[]> blocks, byte[] end) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        blocks.forEach(bytes::writeBytes);
        bytes.writeBytes(end);
        return bytes.toByteArray();
    }

    /**
     * A length is used only after its own checksum was verified, so a wrong one causes neither a large allocation nor
     * an endless read.
     */
    @Property(tries = 31)
    void aFlippedBitInALengthIsNoticedBeforeTheLengthIsUsed(@ForAll @IntRange(min = 0, max = 30) int bit)
            throws IOException {
        byte[] start = Arrays.copyOf(TestSegments.segment(pairs(new Random(3), 10_000, 20)), 64);
        start[3 - bit / 8] ^= (byte) (1 << bit % 8);
        Endless forCursor = new Endless(start);
        try (SegmentCursor cursor = new SegmentCursor(TestSegments.source(Long.MAX_VALUE, forCursor))) {
            assertThrows(IOException.class, () -> cursor.next(new ByteView()));
        }
        assertEquals(SegmentHeader.BYTES, forCursor.read);
        Endless forCheck = new Endless(start);
        assertThrows(IOException.class, () -> SegmentCheck.check(forCheck));
        assertEquals(SegmentHeader.BYTES, forCheck.read);
    }

    /** Starts with the given bytes and continues with zeros forever. */
    private static final class Endless extends InputStream {
        private final byte[] start;
        private int read;

        Endless(byte[] start) {
            this.start = start;
        }

        @Override
        public int read() {
            return read < start.length ? start[read++] & 0xFF : 0 * read++;
        }
    }

    /** Arbitrary bytes as chunks, in blocks with correct checksums. */
    @Property(tries = 500)
    void aBlockOfArbitraryBytesIsReadOrRefused(@ForAll byte[] body) throws IOException {
        if (body.length == 0) {
            return;
        }
        byte[] segment = TestSegments.block(body, SegmentHeader.FORMAT);
        try (SegmentCursor cursor = new SegmentCursor(TestSegments.source(segment))) {
            for (ByteView chunk = new ByteView(); cursor.next(chunk); ) {
                assertArrayEquals(body, chunk.copy());
            }
            assertFalse(true, "the segment has no end");
        } catch (IOException e) {
            assertTrue(e.getMessage().startsWith("damaged segment"), e::toString);
        }
    }

    @Test
    void bucketsComeInOrderFromMemoryAndFilesWhileFewSegmentsAreOpen(@TempDir Path scratch) throws IOException {
        Random random = new Random(4);
        for (long memory : new long[] {0, 1 << 20, 1 << 30}) {
            WorkerMemory.Share share = new WorkerMemory(memory, 1).open();
            Map<Integer, List<ByteView>> expected = new TreeMap<>();
            List<SegmentSource> segments = new ArrayList<>();
            int[] open = new int[1];
            try (PagedBytes bytes = new PagedBytes(share, scratch)) {
                for (int segment = 0; segment < 20; segment++) {
                    SegmentWriter writer = new SegmentWriter(bytes);
                    for (int chunks = random.nextInt(10); chunks > 0; chunks--) {
                        byte[] chunk = new byte[8 + random.nextInt(chunks == 1 ? 300_000 : 9_000)];
                        random.nextBytes(chunk);
                        chunk[0] = 1;
                        int bucket = 3 * random.nextInt(6);
                        expected.computeIfAbsent(bucket, first -> new ArrayList<>())
                                .add(new ByteView(chunk));
                        writer.write(bucket, new ByteView(chunk));
                    }
                    segments.add(counting(writer.end().source(), open));
                }
                bytes.seal();
                assertEquals(memory < 1 << 30, bytes.inFile() > 0);
                try (BucketReader reader = new BucketReader(segments, 3)) {
                    for (var bucket : expected.entrySet()) {
                        for (ByteView chunk : bucket.getValue()) {
                            assertTrue(reader.next() && open[0] <= 4);
                            assertEquals(bucket.getKey(), reader.bucket());
                            assertEquals(chunk, reader.chunk());
                        }
                    }
                    assertFalse(reader.next());
                }
            }
            assertEquals(0, open[0] + TestSegments.files(scratch));
            assertTrue(share.acquire(memory * 3 / 4), "the pages were returned");
        }
    }

    private static SegmentSource counting(SegmentSource source, int[] open) {
        return new SegmentSource.Opened(source.length(), () -> {
            open[0]++;
            return new FilterInputStream(source.open()) {
                @Override
                public void close() throws IOException {
                    open[0]--;
                    super.close();
                }
            };
        });
    }
}
