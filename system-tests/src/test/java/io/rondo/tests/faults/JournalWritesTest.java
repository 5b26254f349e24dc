package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.base.fault.FaultPoint;
import io.rondo.examples.Sleep;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.fault.Faults;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A job's writes to ZooKeeper grow much slower than its tasks, since many records share an entry. */
@Tag("slow")
class JournalWritesTest {
    private static final int FEW = 10;
    private static final int MANY = Integer.getInteger("rondo.tasks", 2_000);

    private final AtomicInteger writes = new AtomicInteger();

    @Test
    @Tag("faults")
    void aJobOfManyTasksWritesFewerEntriesThanItHasTasks() throws Exception {
        try (MiniCluster cluster = Faults.under(this::count, () -> MiniCluster.start(MiniClusterSettings.small()))) {
            run(cluster, FEW, "/warm"); // the first job loads classes
            int few = run(cluster, FEW, "/few");
            int many = run(cluster, MANY, "/many");
            assertTrue(many < MANY, () -> many + " entries for " + MANY + " tasks");
            String report =
                    String.format(Locale.ROOT, """
                # Writes to ZooKeeper

                The transactions of both leaders' journals for one job with empty tasks and an output in the store. Tasks that
                finish at about the same time share a journal entry.

                | Map tasks | Transactions | Per task |
                |---|---|---|
                | %d | %d | %.2f |
                | %d | %d | %.2f |
                """, FEW, few, few / (double) FEW, MANY, many, many / (double) MANY);
            FaultsPage.publish(
                    "writes",
                    String.format(Locale.ROOT, "%,d tasks", MANY),
                    String.format(Locale.ROOT, "%,d transactions", many),
                    report);
        }
    }

    /** With one task in each stage, no records of tasks share an entry by chance. */
    @Test
    void aJobOfThreeStagesWritesNoMoreForEachStageThanAJobOfOne() throws Exception {
        try (MiniCluster cluster = Faults.under(this::count, () -> MiniCluster.start(MiniClusterSettings.small()))) {
            runChain(cluster, 1, "/warm"); // the first job makes directories
            int one = runChain(cluster, 1, "/one");
            int three = runChain(cluster, 3, "/three");
            String found = one + " transactions for one stage, " + three + " for three";
            System.out.println(found);
            assertTrue(three < 2 * one, found); // the two further stages together cost less than a job
        }
    }

    private int runChain(MiniCluster cluster, int stages, String output) {
        int before = writes.get();
        JobStatus end = cluster.run(Chain.class, 1, Integer.toString(stages), "rondo:" + output);
        assertEquals(stages, end.stages().size());
        return writes.get() - before;
    }

    /** Counts counts: {@code STAGES OUTPUT}. */
    public static final class Chain implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Long> numbers = plan.read(Range.of(100, 1)).mapWithKey((number, none) -> number);
            for (long stage = 1; stage < args.number(0); stage++) {
                numbers = numbers.groupBy(number -> number % 7).count();
            }
            numbers.write(Text.table(args.get(1)));
        }
    }

    private void count(FaultPoint point) {
        if (point == FaultPoint.ENTRY_WRITTEN || point == FaultPoint.DECISION_WRITTEN) {
            writes.incrementAndGet();
        }
    }

    private int run(MiniCluster cluster, int tasks, String output) {
        int before = writes.get();
        JobStatus end = cluster.run(Sleep.class, 1, Integer.toString(tasks), "0", "rondo:" + output);
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        assertEquals(tasks, end.maps().done());
        return writes.get() - before;
    }
}
