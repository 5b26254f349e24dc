package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.disk.Disk;
import io.rondo.base.fault.FaultPoint;
import io.rondo.client.JobResult;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.formats.Csv;
import io.rondo.iceberg.Iceberg;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.fault.Faults;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases;
import io.rondo.tests.jdbc.WrittenDatabases;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads are killed in a container of their own, which is then removed, and retried from their targets alone. */
@Tag("full")
@Timeout(300)
@Isolated("runs commands in this JVM")
class RetriedLoadsTest {
    private static final List<Long> IDS = List.of(1L, 2L, 3L);
    private static final String INPUT = "id\n1\n2\nbad\n3\n";

    @TempDir
    static Path directory;

    private static WrittenDatabases databases;

    record Event(long id) {}

    /** Takes its input, a directory, a URL and the name of a table. The words in that name ask for further targets. */
    static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String name = args.get(3);
            var events = plan.read(Csv.rows(args.get(0), Event.class));
            if (name.contains("files")) {
                events.map(Event::id)
                        .write(Text.values(args.get(1) + "/" + name).mode(SaveMode.APPEND));
            }
            events.write(Jdbc.database(args.get(2)).table(name, Event.class));
            for (String table : icebergTables(name)) {
                events.write(
                        lake(args.get(1), name).table(table).append(Event.class).creatingTable());
            }
        }

        /** Takes the container, the directory of the targets, a URL, and a word {@code NAME:WHEN} for each load. */
        public static void main(String[] args) {
            for (String word : List.of(args).subList(3, args.length)) {
                String[] load = word.split(":", 2);
                Faults.under(
                                DoomedRuns.listener(load[1]),
                                () -> new Thread(() -> {
                                    try {
                                        run(Path.of(args[0]), args[1], args[2], load[0]);
                                    } catch (Exception e) {
                                        e.printStackTrace(System.out);
                                    }
                                    System.out.println(word + " has ended");
                                }))
                        .start();
            }
        }
    }

    private static List<String> icebergTables(String name) {
        return name.contains("lake") ? List.of("db.one", "db.two") : List.of();
    }

    private static Iceberg lake(String targets, String name) {
        return Iceberg.jdbc(
                "jdbc:sqlite:" + targets + "/" + name + ".db?synchronous=off&busy_timeout=30000",
                targets + "/" + name + " lake");
    }

    /** A load whose name says "plain" has no id, and so must read the very same file again. */
    private static JobResult run(Path container, String targets, String url, String name) throws Exception {
        boolean plain = name.contains("plain");
        Path input = plain ? Path.of(targets, "input.csv") : Files.writeString(container.resolve(name + ".csv"), INPUT);
        try (Rondo rondo = Rondo.embedded()) {
            Jobs jobs = rondo.setting("rondo.rejects", container.resolve(name).toString());
            return (plain ? jobs : jobs.runId("scheduled__2024-05-01T00:00:00+00:00"))
                    .run(Load.class, input.toString(), targets, url, name);
        }
    }

    private static JobResult retry(Schema schema, String name) throws Exception {
        return run(Files.createTempDirectory(directory, "retry"), directory.toString(), schema.url(), name);
    }

    @BeforeAll
    static void start() throws IOException {
        databases = new WrittenDatabases(directory);
        Files.writeString(directory.resolve("input.csv"), INPUT);
    }

    @AfterAll
    static void stop() throws IOException {
        databases.close();
    }

    /** Stops each load at its fault point, kills their process, and returns its container. */
    private static Path kill(Schema schema, Map<String, String> points) throws Exception {
        Path container = Files.createTempDirectory(directory, "container");
        List<String> command = ChildJvm.command(
                "-Djava.io.tmpdir=" + container,
                Load.class.getName(),
                container.toString(),
                directory.toString(),
                schema.url());
        points.forEach((name, point) -> {
            schema.sql("CREATE TABLE " + name + " (id bigint)");
            command.add(name + ":" + point);
        });
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(container.toFile())
                .redirectError(container.resolve("log").toFile());
        builder.environment().put("RONDO_USER_HOME", container.toString());
        Process doomed = builder.start();
        CompletableFuture.delayedExecutor(4, TimeUnit.MINUTES).execute(doomed::destroyForcibly);
        try {
            for (int i = 0; i < points.size(); i++) {
                assertEquals(
                        DoomedRuns.REACHED,
                        doomed.inputReader().readLine(),
                        Files.readString(container.resolve("log")));
            }
        } finally {
            doomed.destroyForcibly().waitFor();
        }
        return container;
    }

    private static void assertOnce(Schema schema, String name) throws Exception {
        assertEquals(
                IDS,
                schema.sql("SELECT id FROM " + name + " ORDER BY id").stream()
                        .map(Long::valueOf)
                        .toList(),
                name);
        for (String table : icebergTables(name)) {
            assertEquals(
                    IDS,
                    Databases.all(lake(directory.toString(), name).table(table).read(Event.class)).stream()
                            .map(Event::id)
                            .sorted()
                            .toList(),
                    name);
        }
        if (name.contains("files")) {
            List<String> lines = new ArrayList<>();
            try (DirectoryStream<Path> parts = Files.newDirectoryStream(directory.resolve(name), "part-*")) {
                for (Path part : parts) {
                    lines.addAll(Files.readAllLines(part));
                }
            }
            assertEquals(IDS, lines.stream().map(Long::valueOf).sorted().toList(), name);
        }
    }

    private static void assertNothingLeft(Schema schema) throws IOException {
        assertEquals(List.of(), schema.leftovers());
        assertEquals(
                List.of(),
                schema.sql(
                        schema.kind() == Kind.POSTGRES_PUBLISHED
                                ? "SELECT description FROM pg_description WHERE description LIKE 'marker of the job run.%'"
                                : "SELECT job FROM rondo_commits WHERE job LIKE 'run.%'"));
        try (Stream<Path> files = Files.walk(directory)) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.getFileName().toString().matches("\\..*\\.rondo-(?!ids$).*|run\\.link.*"))
                            .toList());
        }
    }

    private static void retryTwiceAtOnce(Schema schema, String name) throws Exception {
        FutureTask<JobResult> other = new FutureTask<>(() -> retry(schema, name));
        new Thread(other).start();
        boolean idle = retry(schema, name).nothingNew();
        assertTrue(other.get().nothingNew() || idle, name);
    }

    /** The retries of every other load overlap. */
    @ParameterizedTest
    @ValueSource(strings = {"files_lake", "lake"})
    void aRetryWithTheIdLeavesEachRowOnceAfterAKillAtEachStep(String targets) throws Exception {
        Schema schema = databases.newSchema(Kind.POSTGRES_XA);
        Map<String, String> points = new LinkedHashMap<>();
        for (FaultPoint point : FaultPoint.values()) {
            if (point.name().matches("RUN_.*|SINK_.*" + (targets.contains("files") ? "|OUTPUT_.*" : ""))) {
                points.put(targets + "_" + point.name().toLowerCase(Locale.ROOT), point.name());
            }
        }
        Disk.deleteTree(kill(schema, points));
        boolean overlap = false;
        for (String name : points.keySet()) {
            if (overlap) {
                retryTwiceAtOnce(schema, name);
            } else {
                retry(schema, name);
            }
            overlap = !overlap;
            assertTrue(retry(schema, name).nothingNew(), name);
            assertOnce(schema, name);
            assertEquals(
                    List.of("true"),
                    Commands.run(0, List.of("run-ids", schema.url(), name)).findValuesAsText("committed"),
                    name);
        }
        assertNothingLeft(schema);
    }

    @ParameterizedTest
    @EnumSource
    void aDatabaseAloneHoldsTheDecision(Kind kind) throws Exception {
        Schema schema = databases.newSchema(kind);
        Map<String, String> points = Map.of(
                "undecided",
                "RUN_DECIDING",
                "decided",
                "RUN_DECIDED",
                "settled",
                "SINK_SETTLED",
                "plain_undecided",
                "RUN_DECIDING",
                "plain_ending",
                "RUN_ENDING");
        Disk.deleteTree(kill(schema, points));
        for (String name : points.keySet()) {
            if (name.contains("plain")) {
                retry(schema, name);
            } else {
                retryTwiceAtOnce(schema, name);
            }
            assertOnce(schema, name);
        }
        assertNothingLeft(schema);
        assertTrue(retry(schema, "plain_ending").nothingNew(), "the table knows its file after a clean end");
        assertOnce(schema, "plain_ending");
    }

    @Test
    void aRunIsFoundThroughAnyOfItsTablesAndByTheCommand() throws Exception {
        Schema schema = databases.newSchema(Kind.POSTGRES_XA);
        String url = schema.url();
        Disk.deleteTree(kill(schema, Map.of("files_linked", "RUN_DECIDED", "by_command", "RUN_DECIDED")));
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(plan -> plan.createDataset(List.of(), Event.class)
                    .write(Jdbc.database(url).table("files_linked", Event.class)));
        }
        assertOnce(schema, "files_linked");
        assertEquals(
                "FINISHED",
                Commands.run(0, "recover " + url).at("/runs/0/state").asText());
        assertOnce(schema, "by_command");
        assertNothingLeft(schema);
    }

    /** The database is reached by another name, as one is that was restored from a dump of that moment. */
    @Test
    void givingUpARunInARestoredDatabaseFreesItsId() throws Exception {
        Schema schema = databases.newSchema(Kind.POSTGRES);
        Disk.deleteTree(kill(schema, Map.of("restored", "SINK_PREPARING")));
        String run = schema.sql("SELECT split_part(job, '.', 3) FROM rondo_commits WHERE job LIKE 'run.%.alive'")
                .get(0);
        Commands.run(0, List.of("recover", "--give-up", run, schema.url().replace("127.0.0.1", "localhost")));
        assertEquals(
                List.of(),
                Commands.run(0, List.of("run-ids", schema.url(), "restored")).findValuesAsText("committed"));
        retry(schema, "restored");
        assertOnce(schema, "restored");
    }

    @Test
    void theCommandFindsARunThroughTheHomeOfItsMachine() throws Exception {
        Schema schema = databases.newSchema(Kind.SQLITE);
        Path container = kill(schema, Map.of("plain_home", "RUN_DECIDED"));
        assertEquals(
                "FINISHED",
                Commands.run(0, "recover " + container.resolve("runs"))
                        .at("/runs/0/state")
                        .asText());
        assertOnce(schema, "plain_home");
        assertTrue(Files.exists(container.resolve("plain_home/_SUCCESS")), "its rejects are published");
        assertNothingLeft(schema);
    }
}
