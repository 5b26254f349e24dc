package io.rondo.engine.executed.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.Descending;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** How the partition of a key is chosen. */
class ShuffleShapeTest {
    record Reading(@Descending String station, int day) {}

    private static Reading random(Random random) {
        return new Reading("s".repeat(random.nextInt(3)) + random.nextInt(6), random.nextInt(9) - 4);
    }

    private static ShuffleShape<Reading, Long> shape(Codec<Reading> keys, List<byte[]> boundaries, int partitions) {
        return new ShuffleShape<>(
                keys, Codecs.value(Long.class), Optional.empty(), Optional.empty(), boundaries, partitions);
    }

    /**
     * Boundaries as a sample gives them: ascending, distinct, and whole keys, not only the part that determines the
     * group.
     */
    private static List<byte[]> boundaries(Codec<Reading> keys, Random random, int partitions) {
        List<byte[]> bounds = new ArrayList<>();
        for (int i = 1; i < partitions; i++) {
            bounds.add(TestSegments.encode(keys, random(random)));
        }
        bounds.sort(Arrays::compareUnsigned);
        for (int i = bounds.size() - 1; i > 0; i--) {
            if (Arrays.equals(bounds.get(i), bounds.get(i - 1))) {
                bounds.remove(i);
            }
        }
        return bounds;
    }

    private static boolean sameGroup(Codec<Reading> keys, byte[] a, byte[] b) {
        return Arrays.equals(
                Arrays.copyOf(a, keys.groupLength(a, 0, a.length)), Arrays.copyOf(b, keys.groupLength(b, 0, b.length)));
    }

    @Property(tries = 300)
    void aTotalOrderNeverSplitsAGroupAndKeepsPartitionsInOrder(
            @ForAll long seed, @ForAll @IntRange(min = 2, max = 9) int partitions, @ForAll boolean grouped) {
        Random random = new Random(seed);
        Codec<Reading> whole = Codecs.key(Reading.class);
        Codec<Reading> keys = grouped ? Codecs.grouped(whole, List.of("station")) : whole;
        ShuffleShape<Reading, Long> shape = shape(keys, boundaries(keys, random, partitions), partitions);
        List<byte[]> sorted = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            sorted.add(TestSegments.encode(keys, random(random)));
        }
        sorted.sort(Arrays::compareUnsigned);
        int before = 0;
        for (int i = 0; i < sorted.size(); i++) {
            byte[] key = sorted.get(i);
            int partition = shape.partition(key, 0, key.length);
            assertTrue(before <= partition && partition < partitions, "partitions ascend with keys");
            if (i > 0 && sameGroup(keys, sorted.get(i - 1), key)) {
                assertEquals(before, partition, "a group stays together");
            }
            before = partition;
        }
    }

    @Property(tries = 300)
    void hashedKeysOfAGroupGoToOnePartition(@ForAll long seed, @ForAll @IntRange(min = 1, max = 9) int partitions) {
        Random random = new Random(seed);
        Codec<Reading> keys = Codecs.grouped(Codecs.key(Reading.class), List.of("station"));
        ShuffleShape<Reading, Long> shape = shape(keys, List.of(), partitions);
        Reading first = random(random);
        byte[] a = TestSegments.encode(keys, first);
        byte[] b = TestSegments.encode(keys, new Reading(first.station(), random.nextInt()));
        int partition = shape.partition(a, 0, a.length);
        assertTrue(partition >= 0 && partition < partitions);
        assertEquals(partition, shape.partition(b, 0, b.length));
    }

    @Test
    void aPartitionerThatDividesAGroupIsNoticed() {
        Codec<Reading> keys = Codecs.grouped(Codecs.key(Reading.class), List.of("station"));
        ShuffleShape<Reading, Long> shape = new ShuffleShape<>(
                keys,
                Codecs.value(Long.class),
                Optional.empty(),
                Optional.of((key, partitions) -> Math.floorMod(key.hashCode(), partitions)),
                List.of(),
                2);
        byte[] first = TestSegments.encode(keys, new Reading("Oslo", 1));
        byte[] second = TestSegments.encode(keys, new Reading("Oslo", 2));
        shape.partition(first, 0, first.length);
        IllegalStateException refused =
                assertThrows(IllegalStateException.class, () -> shape.partition(second, 0, second.length));
        assertTrue(refused.getMessage().contains("groupBy"), refused.getMessage());
    }

    /** As {@code hashCode()} of an enum does. */
    @Test
    void aPartitionerWhoseChoiceChangesIsNoticed() {
        AtomicInteger inThisJvm = new AtomicInteger();
        ShuffleShape<String, Long> shape = new ShuffleShape<>(
                Codecs.key(String.class),
                Codecs.value(Long.class),
                Optional.empty(),
                Optional.of((key, partitions) -> inThisJvm.get()),
                List.of(),
                2);
        shape.requirePartition(0, "a");
        inThisJvm.set(1);
        assertThrows(IllegalStateException.class, () -> shape.requirePartition(0, "a"));
    }
}
