package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates the jobmaster on random graphs of stages, with crashes and pauses, with workers that are slow, cut off,
 * failing, drained, upgraded or dying, with lost, repeated and late messages, and with store calls that run twice.
 * {@code -Drondo.history=N} repeats one history; {@code -Drondo.histories=N} sets the number of histories.
 */
@Tag("slow")
class JobCoreSimulationTest {
    private static final int HISTORIES = Integer.getInteger("rondo.histories", 250);
    private static final int ENOUGH = 5;

    @Test
    void noHistoryBreaksAnInvariant() {
        Long only = Long.getLong("rondo.history");
        if (only != null) {
            new SimWorld(only).run();
            return;
        }
        ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
        Totals totals = new Totals();
        LongStream.rangeClosed(1, HISTORIES).parallel().forEach(seed -> {
            if (failures.size() < ENOUGH) {
                try {
                    SimWorld world = new SimWorld(seed);
                    world.run();
                    totals.add(world);
                } catch (AssertionError | RuntimeException e) {
                    failures.add("-Drondo.history=" + seed + ": " + e + " at "
                            + List.of(e.getStackTrace()).subList(0, 1));
                }
            }
        });
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
        System.out.println(totals);
        assertTrue(totals.seen.atLimit > 0, "no queue has reached its limit");
        assertTrue(totals.seen.discarded > 0, "no job with results was restarted");
        assertTrue(totals.seen.secondAttempts > 0 && totals.seen.moved > 0 && totals.seen.left > 0, totals::toString);
        assertTrue(
                totals.seen.skipped > 0 && totals.seen.preempted > 0 && totals.seen.notMadeAgain > 0, totals::toString);
    }

    private static final class Totals {
        final JobInvariants.Seen seen = new JobInvariants.Seen();
        private long histories;
        private long events;
        private long millis;

        synchronized void add(SimWorld world) {
            histories++;
            events += world.events;
            millis += world.simulation.now() - SimWorld.BEGINNING;
            seen.add(world.invariants.seen);
        }

        @Override
        public synchronized String toString() {
            return histories + " histories, " + events + " events, " + millis / 3_600_000 + " simulated hours, "
                    + seen.secondAttempts + " second attempts, " + seen.lost + " outputs lost, " + seen.moved
                    + " handed over, " + seen.notMadeAgain + " not made again, " + seen.skipped + " stages skipped, "
                    + seen.preempted + " slots given up, " + seen.left + " workers left in order; 0 violations";
        }
    }
}
