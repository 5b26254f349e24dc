package io.rondo.dfs.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.Rounds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How evenly the chunks of one file are spread over the nodes, for rings with different histories. */
@Tag("slow")
class SlotChooserTest {
    private static final int LENGTH = 160;
    private static final int NODES = 20;
    /** How many random rings of each kind are tested. */
    private static final int RINGS = Integer.getInteger("rondo.rings", 1);
    /** The distance between the first slots of the tested files. */
    private static final int STEP = Integer.getInteger("rondo.step", 401);

    /** Outside {@code .ci/full}, only one in so many of those files is written on a random ring. */
    private static final int SPARSER = Rounds.of(5, 1);

    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final double ROUNDED = 0.02;

    /** How far nodes are above and below their share of a file, in replicas. */
    private record Distance(double ahead, double behind) {
        static final Distance NONE = new Distance(0, 0);

        static Distance of(SlotTable table, List<Integer> slots) {
            ReplicaCounts counts = new ReplicaCounts(table);
            slots.forEach(counts::add);
            return new Distance(counts.mostAhead(), counts.mostBehind());
        }

        Distance or(Distance other) {
            return new Distance(Math.max(ahead, other.ahead), Math.max(behind, other.behind));
        }

        double most() {
            return Math.max(ahead, behind);
        }
    }

    private static List<Integer> written(SlotTable table, int start, int length) {
        return continued(table, start, List.of(), length);
    }

    private static List<Integer> continued(SlotTable table, int start, List<Integer> before, int more) {
        SlotChooser file = new SlotChooser(start, before);
        List<Integer> slots = new ArrayList<>(before);
        for (int i = 0; i < more; i++) {
            slots.add(file.next(table));
            file.take(slots.get(slots.size() - 1));
        }
        return slots;
    }

    /** The largest distance of files whose first slots are {@code step} apart. */
    private static Distance spread(SlotTable table, int length, int step) {
        Distance most = Distance.NONE;
        for (int start = 0; start < SlotTable.SLOTS; start += step) {
            most = most.or(Distance.of(table, written(table, start, length)));
        }
        return most;
    }

    /** Rings of twenty nodes with different histories. */
    private static Map<String, SlotTable> rings(long seed, int racks, int maxWeight) {
        Map<String, SlotTable> rings = new LinkedHashMap<>();
        rings.put(
                "laid at once",
                new SimulatedRing(seed, racks, maxWeight).addAtOnce(NODES).table());
        rings.put(
                "grown from one",
                new SimulatedRing(seed, racks, maxWeight).growTo(NODES).table());
        rings.put(
                "grown from three",
                new SimulatedRing(seed, racks, maxWeight)
                        .addAtOnce(3)
                        .growTo(NODES)
                        .table());
        rings.put(
                "shrunk from thirty",
                new SimulatedRing(seed, racks, maxWeight)
                        .addAtOnce(30)
                        .shrinkTo(NODES)
                        .table());
        rings.put(
                "grown, changed and grown",
                new SimulatedRing(seed, racks, maxWeight)
                        .growTo(10)
                        .churn(30)
                        .shrinkTo(NODES)
                        .growTo(NODES)
                        .table());
        return rings;
    }

    private static void requireWithin(double within, double inTwoRacks, int maxWeight, int step) {
        for (long seed = SEED; seed < SEED + RINGS; seed++) {
            int racks = 1 + (int) Math.floorMod(seed, 4L);
            double most = racks == 2 ? inTwoRacks : within;
            System.out.println("seed " + seed + ", racks " + racks);
            for (Map.Entry<String, SlotTable> ring :
                    rings(seed, racks, maxWeight).entrySet()) {
                Distance distance = spread(ring.getValue(), LENGTH, step);
                assertTrue(distance.most() <= most + ROUNDED, "seed " + seed + ", " + ring.getKey() + ": " + distance);
            }
        }
    }

    /**
     * The distance is nearly always below one, see the next test; but choosing slots chunk by chunk cannot guarantee
     * that for every ring.
     */
    @Test
    @Tag("full")
    void aFileOf160ChunksIsSpreadWithinTwoChunksOnAnyRing() {
        requireWithin(2, 2, 1, SPARSER * STEP);
    }

    @Test
    void inARingThatGrewByTwentyJoinsAFileOf160ChunksIsSpreadWithinOneChunk() {
        for (int racks = 1; racks <= 3; racks++) {
            Distance distance =
                    spread(new SimulatedRing(racks, racks, 1).growTo(NODES).table(), LENGTH, STEP);
            assertTrue(distance.most() <= 1 + ROUNDED, racks + " racks: " + distance);
        }
    }

    /**
     * A share by weight is not a whole number of chunks, so a distance of one cannot be reached. With two racks of
     * different weight few slots may suit a file: the limit there is three, though mostly two is reached.
     */
    @Test
    @Tag("full")
    void aFileOf160ChunksIsSpreadByWeightWithinTwoOrThreeChunksOnAnyRing() {
        requireWithin(2, 3, 3, 3 * SPARSER * STEP);
    }

