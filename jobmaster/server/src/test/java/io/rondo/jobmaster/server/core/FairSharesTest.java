package io.rondo.jobmaster.server.core;

import static io.rondo.jobmaster.server.core.QueueCommands.set;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.jobmaster.server.core.BusyCluster.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How people share a {@link BusyCluster}. All times are simulated. {@code -Drondo.seed=N} gives another history. */
@Tag("slow")
class FairSharesTest {
    private static final long SEED = Long.getLong("rondo.seed", 1);
    private static final int PEOPLE = Integer.getInteger("rondo.people", 8);
    private static final int MINUTE = 60_000;

    private BusyCluster cluster;

    private void start(int workers, int slots) {
        System.out.println("-Drondo.seed=" + SEED);
        cluster = new BusyCluster(SEED, workers, slots);
    }

    /** Lets time pass, and checks that each person's part of the slot time is within 5 % of that of the shares. */
    private long assertShares(Map<String, Integer> shares, int millis) {
        Map<String, Long> used = new HashMap<>();
        shares.keySet().forEach(person -> used.put(person, cluster.use(person).millis()));
        cluster.pass(millis);
        used.replaceAll((person, before) -> cluster.use(person).millis() - before);
        long all = used.values().stream().mapToLong(Long::longValue).sum();
        double unit = (double) all
                / shares.values().stream().mapToInt(Integer::intValue).sum();
        double worst = shares.keySet().stream()
                .mapToDouble(person -> Math.abs(used.get(person) / (unit * shares.get(person)) - 1))
                .max()
                .orElseThrow();
        System.out.printf(Locale.ROOT, "%d people: at most %.2f %% off their shares%n", shares.size(), 100 * worst);
        assertTrue(worst < 0.05, used::toString);
        return all;
    }

    private static void assertAtMost(long bound, long millis) {
        assertTrue(millis <= bound, millis + " ms instead of " + bound);
    }

    /**
     * There are ten workers for each person; {@code -Drondo.people=100} is the run in docs/internals/benchmarks.md. The first
     * person has all slots when the others come, and the ten minutes begin when those tasks have ended.
     */
    @Test
    @Tag("full")
    void manyPeopleGetTheirSharesAndNobodyStarves() {
        start(10 * PEOPLE, 4);
        Map<String, Integer> shares = new HashMap<>();
        for (int i = 0; i < PEOPLE; i++) {
            shares.put("p" + i, 1 + i % 4);
            cluster.send(set("user.p" + i + " share=" + shares.get("p" + i)));
        }
        List<Run> first = new ArrayList<>(List.of(cluster.submit("p0", "", 50_000, 10, 20_000)));
        cluster.pass(10_000);
        for (int i = 1; i < PEOPLE; i++) {
            int taskMillis = 5_000 + cluster.simulation.below(55_000);
            first.add(cluster.submit("p" + i, "", 20_000, 10, taskMillis));
            for (int more = i % 25 == 0 ? 20 : 0; more > 0; more--) {
                cluster.submit("p" + i, "", 500, 5, taskMillis);
            }
        }
        cluster.pass(15_000);
        List<Run> brief = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            String person = "p" + cluster.simulation.below(PEOPLE);
            cluster.simulation.between(0, 8 * MINUTE, () -> brief.add(cluster.submit(person, "", 1, 0, 1_000)));
        }

        double busy = assertShares(shares, 10 * MINUTE) / (40.0 * PEOPLE * 10 * MINUTE);

        long firstWait = first.stream().mapToLong(run -> run.waited).max().orElseThrow();
        LongSummaryStatistics briefWaits =
                brief.stream().mapToLong(run -> run.waited).summaryStatistics();
        System.out.println(cluster.tasks() + " tasks, slots busy " + busy + ", first slot after at most " + firstWait
                + " ms, short jobs " + briefWaits);
        assertTrue(busy > 0.99, "busy: " + busy);
        assertAtMost(14_000, firstWait);
        assertAtMost(72_000, briefWaits.getMax());
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob", "ann"})
    void shortJobsWaitForOneTaskOfALongJob(String person) {
        start(2, 3);
        cluster.submit("ann", "", 10_000, 4, 5_000);
        for (int i = 0; i < 10; i++) {
            cluster.pass(7_000);
            Run brief = cluster.submit(person, "", 1, 1, 500);
            cluster.pass(8_000);
            assertAtMost(7_500, brief.took);
        }
    }

