package io.rondo.tests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.tests.faults.FaultsPage;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulates masters, namespace leaders, storage nodes, workers and clients in virtual time, with planned faults of the
 * network, disks, clocks and the coordination service. {@code -Drondo.histories=N} sets the number of histories. {@code
 * -Drondo.history=N} repeats one, and reduces its faults if it fails.
 */
@Tag("slow")
class WholeSystemSimulationTest {
    private static final int HISTORIES = Integer.getInteger("rondo.histories", 20);
    private static final Long ONLY = Long.getLong("rondo.history");
    private static final int ENOUGH = 3;
    private static final int MAX_SHRINKING_RUNS = 200;
    /** A planted mistake must be detected within this many histories. */
    private static final int MAX_FOR_A_MISTAKE = 200;

    private static final PrintStream ERRORS = System.err;

    /** The faults are intended, but the product logs them at length. */
    @BeforeAll
    static void suppressErrors() {
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    }

    @AfterAll
    static void restoreErrors() {
        System.setErr(ERRORS);
    }

    @Test
    void noHistoryBreaksAPromise() {
        SimulationTotals totals = new SimulationTotals();
        ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();
        LongStream seeds = ONLY != null ? LongStream.of(ONLY) : LongStream.rangeClosed(1, HISTORIES);
        seeds.parallel().forEach(seed -> {
            if (violations.size() < ENOUGH) {
                play(seed, totals, violations);
            }
        });
        publish(totals, violations.size());
        assertTrue(violations.isEmpty(), () -> String.join("\n", violations));
    }

    private static void play(long seed, SimulationTotals totals, ConcurrentLinkedQueue<String> violations) {
        SimulatedCluster world = new SimulatedCluster(seed, Set.of());
        try {
            totals.add(world.run());
        } catch (AssertionError | RuntimeException e) {
            violations.add("-Drondo.history=" + seed + ": " + e + "\nand with the fewest faults: "
                    + shrunk(seed, Set.of(), world.plan()));
        }
    }

    private static String shrunk(long seed, Set<PlantedMistake> plants, FaultPlan plan) {
        Shrinking shrinking = new Shrinking(seed, plants, MAX_SHRINKING_RUNS);
        FaultPlan smallest = shrinking.shrink(plan);
        return shrinking.failure(smallest).map(Object::toString).orElse("it does not fail again") + "\n  "
                + String.join(
                        "\n  ",
                        smallest.faults().stream().map(InjectedFault::toString).toList());
    }

    private static void publish(SimulationTotals totals, int violations) {
        String report = String.format(
                Locale.ROOT, """
                # Deterministic simulation of a cluster

                A history runs two masters, three or four storage nodes, workers, clients with jobs, a file writer and a reader
                that checks outputs and files throughout. It runs in virtual time and follows from a seed. Both cores, their loop
                and journal, the chunk store, deletion and repair are the product's code. Coordination is the in-memory
                implementation, which passes the same tests as ZooKeeper. Parts with threads or sockets are replaced by models.

                Faults are injected for one minute, during which one message in %d is lost, duplicated or delayed. At most one
                node loses its data for good. Then all faults end, and every job must finish.

                %s.

                %s""", SimulatedCluster.UNRELIABLE, totals.sentence(violations), totals.details());
        int faults =
                totals.faults().values().stream().mapToInt(Integer::intValue).sum();
        String size = String.format(Locale.ROOT, "%,d histories, %,d faults", totals.histories(), faults);
        FaultsPage.publish("simulation", size, violations + " violations", report);
    }

    /** Few histories get there, and which ones changes with the product. The journal has no term that it could write to. */
    @Test
    void theSnapshotOfAnExpiredSessionDoesNotReachTheService() {
        SimulatedSession session = new SimulatedSession(new SimulatedCluster(1, Set.of()).masters.get(0));
        RemoteJournal journal = new RemoteJournal(session, null, () -> true);
        session.expire();
        assertEquals(
                "not-leader",
                assertThrows(RondoException.class, () -> journal.compact(null, 0))
                        .code());
    }

    @Test
    void theSameSeedGivesTheSameHistory() {
        assertEquals(new SimulatedCluster(7, Set.of()).run(), new SimulatedCluster(7, Set.of()).run());
        assertNotEquals(new SimulatedCluster(7, Set.of()).run(), new SimulatedCluster(8, Set.of()).run());
    }

    @ParameterizedTest
    @EnumSource
    void plantedMistakesAreDetected(PlantedMistake mistake) {
        for (long seed = 1; seed <= MAX_FOR_A_MISTAKE; seed++) {
            try {
                new SimulatedCluster(seed, EnumSet.of(mistake)).run();
            } catch (AssertionError | RuntimeException e) {
                System.out.println(mistake + " is noticed in history " + seed + ": " + e.getMessage());
                return;
            }
        }
        throw new AssertionError(mistake + " is not noticed in " + MAX_FOR_A_MISTAKE + " histories");
    }

    @Test
    @Tag("full")
    void aFailingPlanIsReducedToTheRelevantFaults() {
        Set<PlantedMistake> mistake = EnumSet.of(PlantedMistake.HELD_OUTPUTS_ARE_NOT_TOLD);
        for (long seed = 1; ; seed++) {
            SimulatedCluster world = new SimulatedCluster(seed, mistake);
            Shrinking shrinking = new Shrinking(seed, mistake, MAX_SHRINKING_RUNS);
            if (shrinking.failure(world.plan()).isPresent()) {
                List<InjectedFault> left = shrinking.shrink(world.plan()).faults();
                assertTrue(left.size() < world.plan().faults().size(), "nothing was left out of " + left);
                System.out.println("of " + world.plan().faults().size() + " faults " + left);
                return;
            }
        }
    }
}
