package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Sink;
import io.rondo.commit.output.ClusterClaim;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.iceberg.Iceberg;
import io.rondo.iceberg.IcebergTable;
import io.rondo.jdbc.Jdbc;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.testing.database.Clients;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.RunIdsTest.Event;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job with a database and an Iceberg table is lost, and {@code rondo recover} settles it only if it sees both. */
@MiniClusterTest(shared = true)
@Isolated("runs commands in this JVM")
class LostOutputsTest {
    @TempDir
    Path directory;

    private final String job = "j1-1-" + UUID.randomUUID();
    private final List<String> votes = new ArrayList<>();
    private List<Participant> sinks;
    private JobStorages.Use storages;

    @BeforeEach
    void useDisk() {
        storages = JobStorages.use(uri -> new LocalStorage());
    }

    @AfterEach
    void endUse() {
        storages.close();
    }

    static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var events = plan.createDataset(List.of(new Event(1)), Event.class);
            sinksIn(args.get(0)).forEach(events::write);
        }
    }

    private static IcebergTable tableIn(String directory) {
        return Iceberg.jdbc("jdbc:sqlite:" + directory + "/catalog.db", "file:" + directory + "/lake")
                .table("shop.events");
    }

    private static List<Sink<Object, Event>> sinksIn(String directory) {
        return List.of(
                Jdbc.database("jdbc:sqlite:" + directory + "/shop.db").table("events", Event.class),
                tableIn(directory).append(Event.class).creatingTable());
    }

    private String database() {
        return "jdbc:sqlite:" + directory + "/shop.db";
    }

    private String lake() {
        return "iceberg:jdbc:sqlite:" + directory + "/catalog.db shop.events";
    }

    /** @param withRows how many of the two sinks get a row */
    private void prepare(int withRows, OutputTarget... further) throws Exception {
        Clients.sql(database(), "CREATE TABLE events (id bigint)");
        JobPlan plan = Plans.define(new Load(), List.of(directory.toString()), Map.of());
        sinks = Participant.of(plan, job);
        for (int output = 0; output < 2; output++) {
            sinks.get(output)
                    .withRunId("monday")
                    .reserve(
                            1,
                            ClusterClaim.ofSinks(plan, List.of(further), output).line(),
                            List.of());
            try (var writer = sinksIn(directory.toString()).get(output).open(new Attempt(job, 0, 0, Event.class))) {
                if (output < withRows) {
                    writer.write(null, new Event(1));
                }
                votes.add(sinks.get(output).prepare(2, List.of(Map.of(output, writer.prepare()))));
            }
        }
    }

    private void recover(int exit, String order, String... outputs) throws Exception {
        Commands.run(exit, "recover " + order + " " + job + " " + String.join(" ", outputs));
    }

    private void assertSettled(MiniCluster cluster, int inDatabase, int inLake) throws Exception {
        String path = directory.toString();
        assertEquals(
                inDatabase, Clients.sql(database(), "SELECT id FROM events").size());
        assertEquals(
                inLake,
                cluster.client()
                        .collect(plan -> plan.read(tableIn(path).read(Event.class)))
                        .size());
        for (Participant sink : sinks) {
            assertEquals(inDatabase, LostLoadsTest.loaded(sink), "commits with the run id");
            assertEquals(Map.of(), sink.ledger(false).orElseThrow().pendingCommits());
        }
        try (Stream<Path> files = Files.walk(directory)) {
            assertEquals(
                    inLake, files.filter(file -> file.getParent().endsWith(job)).count());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCommitThatOnlyOneOutputShowsIsNotUndone(int published, MiniCluster cluster) throws Exception {
        prepare(2);
        sinks.get(published).publish(3, votes.get(published));
        List<String> both = List.of(database(), lake());
        String wrong = "jdbc:sqlite:" + directory + "/other.db";
        recover(2, "--abort", both.get(1 - published));
        recover(2, "--abort", both.get(1 - published), wrong);
        recover(2, "--commit", both.get(published), wrong);
        recover(2, "--abort", database(), lake());
        recover(0, "--commit", database(), lake());
        assertSettled(cluster, 1, 1);
    }

    @ParameterizedTest
    @CsvSource({"--commit, 1", "--abort, 0"})
    void aPreparedJobTakesEitherOrder(String order, int rows, MiniCluster cluster) throws Exception {
        prepare(2);
        recover(0, order, lake(), database());
        assertSettled(cluster, rows, rows);
    }

    @Test
    void aTableWithoutRowsDoesNotHoldUpACommit(MiniCluster cluster) throws Exception {
        prepare(1);
        sinks.get(0).publish(3, votes.get(0));
        recover(0, "--commit", database(), lake());
        assertSettled(cluster, 1, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rondo:/out", "file:/not/named"})
    void aDirectoryThatIsNotSeenPreventsAnAbort(String uri, MiniCluster cluster) throws Exception {
        prepare(2, new OutputTarget("", uri, false));
        recover(2, "--abort", database(), lake());
        recover(0, "--give-up", database(), lake());
        assertSettled(cluster, 0, 0);
    }

    @Test
    void aTableWithoutRowsIsNoEvidenceThatTheJobHasPrepared(MiniCluster cluster) throws Exception {
        prepare(1);

        recover(2, "--commit", database(), lake());
        recover(0, "--abort", database(), lake());

        assertSettled(cluster, 0, 0);
    }

    @Test
    void aJobThatCannotBeAbortedIsCommittedDespiteATableWithoutRows(MiniCluster cluster) throws Exception {
        prepare(1, new OutputTarget("", "rondo:/out", false));

        recover(2, "--abort", database(), lake());
        recover(0, "--commit", database(), lake());

        assertSettled(cluster, 1, 0);
    }
}