    @Test
    void aShortJobPassesAllLongJobsOfItsPerson() {
        start(2, 3);
        for (int i = 0; i < 20; i++) {
            cluster.submit("ann", "", 1_000, 0, 5_000);
        }
        cluster.pass(MINUTE);
        Run brief = cluster.submit("ann", "", 2, 0, 1_000);
        cluster.pass(MINUTE);
        assertAtMost(10_000, brief.took);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    @Tag("full")
    void aLongJobKeepsHalfTheSlotsUnderAFloodOfShortOnes(int slots) {
        start(1, slots);
        Run slow = cluster.submit("ann", "", 10 * slots, 0, 5_000);
        for (int i = 0; i < 200; i++) {
            cluster.submit("ann", "", slots, 0, 1_500);
            cluster.pass(700);
        }
        assertAtMost(2 * MINUTE, slow.took);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "team"})
    @Tag("full")
    void manyJobsBringNoMoreSlots(String queue) {
        start(3, 3);
        cluster.send(set("team"));
        for (int i = 0; i < 200; i++) {
            cluster.submit("eve", queue, 10, 1, 2_000);
        }
        cluster.submit("ann", queue, 10_000, 0, 5_000);
        assertShares(Map.of("ann", 1, "eve", 1), 10 * MINUTE);
    }

    @Test
    @Tag("full")
    void morePeopleThanSlotsTakeTurnsByTheirShares() {
        start(1, 2);
        Map<String, Integer> shares = new HashMap<>();
        for (int i = 0; i < 10; i++) {
            shares.put("p" + i, 1 + i % 3);
            cluster.send(set("user.p" + i + " share=" + shares.get("p" + i)));
            cluster.submit("p" + i, "", 10_000, 0, 1_000 + 500 * i);
        }
        assertShares(shares, 60 * MINUTE);
    }

    @Test
    void prefetchedMapsKeepNobodyOut() {
        start(2, 2);
        cluster.submit("ann", "", 100_000, 0, 10);
        cluster.pass(5_000);
        Run other = cluster.submit("bob", "", 1, 1, 1_000);
        cluster.pass(5_000);
        assertAtMost(200, other.waited);
        assertAtMost(3_000, other.took);
    }

    @Test
    void twoJobsOfVeryShortMapsShareTheSlotsAndKeepThemBusy() {
        start(2, 2);
        cluster.submit("ann", "", 100_000, 0, 10);
        cluster.submit("bob", "", 100_000, 0, 10);
        cluster.pass(2_000);
        assertTrue(assertShares(Map.of("ann", 1, "bob", 1), 20_000) > 0.98 * 4 * 20_000);
    }

    @Test
    void earlyReducesKeepNobodyOut() {
        start(2, 2);
        Run slow = cluster.submit("ann", "", 100, 8, 5_000);
        cluster.pass(MINUTE);
        Run brief = cluster.submit("bob", "", 1, 1, 500);
        cluster.pass(2 * MINUTE);
        assertAtMost(7_500, brief.took);
        assertAtMost(150_000, slow.took);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void jobsWithReducesEndUnderALimitAndUseAllOfIt(int limit) {
        start(4, 2);
        cluster.send(set("user.* limit=" + limit));
        List<Run> jobs = List.of(cluster.submit("ann", "", 24, 6, 1_000), cluster.submit("ann", "", 24, 6, 10));
        cluster.pass(MINUTE);
        jobs.forEach(job -> assertAtMost(36_000 / limit + 1_000, job.took));
        assertEquals(limit, cluster.use("ann").most);
    }

    @Test
    void aHigherPriorityGetsAllSlotsUpToItsLimit() {
        start(2, 4);
        cluster.send(set("urgent priority=1 limit=6"));
        cluster.send(set("user.ann share=100"));
        cluster.submit("ann", "", 10_000, 0, 2_000);
        cluster.pass(1_000);
        cluster.submit("bob", "urgent", 10_000, 0, 2_000);
        assertShares(Map.of("ann", 2, "bob", 6), 5 * MINUTE);
    }

    @Test
    void usingAnIdleClusterIsNotHeldAgainstAnybody() {
        start(2, 2);
        cluster.submit("ann", "", 10_000, 0, 2_000);
        cluster.pass(10 * MINUTE);
        cluster.submit("bob", "", 10_000, 0, 2_000);
        assertShares(Map.of("ann", 1, "bob", 1), MINUTE);
    }
}
