package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.disk.Disk;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A load that is skipped for its id is silent only if it is a true retry. */
@Tag("full")
@Isolated("runs commands in this JVM")
class ReusedIdsTest {
    private static final String ID = "mon'day %\\ é\n=";
    private static final String ONE = "id,n\n1,1\n";
    private static final String TWO = "id,n\n2,2\n";
    private static final String NONE = "id,n\n";

    private static WrittenDatabases databases;

    @TempDir
    Path directory;

    /** The words of a copy after its source. */
    private List<String> target;

    @BeforeAll
    static void start(@TempDir Path directory) {
        databases = new WrittenDatabases(directory);
    }

    @AfterAll
    static void stop() throws IOException {
        databases.close();
    }

    /** Each try has a fresh copy of its file, in another directory. */
    private JsonNode copy(int exit, String content, String... options) throws Exception {
        Path input =
                Files.writeString(Files.createTempDirectory(directory, "in").resolve("events.csv"), content);
        List<String> words = new ArrayList<>(List.of("copy", input.toString()));
        words.addAll(target);
        words.addAll(List.of("-D", "rondo.csv=header=true"));
        words.addAll(List.of(options));
        return Commands.run(exit, words);
    }

    private void loads(String content, String id, String reuse) throws Exception {
        JsonNode end = copy(0, content, "--append", "--run-id", id, "--reused-id", reuse);
        assertFalse(end.has("nothingNew"), end.toString());
    }

    private void isRetry(String content, String id) throws Exception {
        JsonNode end = copy(0, content, "--append", "--run-id", id, "--reused-id", "load");
        assertTrue(end.has("nothingNew") && end.path("warnings").isEmpty(), end.toString());
    }

    private void isNoRetry(String content, String id, String why) throws Exception {
        JsonNode end = copy(0, content, "--append", "--run-id", id, "--reused-id", "warn");
        String warning = end.at("/warnings/0").asText();
        assertTrue(end.has("nothingNew") && warning.contains(why) && warning.contains(id), end.toString());
        assertEquals(
                "warning",
                copy(2, content, "--append", "--run-id", id, "--reused-id", "warn", "--fail-on-warning")
                        .at("/failure/code")
                        .asText());
        assertEquals(
                "run-id-reused",
                copy(2, content, "--append", "--run-id", id).at("/failure/code").asText());
    }

    private interface Change {
        void make() throws Exception;
    }

    private void tellsRetriesFromOtherLoads(List<String> listed, Change emptying) throws Exception {
        loads(ONE, ID, "fail");
        isRetry(ONE, ID);
        isNoRetry(TWO, ID, "other input");
        loads(TWO, ID, "load");
        isRetry(ONE, ID);
        isRetry(TWO, ID);
        loads(TWO, "tuesday", "fail");
        assertEquals(List.of(ID, "tuesday"), ids(listed));

        emptying.make();
        isNoRetry(ONE, ID, "emptied");
        loads(ONE, ID, "load");
        isRetry(ONE, ID);
        isNoRetry(TWO, "tuesday", "replaced"); // although the target has rows again

        copy(0, TWO, "--overwrite");
        isNoRetry(ONE, ID, "replaced");
    }

