package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.OutputTransactions.Reservation;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sources and sinks of a program's own, on a cluster and in the local runner. */
@MiniClusterTest(
        workers = 2,
        settings = {"rondo.speculation=false", "rondo.max-attempts=2"})
class ConnectorsTest {
    private static final List<Long> RESULT = List.of(1L, 2L, 3L, 4L, 10L);

    @TempDir
    Path directory;

    record Words(List<String> numbers) implements Split {}

    /** The numbers of a text such as {@code 1,2;3,4}, in a split for each part. */
    record Numbers(String name) implements Source<String, Long, Words> {
        @Override
        public Class<String> keyType() {
            return String.class;
        }

        @Override
        public Class<Long> valueType() {
            return Long.class;
        }

        @Override
        public List<Words> splits(long length) throws IOException {
            if (name.equals("away")) {
                throw new IOException("no route");
            }
            return Stream.of(name.split(";"))
                    .map(part -> new Words(List.of(part.split(","))))
                    .toList();
        }

        @Override
        public RecordReader<String, Long> open(Words split) {
            Iterator<String> words = split.numbers().iterator();
            return new RecordReader<>() {
                private Long value;

                @Override
                public boolean next() {
                    value = words.hasNext() ? Long.valueOf(words.next()) : null;
                    return value != null;
                }

                @Override
                public String key() {
                    return "all";
                }

                @Override
                public Long value() {
                    return value;
                }

                @Override
                public void close() {}
            };
        }
    }

    /** Two stages write to the ledger: the numbers, and their sum. */
    public static final class WithSum implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var numbers = plan.read(new Numbers(args.get(0)));
            numbers.union(numbers.fold(Long::sum))
                    .write(Ledger.named(args.get(1)))
                    .write(Text.values(args.get(2)));
        }
    }

    private Path out() {
        return directory.resolve("out");
    }

    private TestJob job(String numbers, Ledger ledger) {
        return TestJob.of(WithSum.class, numbers, ledger.name(), out());
    }

    private TestJob job(Ledger ledger) {
        return job("1,2;3,4", ledger);
    }

    @Test
    void tasksOfSeveralStagesWriteToOneSinkUnderNumbersOfTheirOwn(MiniCluster cluster) throws Exception {
        Ledger local = new Ledger();
        Ledger remote = new Ledger();
        LocalJobRunner.run(job(local));
        cluster.run(job(remote));
        for (Ledger ledger : List.of(local, remote)) {
            assertEquals(RESULT, ledger.published);
            assertEquals(List.of("reserve", "prepare", "publish", "clean"), ledger.steps);
            assertEquals(
                    List.of(0, 1, 2),
                    ledger.attempts.stream().map(Attempt::task).sorted().toList());
            assertEquals(Long.class, ledger.attempts.get(0).valueType());
            assertTrue(ledger.attempts.get(0).job().matches("[a-z0-9-]{36,64}"));
        }
    }

    @Test
    @Tag("full")
    void failedStepsAreRepeatedUnderGrowingNumbersAndTheLastTwoBeyondTheLimit(MiniCluster cluster) {
        SQLException away = new SQLException("away");
        Ledger ledger = new Ledger()
                .failing("reserve", 1, away)
                .failing("flush", 1, away)
                .failing("prepare", 1, away)
                .failing("publish", 2, new IllegalStateException())
                .failing("clean", 2, away);
        assertEquals("", cluster.run(job(ledger)).note());
        assertEquals(RESULT, ledger.published);
        assertEquals(10, ledger.calls.size());
        assertEquals(List.copyOf(new TreeSet<>(ledger.calls)), ledger.calls);
        assertEquals(Map.of(), ledger.hidden);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reserve", "write", "flush", "prepare"})
    void oneRefusalEndsTheJobWithoutAnyOutput(String step, MiniCluster cluster) {
        IllegalPlan refusal = new IllegalPlan("It is full.");
        Ledger local = new Ledger().failing(step, 1, refusal);
        Ledger remote = new Ledger().failing(step, 1, refusal);
        assertEquals(refusal, assertThrows(IllegalPlan.class, () -> LocalJobRunner.run(job(local))));
        assertEquals(
                remote.name() + ": It is full.",
                cluster.outcome(job(remote)).failure().message());
        assertFalse(Files.exists(out()));
        for (Ledger ledger : List.of(local, remote)) {
            assertNull(ledger.published);
            assertEquals("abort", ledger.steps.get(ledger.steps.size() - 1));
        }
    }

    @Test
    void aSinkThatWasNeverReachedDoesNotKeepTheJobFromEnding(MiniCluster cluster) {
        SQLException away = new SQLException("away");
        JobStatus end =
                cluster.outcome(job(new Ledger().failing("reserve", 100, away).failing("abort", 100, away)));
        assertEquals("connector-failed", end.failure().code());
        assertTrue(end.note().startsWith("Something may be left behind"), end.note());
    }

    @Test
    void noCommitterIsCalledIfTheStoreRefusesTheJob(MiniCluster cluster) {
        cluster.store().transactions().reserve("other", "test", List.of(new Reservation("/taken", false)));
        Ledger ledger = new Ledger();
        assertEquals(
                JobState.FAILED,
                cluster.outcome(TestJob.of(WithSum.class, "1", ledger.name(), "rondo:/taken"))
                        .state());
        assertEquals(List.of(), ledger.steps);
    }

    @Test
    void aSourceWithoutSplitsGivesEmptyOutputs(MiniCluster cluster) {
        Ledger ledger = new Ledger();
        cluster.run(job(";", ledger));
        assertEquals(List.of(), ledger.published);
        assertTrue(Files.exists(out().resolve("_SUCCESS")));
    }

    @Test
    void aFailureNamesTheSourceAndItsSplit(MiniCluster cluster) {
        assertEquals(
                "Cannot read away: java.io.IOException: no route",
                assertThrows(RondoException.class, () -> cluster.run(job("away", new Ledger())))
                        .getMessage());
        String message = cluster.outcome(job("1;2,x", new Ledger())).failure().message();
        assertTrue(message.startsWith("1;2,x, split Words[numbers=[2, x]]: java.lang.NumberFormatException"), message);
    }
}
