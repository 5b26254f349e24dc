package io.rondo.engine.planned.stage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.planned.physical.Buffers;
import io.rondo.engine.planned.physical.Shares;
import io.rondo.engine.planned.physical.Shuffle;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SharesTest {
    private static Shuffle shuffle(int id, int partitions) {
        return Shuffle.of(id, 0, 0, Shuffle.Content.CHUNKS, partitions, new Buffers(0, 0, 1, 0));
    }

    @Test
    void eachSegmentIsReadOnceBesideItsWholePartitionOfTheOtherSide() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            int partitions = 2 + random.nextInt(20);
            int senders = 1 + random.nextInt(30);
            NavigableMap<Integer, long[]> reported = new TreeMap<>();
            for (int sender = 0; sender < senders; sender += 1 + seed % 3) {
                reported.put(
                        sender,
                        LongStream.range(0, partitions)
                                .map(at -> random.nextInt(at % 7 == 1 ? 900 : 3) * 10L)
                                .toArray());
            }
            long[] others =
                    random.longs(partitions, 0, 1 + random.nextInt(5000)).toArray();
            Shares shares = Shares.decode(Shares.of(0, reported, others, 1 + random.nextInt(partitions), seed % 4 > 0)
                    .encode());

            int[] reads = new int[partitions * senders];
            for (int task = 0; task < partitions; task++) {
                List<Shares.Part> parts = shares.partsOf(task, shuffle(0, partitions));
                for (Shares.Part part : parts) {
                    for (int sender = part.fromSender(); sender < Math.min(senders, part.toSender()); sender++) {
                        reads[part.partition() * senders + sender]++;
                    }
                }
                assertEquals(
                        parts.stream()
                                .map(part -> Shares.Part.whole(part.partition()))
                                .toList(),
                        shares.partsOf(task, shuffle(1, partitions)));
            }
            int[] once = new int[reads.length];
            Arrays.fill(once, 1);
            assertArrayEquals(once, reads, "seed " + seed);
        }
    }

    @Test
    void aHeavyPartitionGetsItsShareOfTheTasks() {
        long[] sent = new long[16];
        Arrays.fill(sent, 100);
        sent[5] = 1500;
        NavigableMap<Integer, long[]> reported = new TreeMap<>();
        for (int sender = 0; sender < 32; sender++) {
            reported.put(sender, sent);
        }
        Shares shares = Shares.of(0, reported, new long[16], 16, true);

        for (int task = 0; task < 16; task++) {
            long weight = shares.partsOf(task, shuffle(0, 16)).stream()
                    .mapToLong(part -> sent[part.partition()] * (Math.min(32, part.toSender()) - part.fromSender()))
                    .sum();
            assertTrue(weight <= 1.3 * 32 * 3000 / 16, task + " has " + weight);
        }
    }

    @Test
    void aBroadcastMustFitTheSmallestWorker() {
        assertEquals(50, new Buffers(0, 0, 1, 300).heapForTable(2, 6000));
        assertEquals(1000, new Buffers(0, 0, 1, 0).heapForTable(2, 6000));
    }

    @Test
    void soDoesTheHeavierOfTwo() {
        long[] sent = {7, 3};
        Shares shares = Shares.of(0, new TreeMap<>(Map.of(0, sent, 1, sent, 2, sent)), new long[2], 2, true);

        assertEquals(List.of(new Shares.Part(0, 0, 2)), shares.partsOf(0, shuffle(0, 2)));
    }

    @Test
    void tasksFollowTheWeight() {
        assertEquals(1, Shares.tasksFor(1000, 8, 16));
        assertEquals(3, Shares.tasksFor(3 << 20, 8, 16));
        assertEquals(8, Shares.tasksFor(100 << 20, 8, 16));
        assertEquals(16, Shares.tasksFor(1L << 30, 8, 16));
        assertEquals(100, Shares.tasksFor(1000, 3200, 3200));
    }

    @Test
    void evenPartitionsStayAsTheyAre() {
        assertEquals(
                List.of(),
                Shares.of(0, new TreeMap<>(Map.of(0, new long[] {10, 14, 9})), new long[3], 3, true)
                        .cuts());
    }
}
