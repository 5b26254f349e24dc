package io.rondo.tests.stored;

import static io.rondo.tests.stored.Fixture.names;
import static io.rondo.tests.stored.Fixture.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.api.SaveMode;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.examples.WordCount;
import io.rondo.tests.commands.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What runs without a cluster have left in and beside their targets, from the first format that had each kind. */
@Tag("slow")
@Isolated("runs commands in this JVM, and all fixtures have one place")
class StoredRunsTest {
    private static final List<String> COUNTS = List.of("apple\t2", "pear\t1");

    @RegisterExtension
    final Fixture fixture = new Fixture();

    private final Rondo rondo = Rondo.embedded(Map.of());

    @AfterEach
    void stop() {
        rondo.close();
    }

    @ParameterizedTest
    @EnumSource(from = "LEVEL_3")
    void aDeadRunIsFinishedIfItHadDecidedAndElseUndone(Format format) throws Exception {
        Path place = fixture.unpack(format, "dead-runs");
        assertFalse(Files.exists(place.resolve("decided/out")));
        assertEquals(List.of("FINISHED"), recover(place + "/decided/out"));
        assertEquals(List.of("out"), names(place.resolve("decided")));
        assertEquals(COUNTS, rows(place.resolve("decided/out")));

        assertEquals(List.of("UNDONE"), recover(place + "/undecided/out"));
        assertEquals(List.of(), names(place.resolve("undecided")));
    }

    @ParameterizedTest
    @EnumSource(from = "LEVEL_3")
    void theNextJobUndoesADeadRunThatIsInItsWay(Format format) throws Exception {
        Path place = fixture.unpack(format, "dead-runs");
        Files.writeString(place.resolve("words/2"), "plum\n");
        rondo.run(WordCount.class, place + "/words", place + "/undecided/out");
        assertEquals(List.of("out"), names(place.resolve("undecided")));
        assertEquals(List.of("apple\t2", "pear\t1", "plum\t1"), rows(place.resolve("undecided/out")));
    }

    @ParameterizedTest
    @EnumSource(from = "LEVEL_4")
    void aPositionYieldsOnlyTheNewFile(Format format) throws Exception {
        Path place = fixture.unpack(format, "position");
        Jobs loads = rondo.incremental(place + "/position").mode(SaveMode.APPEND);
        String[] arguments = {place + "/incoming", place + "/out"};
        assertTrue(loads.run(WordCount.class, arguments).nothingNew());

        Files.writeString(place.resolve("incoming/3"), "third\n");
        loads.run(WordCount.class, arguments);
        assertEquals(List.of("first\t1", "second\t1", "third\t1"), rows(place.resolve("out")));
        assertTrue(loads.run(WordCount.class, arguments).nothingNew());
    }

    @ParameterizedTest
    @EnumSource(from = "LEVEL_4")
    void aTableGetsTheRowOfADecidedRunAndThenOnlyTheNewOne(Format format) throws Exception {
        Path place = fixture.unpack(format, "ledger");
        String source = "jdbc:sqlite:" + place + "/source.db";
        String target = "jdbc:sqlite:" + place + "/target.db";
        assertEquals(List.of("apple", "pear"), items(target));

        sql(source, "INSERT INTO orders VALUES (4, 'fig') RETURNING id");
        rondo.run(NewOrders.class, source, target, place + "/position");
        assertEquals(List.of("apple", "pear", "plum", "fig"), items(target));
        assertEquals(
                List.of("orders", "rondo_commits"),
                sql(target, "SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name"));
        assertTrue(
                rondo.run(NewOrders.class, source, target, place + "/position").nothingNew());
    }

    @ParameterizedTest
    @EnumSource(from = "LEVEL_7")
    void aDirectoryRemembersARunId(Format format) throws Exception {
        Path place = fixture.unpack(format, "run-ids");
        String[] arguments = {place + "/words", place + "/out"};
        Jobs loads = rondo.mode(SaveMode.APPEND).setting("rondo.reused-id", "fail");
        assertTrue(loads.runId("monday").run(WordCount.class, arguments).nothingNew());
        assertEquals(COUNTS, rows(place.resolve("out")));

        Files.writeString(place.resolve("words/1"), "plum\n");
        loads.runId("tuesday").run(WordCount.class, arguments);
        assertEquals(List.of("apple\t2", "pear\t1", "plum\t1"), rows(place.resolve("out")));
    }

    @ParameterizedTest
    @EnumSource(from = "LEVEL_7")
    void aTableRemembersARunId(Format format) throws Exception {
        Path place = fixture.unpack(format, "run-ids");
        String target = "jdbc:sqlite:" + place + "/target.db";
        String copy = "copy --append --reused-id fail --run-id %s " + place + "/orders.csv " + target;
        assertTrue(Commands.run(0, copy.formatted("monday")).path("nothingNew").asBoolean());
        assertEquals(List.of("apple", "pear"), items(target));

        Files.writeString(place.resolve("orders.csv"), "id,item\n3,plum\n");
        Commands.run(0, copy.formatted("tuesday"));
        assertEquals(List.of("apple", "pear", "plum"), items(target));
    }

    /** Only the digest of the contents tells these two inputs apart. */
    @ParameterizedTest
    @EnumSource(from = "LEVEL_8")
    void aRunIdRemembersItsInput(Format format) throws Exception {
        Path place = fixture.unpack(format, "run-ids");
        Files.writeString(place.resolve("orders.csv"), "id,item\n1,apple\n2,plum\n");
        JsonNode refusal = Commands.run(
                2,
                "copy --append --reused-id fail --run-id monday %s/orders.csv jdbc:sqlite:%s/target.db"
                        .formatted(place, place));
        assertEquals("run-id-reused", refusal.at("/failure/code").asText());
    }

    private static List<String> recover(String output) throws Exception {
        return Commands.run(0, "recover " + output).get("runs").findValuesAsText("state");
    }

    private static List<String> items(String url) throws SQLException {
        return sql(url, "SELECT item FROM orders ORDER BY id");
    }

    private static List<String> sql(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (result.next()) {
                values.add(result.getString(1));
            }
            return values;
        }
    }
}
