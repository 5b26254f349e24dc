package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.PortableProgram;
import io.rondo.client.Rondo;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.testing.database.Clients;
import io.rondo.tests.commands.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Run ids after a clean end: on a cluster, from Java, and from commands. */
@MiniClusterTest(shared = true)
@Isolated("runs commands in this JVM")
@Tag("slow")
class RunIdsTest {
    @TempDir
    Path directory;

    record Event(long id) {}

    /** Appends one row to each of its arguments: a directory, or {@code TABLE@URL}. */
    static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var events = plan.createDataset(List.of(new Event(1)), Event.class);
            for (int i = 0; i < args.size(); i++) {
                String[] target = args.get(i).split("@", 2);
                if (target.length == 1) {
                    events.write(Text.values(target[0]).mode(SaveMode.APPEND));
                } else {
                    events.write(Jdbc.database(target[1])
                            .table(target[0], Event.class, WriteMode.append().creatingTable()));
                }
            }
        }
    }

    private String url() {
        return "jdbc:sqlite:" + directory.resolve("shop.db");
    }

    private long rows(String table) {
        return Clients.sql(url(), "SELECT id FROM " + table).size();
    }

    private static long lines(Rondo rondo, String path) throws Exception {
        return rondo.collect(plan -> plan.read(Text.lines(path))).size();
    }

    @Test
    void twoSubmissionsToAClusterLoadOnce(MiniCluster cluster) throws Exception {
        Rondo rondo = cluster.client();
        String[] targets = {"rondo:/run-ids/out", "file:" + directory.resolve("out"), "events@" + url()};
        var monday = rondo.job(Load.class, targets).runId("mon'day %\\ é");
        var first = monday.submit();
        assertNotEquals(monday.submit().await().nothingNew(), first.await().nothingNew());
        assertFalse(rondo.runId("tuesday").run(Load.class, targets).nothingNew());
        assertTrue(monday.submit().await().nothingNew());
        assertEquals(List.of(2L, 2L, 2L), List.of(lines(rondo, targets[0]), lines(rondo, targets[1]), rows("events")));
    }

    @Test
    void eachTableHasItsOwnIds(MiniCluster cluster) throws Exception {
        Jobs monday = cluster.client().runId("monday");
        monday.run(Load.class, "orders@" + url());
        monday.run(Load.class, "items@" + url());
        assertTrue(monday.run(Load.class, "\"orders\"@" + url()).nothingNew());
        JobFailed partly =
                assertThrows(JobFailed.class, () -> monday.run(Load.class, "orders@" + url(), "returns@" + url()));
        assertTrue(partly.getMessage().contains("but not to returns"), partly.getMessage());
        assertEquals(List.of(1L, 1L), List.of(rows("orders"), rows("items")));
    }

    @Test
    void anIdThatCannotWorkIsRefused(MiniCluster cluster) {
        Rondo rondo = cluster.client();
        assertThrows(IllegalArgumentException.class, () -> rondo.runId(" "));
        assertEquals(
                "bad-setting",
                assertThrows(JobFailed.class, () -> rondo.runId("x".repeat(251)).run(Load.class, "t@" + url()))
                        .code());
        assertEquals(
                "plan-illegal",
                assertThrows(JobFailed.class, () -> rondo.runId("a").runWorkflow((jobs, args) -> {}))
                        .code());
    }

    @Test
    void aLoadWithoutInputIsRememberedToo(MiniCluster cluster) throws Exception {
        String in = "file:" + Files.createFile(directory.resolve("empty"));
        PortableProgram load = plan -> plan.read(Text.lines(in)).write(Text.values(in + "-out"));
        assertFalse(cluster.client().runId("a").run(load).nothingNew());
        assertTrue(cluster.client().runId("a").run(load).nothingNew());
    }

    @Test
    void aClusterTellsAnotherInputFromARetry(MiniCluster cluster) throws Exception {
        Path file = Files.writeString(directory.resolve("in"), "1\n");
        String in = "file:" + file;
        String url = url();
        PortableProgram load = plan -> {
            var events = plan.read(Text.lines(in)).map(line -> new Event(Long.parseLong(line)));
            events.write(Text.values("rondo:/run-ids/reused").mode(SaveMode.APPEND));
            events.write(Jdbc.database(url)
                    .table("events", Event.class, WriteMode.append().creatingTable()));
        };
        Jobs strict = cluster.client().runId("a").setting("rondo.reused-id", "fail");
        strict.run(load);
        assertTrue(strict.run(load).nothingNew());
        Files.writeString(file, "2\n");
        assertEquals(
                "run-id-reused",
                assertThrows(JobFailed.class, () -> strict.run(load)).code());
        assertFalse(strict.setting("rondo.reused-id", "load").run(load).nothingNew());
        assertTrue(strict.run(load).nothingNew());
        Files.delete(file);
        assertTrue(strict.run(load).nothingNew(), "its input has been put away");
        assertEquals(List.of(2L, 2L), List.of(lines(cluster.client(), "rondo:/run-ids/reused"), rows("events")));
    }

    @Test
    void aCorrectionOfTheSameSizeInALargerFileIsNoRetry(MiniCluster cluster) throws Exception {
        String lines = "a line that stays\n".repeat(200_000);
        Path file = Files.writeString(directory.resolve("in"), lines + "1\n");
        String in = "file:" + file;
        PortableProgram load = plan -> plan.read(Text.lines(in))
                .write(Text.values("rondo:/run-ids/corrected").mode(SaveMode.APPEND));
        Jobs strict = cluster.client().runId("a").setting("rondo.reused-id", "fail");
        strict.run(load);
        Files.writeString(file, lines + "1\n");
        assertTrue(strict.run(load).nothingNew());
        Files.writeString(file, lines + "2\n");
        assertEquals(
                "run-id-reused",
                assertThrows(JobFailed.class, () -> strict.run(load)).code());
    }

    @Test
    void aJobThatChangesItsOwnInputIsRetriedInSilence(MiniCluster cluster) throws Exception {
        String state = "file:" + Files.createDirectory(directory.resolve("state"));
        Files.writeString(directory.resolve("state/part-m-00000"), "1\n");
        PortableProgram load = plan -> plan.read(Text.lines(state))
                .map(line -> line + "0")
                .write(Text.values(state).mode(SaveMode.OVERWRITE));
        Jobs again = cluster.client().runId("a").setting("rondo.reused-id", "load");
        again.run(load);
        assertTrue(again.run(load).nothingNew());
    }

    @Test
    void aCopyThatHasCreatedItsTargetCanBeRepeated() throws Exception {
        Path input = Files.writeString(directory.resolve("events.csv"), "id,n\n1,2\n");
        for (String target : List.of(url(), directory + "/events.parquet")) {
            String copy = "copy " + input + " " + target + " --run-id ";
            assertFalse(Commands.run(0, copy + "a").has("nothingNew"));
            assertTrue(Commands.run(0, copy + "a").has("nothingNew"));
            assertEquals(
                    "output-exists",
                    Commands.run(2, copy + "b").at("/failure/code").asText());
        }
        assertEquals(1, rows("events"));
    }
}