    private static List<String> ids(List<String> listed) throws Exception {
        return Commands.run(
                        0, Stream.concat(Stream.of("run-ids"), listed.stream()).toList())
                .findValuesAsText("id")
                .stream()
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void inADatabase(Kind kind) throws Exception {
        Schema schema = databases.newSchema(kind);
        schema.sql("CREATE TABLE events (id bigint, n bigint)");
        if (kind == Kind.POSTGRES_PUBLISHED) {
            schema.sql("ALTER TABLE events REPLICA IDENTITY FULL");
        }
        target = List.of(schema.url());
        tellsRetriesFromOtherLoads(List.of(schema.url(), "events"), () -> schema.sql("DELETE FROM events"));
        loads(NONE, "idle", "fail");
        schema.sql("DELETE FROM events");
        isRetry(NONE, "idle");
        assertEquals(List.of(), ids(List.of(schema.url(), "others")));
    }

    @Test
    void postgresShowsATableThatWasCreatedAnew() throws Exception {
        Schema schema = databases.newSchema(Kind.POSTGRES_XA);
        target = List.of(schema.url());
        loads(ONE, ID, "fail");
        schema.sql("VACUUM FULL events");
        isRetry(ONE, ID);
        schema.sql("DROP TABLE events");
        isNoRetry(ONE, ID, "removed");
        schema.sql("CREATE TABLE events AS SELECT 5::bigint AS id, 5::bigint AS n");
        isNoRetry(ONE, ID, "replaced");
    }

    @Test
    void inADirectory() throws Exception {
        Path out = directory.resolve("out");
        target = List.of(out.toString());
        copy(0, NONE, "--append", "--run-id", ID);
        assertFalse(Files.exists(out), "a header gives no types");
        target = List.of(out.toString(), "--type", "*=Long");
        loads(NONE, ID, "fail");
        isRetry(NONE, ID);
        isNoRetry(ONE, ID, "other input");
        target = List.of(out.toString());
        Disk.deleteTree(directory.resolve(".out.rondo-ids"));
        tellsRetriesFromOtherLoads(target, () -> delete(out, "part-.*"));
        loads(ONE, "wednesday", "fail");
        copy(0, TWO, "--append", "--accept", "loaded-before"); // the overwrite has brought it
        isRetry(ONE, "wednesday");
        Disk.deleteTree(out);
        isNoRetry(ONE, "wednesday", "removed");
        copy(0, ONE, "--run-id", "thursday");
        copy(0, TWO, "--append");
        isRetry(ONE, "thursday");
        copy(0, TWO, "--overwrite", "--run-id", "friday");
        isNoRetry(ONE, "thursday", "replaced");
    }

    @Test
    void aLoadWhoseRowsAreAllSetAsideHasNoneToLose() throws Exception {
        target = List.of(
                directory + "/out",
                "--type",
                "n=Long",
                "--rejects",
                directory + "/rejects",
                "--accept",
                "input-all-bad");
        loads("id,n\n1,many\n", ID, "fail");
        isRetry("id,n\n1,many\n", ID);
    }

    @Test
    void inAnIcebergTableWhoseOrphansAreRemoved() throws Exception {
        Path lake = directory.resolve("lake");
        String catalog = "iceberg:jdbc:sqlite:" + directory.resolve("catalog.db");
        target = List.of(catalog, "--warehouse", lake.toString(), "--to-schema", "shop");
        List<String> listed = List.of(catalog, "shop.events");
        tellsRetriesFromOtherLoads(listed, () -> copy(0, NONE, "--overwrite", "--accept", "replaced-by-nothing"));
        loads(ONE, "wednesday", "fail");
        loads(NONE, "idle", "fail");

        delete(lake, "(id|got)\\..*");
        isRetry(ONE, "wednesday");
        isRetry(NONE, "idle");
        isNoRetry(TWO, "wednesday", "other input");
        assertEquals(List.of(ID, "tuesday", "wednesday", "idle"), ids(listed));
    }

    @Test
    void aTableThatHasGrownIsNoSignOfAnotherLoadButNewFilesAreAdded() throws Exception {
        Schema source = databases.newSchema(Kind.SQLITE);
        source.sql("CREATE TABLE events AS SELECT 1 AS id");
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        List<String> options = List.of("--run-id", ID, "--reused-id", "fail");
        for (int round = 0; round < 2; round++) {
            source.sql("INSERT INTO events VALUES (2)");
            Files.writeString(inbox.resolve(round + ".csv"), ONE);
            for (List<String> copy : List.of(
                    List.of("copy", source.url(), directory + "/tables", "--append"),
                    List.of(
                            "copy",
                            inbox.toString(),
                            directory + "/files",
                            "--incremental",
                            directory + "/position"))) {
                JsonNode end = Commands.run(
                        0, Stream.concat(copy.stream(), options.stream()).toList());
                assertEquals(round == 1 && copy.contains("--append"), end.has("nothingNew"), end.toString());
            }
        }
    }

    @Test
    void aMissingInputIsARetryOnlyIfTheIdHasCommittedWithIt() throws Exception {
        Path input = Files.writeString(directory.resolve("monday.csv"), ONE);
        String out = directory + "/out";
        try (Rondo rondo = Rondo.embedded()) {
            rondo.runId(ID).run(Lines.class, input.toString(), out);
            Files.delete(input);
            assertTrue(rondo.runId(ID).run(Lines.class, input.toString(), out).nothingNew());
            JobFailed refusal = assertThrows(
                    JobFailed.class, () -> rondo.runId(ID).run(Lines.class, directory + "/tuesday.csv", out));
            assertEquals("run-id-reused", refusal.code());
        }
    }

    static final class Lines implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(Text.values(args.get(1)));
        }
    }

    private static void delete(Path root, String names) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(one -> one.getFileName().toString().matches(names))
                    .toList()) {
                Files.delete(file);
            }
        }
    }
}
