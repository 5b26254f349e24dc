package io.rondo.worker.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.executed.resources.WorkerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The gate's decisions on a simulated heap of 256 MiB, of which 179 are usable. Two threads are trusted in it. */
class HeapGateTest {
    private static final long MIB = 1 << 20;
    private static final long LOOK_MILLIS = 50;

    private final SimulatedHeap heap = new SimulatedHeap();
    private final List<Attempt> attempts = new ArrayList<>();
    private final WorkerMemory account = new WorkerMemory(100 * MIB, 2);
    private final StageLimit stage = new StageLimit(Integer.MAX_VALUE);
    private long millis;
    private final HeapGate gate = new HeapGate(heap, () -> TimeUnit.MILLISECONDS.toNanos(millis), false);

    /** Holds what is common, what each running thread needs, and garbage until it is collected as a whole. */
    private final class SimulatedHeap implements Heap {
        long common = 10 * MIB;
        long garbage;
        long collections;
        long pausedMillis;
        int forced;

        @Override
        public long max() {
            return 256 * MIB;
        }

        @Override
        public long used() {
            return common
                    + garbage
                    + attempts.stream().mapToLong(Attempt::bytes).sum();
        }

        @Override
        public long retained() {
            return used();
        }

        @Override
        public long collections() {
            return collections;
        }

        @Override
        public long pausedMillis() {
            return pausedMillis;
        }

        @Override
        public void collect() {
            garbage = 0;
            forced++;
        }
    }

    private final class Attempt implements HeapGate.Tenant {
        final long bytesPerThread;
        final HeapGate.Pass pass;
        WorkerMemory.Share share;
        int idleCores;
        int lentThreads;
        long steps;
        long stepsPerLook = 1_000;
        long buffer;
        boolean working;
        boolean reserved;
        boolean evicted;
        boolean abandoned;

        Attempt(long mibPerThread, StageLimit ofStage) {
            this.bytesPerThread = mibPerThread * MIB;
            this.pass = gate.join(this, ofStage, account);
            attempts.add(this);
        }

        long bytes() {
            return working ? bytesPerThread * (1 + lentThreads) : 0;
        }

        void work() {
            if (!working && pass.isAdmitted()) {
                working = true;
                share = account.open();
                pass.works(share);
            } else if (working && !reserved) { // a writer takes its buffer with its first record
                reserved = true;
                share.need(buffer);
            }
            if (working) {
                int cores = pass.lentCores();
                lentThreads = Math.max(lentThreads, cores == 0 ? 0 : cores + 1);
                steps += stepsPerLook;
            }
        }

        void end() {
            attempts.remove(this);
            pass.close();
        }

        @Override
        public long steps() {
            return steps;
        }

        @Override
        public int lentCores() {
            return idleCores;
        }

        @Override
        public int lentThreads() {
            return lentThreads;
        }

        @Override
        public boolean cancelled() {
            return evicted;
        }

        @Override
        public void checkCancelled() {}

        @Override
        public void evict(OutOfMemoryError cause) {
            evicted = true;
        }

        @Override
        public void abandon() {
            abandoned = true;
        }
    }

    private List<Attempt> tasks(int count, long mibEach) {
        return IntStream.range(0, count)
                .mapToObj(task -> new Attempt(mibEach, stage))
                .toList();
    }

    /** The account has room for the buffers of two. */
    private List<Attempt> writers(int count, StageLimit ofStage) {
        List<Attempt> writers = IntStream.range(0, count)
                .mapToObj(task -> new Attempt(1, ofStage))
                .toList();
        writers.forEach(writer -> writer.buffer = 40 * MIB);
        return writers;
    }

    /** @param paused the part of the time that the collector takes */
    private void run(double seconds, double paused) {
        for (long end = millis + (long) (seconds * 1000); millis < end; ) {
            attempts.forEach(Attempt::work);
            millis += LOOK_MILLIS;
            heap.collections++;
            heap.pausedMillis += Math.round(LOOK_MILLIS * paused);
            gate.look();
        }
    }