    /** This history of joins and leaves keeps the racks apart, but leaves 160 neighbouring slots without some nodes. */
    @Test
    @Tag("full")
    void ifNeighbouringSlotsLackNodesOtherSlotsAreUsed() {
        SlotTable table = new SimulatedRing(3, 2, 3)
                .growTo(10)
                .churn(30)
                .shrinkTo(NODES)
                .growTo(NODES)
                .table();
        Distance neighbours = Distance.NONE;
        for (int start = 0; start < SlotTable.SLOTS; start += STEP) {
            int from = start;
            neighbours = neighbours.or(Distance.of(
                    table,
                    IntStream.range(0, LENGTH)
                            .mapToObj(i -> (from + i) % SlotTable.SLOTS)
                            .toList()));
        }
        assertTrue(neighbours.most() > 20, "neighbours are even: " + neighbours);
        Distance file = spread(table, LENGTH, 16 * STEP);
        assertTrue(file.most() < 2, file.toString());
    }

    @Test
    void aFileIsSpreadEvenlyAlthoughTheRingGrowsMeanwhile() {
        SimulatedRing ring = new SimulatedRing(SEED, 1, 1).addAtOnce(3).growTo(NODES - 1);
        SlotTable before = ring.table();
        SlotTable after = ring.growTo(NODES).table();
        for (int start = 0; start < SlotTable.SLOTS; start += STEP) {
            List<Integer> begun = written(before, start, LENGTH / 2);
            Distance distance = Distance.of(after, continued(after, start, begun, LENGTH / 2));
            assertTrue(distance.most() < 2, "seed " + SEED + ": " + distance);
        }
    }

    /** Written chunks keep their slots, so joins make the file about as uneven as neighbouring slots are. */
    @Test
    void aFileWrittenBeforeTenJoinsIsSpreadWithinSixChunksAfterThem() {
        SimulatedRing ring = new SimulatedRing(1, 1, 1).growTo(NODES / 2);
        SlotTable then = ring.table();
        SlotTable now = ring.growTo(NODES).table();
        for (int start = 0; start < SlotTable.SLOTS; start += STEP) {
            Distance distance = Distance.of(now, written(then, start, LENGTH));
            assertTrue(distance.most() <= 6 + ROUNDED, distance.toString());
        }
    }

    /** A short file is most even on heavy nodes, whose share grows fastest. The chooser must not prefer them. */
    @Test
    @Tag("full")
    void manyShortFilesFillNodesByWeight() {
        SlotTable table = new SimulatedRing(2, 1, 3).addAtOnce(3).growTo(NODES).table();
        for (int length : new int[] {2, 5, 8}) {
            ReplicaCounts all = new ReplicaCounts(table);
            for (int start = 0; start < SlotTable.SLOTS; start += 2) {
                SlotChooser file = new SlotChooser(start, all);
                for (int i = 0; i < length; i++) {
                    int slot = file.next(table);
                    file.take(slot);
                    all.add(slot);
                }
            }
            double mean = (double) SlotTable.SLOTS / 2 * length * SimulatedRing.REPLICAS / NODES;
            assertTrue(all.mostAhead() <= 0.07 * mean, "of " + length + ": " + all.mostAhead() / mean);
        }
    }

    @Test
    void anAppendUsesTheSlotsThatTheFirstWriterWouldHaveUsed() {
        SlotTable table = new SimulatedRing(SEED, 3, 3).growTo(NODES).table();
        for (int start = 0; start < SlotTable.SLOTS; start += 1000) {
            List<Integer> half = written(table, start, LENGTH / 2);
            assertEquals(written(table, start, LENGTH), continued(table, start, half, LENGTH / 2));
        }
    }

    @Test
    void aFileUsesAllSlotsBeforeItUsesOneTwice() {
        SlotTable table = new SimulatedRing(SEED, 1, 1).growTo(4).table();
        List<Integer> slots = written(table, 16_000, SlotTable.SLOTS + 100);
        assertEquals(SlotTable.SLOTS, new HashSet<>(slots.subList(0, SlotTable.SLOTS)).size());
        assertEquals(100, new HashSet<>(slots.subList(SlotTable.SLOTS, slots.size())).size());
    }

    /** The table is empty until a node reports, and its owners may be unknown. */
    @Test
    void withoutOwnersConsecutiveSlotsAreUsed() {
        SlotTable unknown = SlotTable.ofUnknownOwners(
                1, new SimulatedRing(SEED, 1, 1).addAtOnce(3).table().nodes());
        for (SlotTable table : List.of(SlotTable.EMPTY, unknown)) {
            assertEquals(List.of(16_382, 16_383, 0, 1), written(table, 16_382, 4));
        }
    }
}
