package io.rondo.engine.executed.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** How attempts share a worker's memory. It has 1,200 bytes and four slots, so 150 bytes are guaranteed to each. */
class WorkerMemoryTest {
    private final WorkerMemory memory = new WorkerMemory(1_200, 4);

    private static int takeAll(WorkerMemory.Share share) {
        int taken = 0;
        while (share.acquire(1)) {
            taken++;
        }
        return taken;
    }

    @Test
    void aSingleAttemptGetsMoreThanAnEqualPart() {
        assertEquals(300, memory.equalShare());
        assertEquals(150 + 400, takeAll(memory.open()), "the guarantee, and two thirds of the other half");
    }

    @Test
    void eachSlotHasItsGuaranteeWhateverOthersHaveTaken() {
        for (int slot = 0; slot < 4; slot++) {
            int taken = takeAll(memory.open());
            assertTrue(taken >= 150, "slot " + slot + " got " + taken);
        }
    }

    @Test
    void returnedMemoryIsFreeForOthers() {
        WorkerMemory.Share first = memory.open();
        takeAll(first);
        first.release(550);
        assertEquals(550, takeAll(memory.open()));
        first.close();
        first.close();
        assertFalse(first.acquire(1), "the share is closed");
    }

    @Test
    void noMoreIsReleasedThanWasTaken() {
        WorkerMemory.Share share = memory.open();
        share.acquire(100);
        share.need(10);
        assertThrows(IllegalStateException.class, () -> share.release(111));
        assertThrows(IllegalStateException.class, () -> share.release(-1));
        assertThrows(IllegalStateException.class, () -> share.releaseNeeded(11));
        assertEquals(550 - 110, takeAll(share));
    }

    @Test
    void aClosedShareTakesNothingAndHasNothingToRelease() {
        WorkerMemory.Share share = memory.open();
        share.need(100);
        share.close();
        share.release(100);
        share.releaseNeeded(100);
        assertThrows(IllegalStateException.class, () -> share.need(1));
        assertEquals(550, takeAll(memory.open()));
    }

    @Test
    void aConnectorReleasesItsBufferOnce() {
        WorkerMemory.Share share = memory.open();
        ConnectorMemory connectors = ConnectorMemory.use(share, () -> {});
        try (connectors) {
            ConnectorMemory.reserve(50);
            Runnable release = ConnectorMemory.reserve(100);
            release.run();
            release.run();
        }
        assertEquals(500, takeAll(share));
    }

    @Test
    void keptOutputsAreRevokedWithoutOtherData() {
        WorkerMemory.Share running = memory.open();
        running.register(() -> fail("it is no kept output"));
        WorkerMemory.Share kept = memory.ofKeptOutputs();
        for (int bytes : List.of(50, 70)) {
            assertTrue(kept.acquire(bytes));
            kept.register(() -> kept.release(bytes));
        }
        assertTrue(memory.keepsOutputs());
        memory.revokeKeptOutputs(() -> {});
        assertFalse(memory.keepsOutputs());
    }

    @Test
    void neededMemoryIsTakenEvenIfNoneIsFree() {
        WorkerMemory.Share first = memory.open();
        first.need(1_000);
        assertFalse(first.acquire(1));
        WorkerMemory.Share second = memory.open();
        assertEquals(150, takeAll(second));
        first.close();
        assertTrue(second.acquire(300));
    }

    @Test
    void fourAttemptsNeverTakeMoreThanTheTotal() {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        WorkerMemory.Share[] shares = new WorkerMemory.Share[4];
        List<List<Integer>> held = new ArrayList<>();
        for (int slot = 0; slot < shares.length; slot++) {
            shares[slot] = memory.open();
            held.add(new ArrayList<>());
        }
        for (int step = 0; step < 20_000; step++) {
            int slot = random.nextInt(shares.length);
            List<Integer> mine = held.get(slot);
            int bytes = random.nextInt(200);
            if (random.nextInt(50) == 0) {
                shares[slot].close();
                shares[slot] = memory.open();
                mine.clear();
            } else if (!mine.isEmpty() && random.nextInt(3) == 0) {
                shares[slot].release(mine.remove(random.nextInt(mine.size())));
            } else if (shares[slot].acquire(bytes)) {
                mine.add(bytes);
            }
            long all = held.stream()
                    .flatMap(List::stream)
                    .mapToLong(Integer::longValue)
                    .sum();
            assertTrue(all <= 1_200, "-Drondo.seed=" + seed + ": " + all + " bytes at step " + step);
        }
    }

    @Test
    void aTableCountsOnceUntilItsLastAttemptEndsAndMayTakeTheGuarantees() {
        WorkerMemory.Share first = memory.open();
        WorkerMemory.Share second = memory.open();
        first.pin("table", 500, () -> {});
        second.pin("table", 1_100, () -> {});
        first.close();
        assertEquals(100, takeAll(second));
        second.close();
        assertEquals(550, takeAll(memory.open()));
    }

    @Test
    void aTableRevokesTheOldestDataAndNoMoreThanItNeeds() {
        List<Integer> revoked = new ArrayList<>();
        for (int number : List.of(1, 2, 3)) {
            WorkerMemory.Share share = memory.open();
            share.need(400);
            share.register(() -> {
                revoked.add(number);
                share.release(400);
            });
        }
        memory.open().pin("small", 100, () -> {});
        assertEquals(List.of(), revoked);
        memory.open().pin("large", 600, () -> {});
        assertEquals(List.of(1, 2), revoked);
    }
}