    private long admitted() {
        return attempts.stream().filter(attempt -> attempt.pass.isAdmitted()).count();
    }

    @Test
    void smallTasksJoinInRoundsUntilAllRun() {
        tasks(40, 1);
        assertEquals(2, admitted());
        run(0.2, 0);
        assertEquals(4, admitted());
        run(3, 0);
        assertEquals(40, admitted());
        assertEquals(0, heap.forced);
    }

    @Test
    void onlyAsManyTasksJoinAsFitAndTheOthersFollowInTheirOrder() {
        List<Attempt> tasks = tasks(8, 50);
        run(10, 0);
        assertEquals(3, admitted());
        tasks.get(0).end();
        assertTrue(tasks.get(3).pass.isAdmitted());
        assertFalse(tasks.get(4).pass.isAdmitted());
    }

    @Test
    void buffersCountBeforeTheyAreFilled() {
        writers(12, stage);
        run(10, 0);
        assertEquals(2, admitted());
    }

    @Test
    void buffersStillCountWhileTheirTasksCommit() {
        List<Attempt> writers = writers(12, stage);
        run(1, 0);
        writers.subList(0, 2).forEach(task -> task.share.releaseNeeded(task.buffer));
        run(1, 0);
        assertEquals(2, admitted());
    }

    @Test
    void theBuffersOfAllStagesCountTogether() {
        StageLimit other = new StageLimit(Integer.MAX_VALUE);
        Attempt earlier = writers(1, other).get(0);
        run(0.2, 0);
        earlier.share.close();
        earlier.end();
        List<Attempt> committing = writers(2, stage);
        writers(2, other);
        run(1, 0);
        committing.forEach(task -> task.share.releaseNeeded(task.buffer));
        run(1, 0);
        assertEquals(2, admitted());
    }

    @Test
    void tasksWithoutBuffersAndWritersDoNotKeepEachOtherOut() {
        StageLimit writing = new StageLimit(Integer.MAX_VALUE);
        writers(1, writing);
        tasks(12, 1);
        List<Attempt> later = writers(2, writing);
        run(3, 0);
        assertEquals(14, admitted());
        assertFalse(later.get(1).pass.isAdmitted());
    }

    @Test
    void writersOfTheNextStageDoNotJoinOnTheProofOfTheFirst() {
        List<Attempt> light = tasks(10, 1);
        writers(10, new StageLimit(Integer.MAX_VALUE));
        while (admitted() < light.size()) {
            run(0.05, 0);
        }
        light.forEach(Attempt::end);
        run(3, 0);
        assertEquals(2, admitted());
    }

    @Test
    void whatOneStageHasProvenDoesNotHoldForTheNext() {
        List<Attempt> light = tasks(20, 1);
        run(3, 0);
        light.stream().skip(1).forEach(Attempt::end);
        StageLimit next = new StageLimit(Integer.MAX_VALUE);
        IntStream.range(0, 20).forEach(task -> new Attempt(50, next));
        assertEquals(2, admitted());
    }

    @Test
    void garbageKeepsNoTaskOutForLong() {
        tasks(8, 1);
        heap.garbage = 170 * MIB;
        run(5, 0);
        assertEquals(8, admitted());
        assertEquals(1, heap.forced);
    }

    @Test
    void aTableForEachThreadKeepsThreadsOutAndASharedOneDoesNot() {
        Attempt copying = new Attempt(100, stage);
        copying.work();
        copying.idleCores = 15;
        copying.pass.copiesInstances();
        run(60, 0);
        assertEquals(0, copying.lentThreads);
        assertTrue(heap.forced <= 6, "the pause between its own collections doubles");
        copying.end();

        Attempt sharing = new Attempt(0, stage);
        sharing.idleCores = 15;
        heap.common += 100 * MIB;
        sharing.pass.madeSharedObject();
        run(3, 0);
        assertEquals(16, sharing.lentThreads);
    }

