package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.Attempt;
import io.rondo.commit.output.ClusterClaim;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.runs.Evidence.Target;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import io.rondo.testing.fault.Faults;
import io.rondo.tests.commands.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A job with a run id is lost after each step of its commit, and {@code rondo recover} settles it from the database alone. */
@Isolated("runs commands in this JVM")
class LostLoadsTest {
    private static WrittenDatabases databases;

    @BeforeAll
    static void start(@TempDir Path directory) {
        databases = new WrittenDatabases(directory);
    }

    @AfterAll
    static void stop() throws IOException {
        databases.close();
    }

    @OnDatabases
    void anOrderIsFollowedUnlessTheMarkerContradictsIt(WrittenDatabases.Kind kind) throws Exception {
        WrittenDatabases.Schema schema = databases.newSchema(kind);
        String url = schema.url();
        Clients.sql(url, "CREATE TABLE events (id bigint)");
        Clients.sql(url, "CREATE TABLE copies (id bigint)");
        assertEquals(0, rowsAfter(url, 1, "--commit", "--abort"));
        assertEquals(0, rowsAfter(url, 2, "--abort"));
        assertEquals(2, rowsAfter(url, 2, "--commit"));
        assertEquals(4, rowsAfter(url, 3, "--abort", "--commit"));
        assertEquals(List.of(), schema.leftovers());
    }

    /** Whoever meets the job after its outcome is recorded finds the id settled, and still finds what is to clean. */
    @OnDatabases
    void aJobThatIsLostWhileItCleansUpBlocksNoId(WrittenDatabases.Kind kind) throws Exception {
        WrittenDatabases.Schema schema = databases.newSchema(kind);
        String url = schema.url();
        schema.sql("CREATE TABLE events (id bigint)");
        String job = "j1-1-" + UUID.randomUUID();
        JobPlan plan = Plans.define(new RunIdsTest.Load(), List.of("events@" + url), Map.of());
        Participant tables = Participant.of(plan, job).get(0).withRunId(job);
        tables.reserve(1, ClusterClaim.ofSinks(plan, List.of(), 0).line(), List.of());
        String vote = tables.prepare(2, List.of(Map.of(0, write(url, "events", job))));
        tables.publish(3, vote);
        assertThrows(
                IllegalStateException.class,
                () -> Faults.under(
                        point -> {
                            throw new IllegalStateException("lost at " + point);
                        },
                        () -> {
                            tables.clean(4, Optional.of(vote));
                            return null;
                        }));
        assertEquals(1, loaded(tables));
        assertTrue(Commands.run(0, List.of("recover", "--commit", job, url))
                .get("settled")
                .asBoolean());
        assertEquals(List.of("1"), schema.sql("SELECT id FROM events"));
        assertEquals(List.of(), schema.leftovers());
    }

    static int loaded(Participant tables) {
        List<Target> targets = tables.findRunId().targets();
        targets.forEach(target -> assertEquals(Optional.empty(), target.holder()));
        return targets.stream().mapToInt(target -> target.commits().size()).sum();
    }

    /** @param orders all but the last must be refused */
    private static int rowsAfter(String url, int steps, String... orders) throws Exception {
        String job = "j1-1-" + UUID.randomUUID();
        JobPlan plan = Plans.define(new RunIdsTest.Load(), List.of("events@" + url, "copies@" + url), Map.of());
        Participant tables = Participant.of(plan, job).get(0).withRunId(job);
        tables.reserve(1, ClusterClaim.ofSinks(plan, List.of(), 0).line(), List.of());
        Map<Integer, String> written = Map.of(0, write(url, "events", job), 1, write(url, "copies", job));
        String vote = steps > 1 ? tables.prepare(2, List.of(written)) : "";
        if (steps > 2) {
            tables.publish(3, vote);
        }
        for (int i = 0; i < orders.length; i++) {
            Commands.run(i < orders.length - 1 ? 2 : 0, List.of("recover", orders[i], job, url));
        }
        assertEquals(orders[orders.length - 1].equals("--commit") ? 2 : 0, loaded(tables));
        assertFalse(Commands.run(0, List.of("recover", "--abort", job, url))
                .get("settled")
                .asBoolean());
        return Clients.sql(url, "SELECT id FROM events UNION ALL SELECT id FROM copies")
                .size();
    }

    private static String write(String url, String table, String job) throws Exception {
        try (var writer = Jdbc.database(url)
                .table(table, RunIdsTest.Event.class)
                .open(new Attempt(job, 0, 0, RunIdsTest.Event.class))) {
            writer.write(null, new RunIdsTest.Event(1));
            return writer.prepare();
        }
    }
}