    @Test
    void reducersThatFetchDoNotKeepOutTheMapsThatTheyWaitFor() {
        StageLimit alone = new StageLimit(1);
        Attempt reducer = new Attempt(1, alone);
        Attempt secondReducer = new Attempt(1, alone);
        Attempt map = new Attempt(1, stage);
        assertFalse(map.pass.isAdmitted());
        reducer.pass.fetches(true);
        assertFalse(map.pass.isAdmitted());
        run(0.3, 0);
        assertTrue(map.pass.isAdmitted());
        assertFalse(secondReducer.pass.isAdmitted());
    }

    @Test
    void aTaskThatRunsOutOfMemoryIsRepeatedWithFewerBesideItAndAtLastAlone() {
        List<Long> crowds = new ArrayList<>();
        for (boolean repeated = true; repeated; ) {
            List<Attempt> tasks = tasks(8, 1);
            tasks.forEach(task -> task.idleCores = crowds.size() == 3 ? 7 : 0);
            run(3, 0);
            crowds.add(admitted() + tasks.get(0).lentThreads);
            repeated = tasks.get(0).pass.makeRoom();
            assertEquals(repeated, tasks.get(0).pass.makeRoom());
            tasks.forEach(Attempt::end);
        }
        assertEquals(List.of(8L, 4L, 2L, 1L), crowds);
    }

    @Test
    void aTaskThatRunsOutOfMemoryBesideKeptOutputsIsRepeatedOnceWithoutThem() {
        assertTrue(account.ofKeptOutputs().acquire(MIB));
        Attempt first = new Attempt(1, stage);
        assertFalse(first.pass.isStarved());
        assertTrue(first.pass.makeRoom());
        first.end();
        Attempt second = new Attempt(1, stage);
        assertTrue(second.pass.isStarved());
        assertFalse(second.pass.makeRoom());
    }

    @Test
    void lentThreadsStepBackWhenTheCollectorTakesHalfTheTime() {
        Attempt task = new Attempt(1, stage);
        task.idleCores = 7;
        run(3, 0);
        assertEquals(7, task.pass.lentCores());
        heap.common = 200 * MIB;
        run(5, 0.6);
        assertEquals(0, task.pass.lentCores());
        assertFalse(task.evicted);
    }

    @Test
    void theYoungestOfTwoTasksIsEvictedFromAThrashingHeap() {
        List<Attempt> tasks = tasks(3, 110);
        run(3, 1);
        assertEquals(
                List.of(false, true, false),
                tasks.stream().map(task -> task.evicted).toList());
        assertFalse(tasks.get(2).pass.isAdmitted());
        assertTrue(tasks.get(1).pass.makeRoom());
        tasks.get(1).end();
        run(3, 0);
        assertFalse(tasks.get(2).pass.isAdmitted());
    }

    @Test
    void aTightTaskThatGetsOnIsLeftAlone() {
        Attempt task = new Attempt(220, stage);
        run(5, 0);
        task.stepsPerLook = 5;
        run(600, 1);
        assertFalse(task.evicted);
    }

    @Test
    void aTaskThatDoesNothingIsLeftAloneWhileTheCollectorIsIdle() {
        Attempt task = new Attempt(220, stage);
        task.stepsPerLook = 0;
        run(600, 0.1);
        assertFalse(task.evicted);
    }

    @Test
    void aStalledTaskFailsAndIsAbandonedIfItDoesNotStop() {
        Attempt task = new Attempt(220, stage);
        run(5, 0);
        task.stepsPerLook = 0;
        run(9, 1);
        assertFalse(task.evicted);
        run(4, 1);
        assertTrue(task.evicted);
        assertFalse(task.pass.makeRoom());
        assertFalse(task.abandoned);
        run(6, 1);
        assertTrue(task.abandoned);
    }
}
