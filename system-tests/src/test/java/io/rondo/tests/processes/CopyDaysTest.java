package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.cli.CopyCommand;
import io.rondo.cli.SubmitCommand;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.formats.Csv;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import io.rondo.iceberg.Iceberg;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.Rounds;
import io.rondo.testing.database.Clients;
import io.rondo.testing.database.MariaDb;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs one {@code bin/copy} on each day of a {@link ChangingDatabase}, and kills it on some.
 * In {@code .ci/full}, for 60 days.
 */
@Tag("full")
@Tag("own-jvm")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class CopyDaysTest {
    private static final long SEED = Long.getLong("rondo.seed", 1);
    private static final int DAYS = Integer.getInteger("rondo.days", Rounds.of(3, 60));
    private static final int TABLES = 300;
    private static final List<String> DEATHS = List.of(
            "SINK_RESERVED",
            "ATTEMPT_SEALED",
            "RUN_DECIDING",
            "RUN_DECIDED",
            "SINK_PUBLISHED",
            "OUTPUT_PUBLISHED",
            "SINK_CLEANING");
    private static final Pattern DROP = Pattern.compile("run (DROP TABLE \\S+)");

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private String target;
    private String copy;
    private int kills;
    private int refusals;

    private record Content(Set<String> columns, List<String> rows) {
        static Content of(Collection<String> columns, List<Map<String, Object>> rows) {
            return new Content(
                    Set.copyOf(columns),
                    rows.stream().map(Object::toString).sorted().toList());
        }
    }

    /** Takes a fault point, {@code copy} or {@code submit}, and its arguments. */
    static final class Doomed {
        private Doomed() {}

        public static void main(String[] args) {
            Faults.under(DoomedRuns.listener(args[0]), () -> {
                String[] words = Arrays.copyOfRange(args, 2, args.length);
                if (args[1].equals("copy")) {
                    CopyCommand.main(words);
                } else {
                    SubmitCommand.main(words);
                }
                return null;
            });
        }
    }

    @Test
    void fromPostgresIntoIceberg() throws Exception {
        try (Postgres source = Postgres.withDefaults()) {
            follow(source.url(), "iceberg:" + catalog() + " --to-schema shop --warehouse " + directory.resolve("lake"));
        }
    }

    @Test
    void fromMariaDbIntoPostgres() throws Exception {
        try (MariaDb source = new MariaDb();
                Postgres mirror = new Postgres()) {
            follow(source.url(), mirror.url());
            assertEquals(List.of(), Postgres.leftovers(mirror.url()));
        }
    }

    @Test
    void fromPostgresIntoMariaDb() throws Exception {
        try (Postgres source = Postgres.withDefaults();
                MariaDb mirror = new MariaDb()) {
            follow(source.url(), mirror.url());
        }
    }

    @Test
    void aRunThatReplacesAllTablesRecoversTheOneBefore() throws Exception {
        String source = "jdbc:sqlite:" + directory.resolve("source.db");
        target = "jdbc:sqlite:" + directory.resolve("target.db");
        copy = source + " " + target;
        Clients.sql(source, "CREATE TABLE t (id int PRIMARY KEY, changed int)");
        Clients.sql(source, "INSERT INTO t VALUES (1, 1)");
        assertTrue(kill("RUN_DECIDED"));
        Clients.sql(source, "UPDATE t SET changed = NULL");
        copy(true);
        assertTrue(Files.exists(directory.resolve("position/_position")));
        assertEquals(content(source, "t"), copyOf("t"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAppendThatWasKilledAfterItsDecisionIsNotRepeated(boolean gainsTable) throws Exception {
        try (Postgres source = Postgres.withDefaults()) {
            target = "jdbc:sqlite:" + directory.resolve("target.db");
            copy = source.url() + " " + target + " --append -D rondo.run-directory=" + directory.resolve("runs")
                    + " --rejects " + directory;
            Clients.sql(source.url(), "CREATE TABLE t AS SELECT 1 AS id");
            assertTrue(kill("RUN_DECIDED", "copy " + copy + "/first/bad"));
            if (gainsTable) {
                Clients.sql(source.url(), "CREATE TABLE u AS SELECT 1 AS id");
            }
            String refusal = refusalOf(copy + "/second/bad").orElseThrow();
            assertTrue(refusalOf(copy + "/third/bad").orElseThrow().contains("has appended nothing"));
            assertEquals(1, copyOf("t").rows().size());
            Commands.run(0, refusal.replaceFirst("(?s).*run bin/rondo (recover \\S+)\\..*", "$1"));
            assertEquals(Optional.empty(), refusalOf(copy + "/third/bad"));
            assertEquals(2, copyOf("t").rows().size());
        }
    }

    @Test
    void threeHundredTablesNeedEightConnectionsAndASmallHeap() throws Exception {
        try (Postgres source = Postgres.withDefaults();
                Connection watcher = DriverManager.getConnection(source.url())) {
            for (int table = 0; table < TABLES; table++) {
                Clients.sql(
                        watcher,
                        "CREATE TABLE t" + table + " (id int PRIMARY KEY, changed int); INSERT INTO t" + table
                                + " SELECT n, n + " + table + " FROM generate_series(1, 100) n");
            }
            target = "iceberg:" + catalog() + " --to-schema shop --warehouse " + directory.resolve("lake");
            copy = source.url() + " " + target + " --quiet";
            List<String> command = ChildJvm.command("-Xmx512m", CopyCommand.class.getName());
            command.addAll(List.of(daily().split(" ")));
            Path log = directory.resolve("log");
            Process run = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            int most = 0;
            try (Statement statement = watcher.createStatement()) {
                while (!run.waitFor(20, TimeUnit.MILLISECONDS)) {
                    try (ResultSet others =
                            statement.executeQuery("SELECT count(*) - 1 FROM pg_stat_activity WHERE usename = user")) {
                        others.next();
                        most = Math.max(most, others.getInt(1));
                    }
                }
            } finally {
                run.destroyForcibly();
            }
            System.out.printf("%d tables, %d connections at once%n", TABLES, most);
            assertEquals(0, run.exitValue(), Files.readString(log));
            assertTrue(most > 0 && most <= 8, most + " connections");
            for (int table = 0; table < TABLES; table++) {
                assertEquals(content(source.url(), "t" + table), copyOf("t" + table));
            }
        }
    }

    public static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Rows rows = Rows.read(plan, args.get(0)).write(Csv.rows(args.get(1)));
            rows.dataset().write(Jdbc.database(args.get(2)).tables().append(new Table("t", rows.schema(), List.of())));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "submit @job.jar io.rondo.tests.processes.CopyDaysTest$Load @in @out jdbc:sqlite:@a.db, recover @out",
        "copy @in jdbc:sqlite:@a.db --as t --incremental @p, copy @in jdbc:sqlite:@a.db --as t --incremental @p"
    })
    void aRunIsFinishedAfterItsFilesHaveGone(String killed, String next) throws Exception {
        Path file =
                Files.writeString(Files.createDirectory(directory.resolve("in")).resolve("a.csv"), "id,n\n1,2\n");
        var classes = ReproducibleJar.filesOf(Path.of("target", "test-classes"));
        classes.keySet().removeIf(name -> !name.contains(CopyDaysTest.class.getSimpleName()));
        ReproducibleJar.write(classes, directory.resolve("job.jar"));
        assertTrue(kill("RUN_DECIDED", killed.replace("@", directory + "/")));
        Files.delete(file);
        LocalDirectory.make().close(); // removes the dead run's temporary files, as any other command may
        Commands.run(0, next.replace("@", directory + "/"));
        assertEquals(List.of("2"), Clients.sqlite(directory.resolve("a.db"), "SELECT n FROM t;"));
    }

    @Test
    void filesAreNotAppendedAgainThoughTheRejectsGoElsewhere() throws Exception {
        Files.writeString(directory.resolve("in.csv"), "id,n\n1,2\n");
        String command = "copy @in.csv @out --format csv --append --rejects @bad/".replace("@", directory + "/");
        assertTrue(kill("RUN_DECIDED", command + "monday"));
        Commands.run(0, command + "tuesday");
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            assertEquals(
                    1, files.filter(file -> file.toString().endsWith(".csv")).count());
        }
    }

    @Test
    void aMirrorGoesOnAfterAKillBetweenTheRenamesOfItsPosition() throws Exception {
        Path source = directory.resolve("a.db");
        Path mirror = directory.resolve("b.db");
        copy = "jdbc:sqlite:" + source + " jdbc:sqlite:" + mirror;
        Clients.sqlite(source, "CREATE TABLE t (id int PRIMARY KEY, changed bigint); INSERT INTO t VALUES (1, 1);");
        assertEquals(Optional.empty(), refusalOf(daily()));
        Clients.sqlite(source, "INSERT INTO t VALUES (2, 2);");
        assertTrue(kill("RUN_DECIDED"));
        try (Stream<Path> files = Files.list(directory)) {
            Path shelter = files.filter(file -> file.toString().contains(".position.rondo-replacing-"))
                    .findFirst()
                    .orElseThrow();
            Files.move(directory.resolve("position"), shelter.resolve("out"));
        }
        Clients.sqlite(source, "INSERT INTO t VALUES (3, 3);");

        assertEquals(Optional.empty(), refusalOf(daily()));
        assertEquals(List.of("1", "2", "3"), Clients.sqlite(mirror, "SELECT id FROM t ORDER BY id;"));
    }

    @ParameterizedTest
    @CsvSource({"RUN_DECIDING, 2", "SINK_PUBLISHED, 1 2"})
    void aMirrorGoesOnAfterAKillInItsFirstRun(String point, String ids) throws Exception {
        Path source = directory.resolve("a.db");
        Path mirror = directory.resolve("b.db");
        copy = "jdbc:sqlite:" + source + " jdbc:sqlite:" + mirror;
        String keeping = daily().replace(" --deletes", " --keep-deleted");
        Clients.sqlite(source, "CREATE TABLE t (id int PRIMARY KEY, changed bigint); INSERT INTO t VALUES (1, 1);");
        assertTrue(kill(point, "copy " + keeping));
        if (Files.exists(directory.resolve("position"))) { // the table and the position are published side by side
            try (Stream<Path> files = Files.list(directory)) {
                Path staging = files.filter(file -> Files.exists(file.resolve("attempts")))
                        .findFirst()
                        .orElseThrow();
                Files.move(directory.resolve("position"), staging.resolve("ready"));
            }
        }
        Clients.sqlite(source, "DELETE FROM t; INSERT INTO t VALUES (2, 2);");

        String said = printedBy(keeping);
        assertEquals(1, said.lines().filter(line -> line.contains("that died")).count(), said);
        assertEquals(List.of(ids.split(" ")), Clients.sqlite(mirror, "SELECT id FROM t ORDER BY id;"));
    }

    @Test
    void aFirstRunThatWasUndoneGivesAMirrorNoRightToATable() throws Exception {
        Path source = directory.resolve("a.db");
        Path mirror = directory.resolve("b.db");
        copy = "jdbc:sqlite:" + source + " jdbc:sqlite:" + mirror;
        Clients.sqlite(source, "CREATE TABLE t (id int PRIMARY KEY, changed bigint); INSERT INTO t VALUES (1, 1);");
        Clients.sqlite(mirror, "CREATE TABLE t (id int PRIMARY KEY, changed bigint); INSERT INTO t VALUES (7, 7);");
        assertTrue(kill("RUN_DECIDING", "copy " + daily() + " --overwrite"));

        assertTrue(refusalOf(daily()).orElseThrow().contains("Add --overwrite"));
        assertEquals(List.of("7"), Clients.sqlite(mirror, "SELECT id FROM t;"));
    }

    private String catalog() {
        return "jdbc:sqlite:" + directory.resolve("catalog.db");
    }

    private String daily() {
        return copy + " --incremental " + directory.resolve("position") + " --rising changed --deletes";
    }

    private void follow(String source, String to) throws Exception {
        target = to;
        copy = source + " " + to + " -D rondo.run-directory=" + directory.resolve("runs");
        try (Connection connection = DriverManager.getConnection(source)) {
            ChangingDatabase database = new ChangingDatabase(connection, random);
            for (int day = 1; day <= DAYS; day++) {
                try {
                    boolean killed = day % 4 == 3 && kill(DEATHS.get(random.nextInt(DEATHS.size())));
                    database.passDay(); // so a dead run has other columns and tables than the next
                    copy(killed);
                    for (String table : database.tables()) {
                        assertEquals(content(source, table), copyOf(table), table);
                    }
                } catch (Exception | AssertionError e) {
                    throw new AssertionError(
                            "On day " + day + " with -Drondo.seed=" + SEED + ", after " + database.migrations, e);
                }
                if (day % 4 == 2) {
                    database.passDay();
                }
            }
            System.out.printf(
                    "%d days, %d migrations, %d kills, %d refusals%n",
                    DAYS, database.migrations.size(), kills, refusals);
        }
    }

    /** Returns false if the run ends before its fault point. */
    private boolean kill(String point) throws Exception {
        return kill(point, "copy " + daily());
    }

    private boolean kill(String point, String words) throws Exception {
        List<String> command = ChildJvm.command(Doomed.class.getName(), point);
        command.addAll(List.of(words.split(" ")));
        Process doomed = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES).execute(doomed::destroyForcibly);
        try {
            boolean reached = doomed.inputReader().lines().anyMatch(DoomedRuns.REACHED::equals);
            kills += reached ? 1 : 0;
            return reached;
        } finally {
            doomed.destroyForcibly().waitFor();
        }
    }

    /** Does what refusals say until the command succeeds. Only the recovery of a dead run may change anything before one. */
    private void copy(boolean recovers) throws Exception {
        Optional<Map<String, Object>> before = recovers ? Optional.empty() : Optional.of(everything());
        Set<String> seen = new HashSet<>();
        for (Optional<String> refusal = refusalOf(daily()); refusal.isPresent(); refusal = refusalOf(daily())) {
            String message = refusal.get();
            refusals++;
            assertTrue(seen.add(message), message);
            if (before.isPresent()) {
                assertEquals(before.get(), everything(), message);
            }
            Matcher drop = DROP.matcher(message);
            if (drop.find()) {
                Clients.sql(target, drop.group(1));
            } else {
                assertTrue(message.contains("--overwrite in place of --incremental"), message);
                assertEquals(Optional.empty(), refusalOf(copy + " --overwrite"));
            }
            before = Optional.of(everything());
        }
    }

    /** All that a copy prints in a process of its own, which must succeed. */
    private static String printedBy(String words) throws Exception {
        List<String> command = ChildJvm.command(CopyCommand.class.getName());
        command.addAll(List.of(words.split(" ")));
        Process copy = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(copy.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, copy.waitFor(), printed);
        return printed;
    }

    private static Optional<String> refusalOf(String words) {
        PrintStream usual = System.err;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
        try {
            int exit =
                    new CopyCommand().execute((words + " --quiet").split(" ")).number();
            String message = said.toString(StandardCharsets.UTF_8);
            assertTrue(exit == 0 || exit == 2, message);
            return exit == 0 ? Optional.empty() : Optional.of(message);
        } finally {
            System.setErr(usual);
        }
    }

    private Tables copies() {
        return target.startsWith("jdbc:")
                ? Jdbc.database(target).tables()
                : Iceberg.jdbc(catalog(), directory.toString()).tables("shop");
    }

    private Map<String, Object> everything() throws Exception {
        Path position = directory.resolve("position/_position");
        Map<String, Object> all =
                new TreeMap<>(Map.of("position", Files.exists(position) ? Files.readString(position) : ""));
        for (String table : withFiles(copies()::names)) {
            all.put(table, copyOf(table));
        }
        return all;
    }

    private static <T> T withFiles(Callable<T> work) throws Exception {
        JobStorages.Use storages = JobStorages.use(uri -> new LocalStorage());
        try (storages) {
            return work.call();
        }
    }

    private Content copyOf(String name) throws Exception {
        if (target.startsWith("jdbc:")) {
            return content(target, name);
        }
        Table table = withFiles(() -> copies().describe(List.of(name)).get(0));
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Row row : Databases.all(copies().read(table))) {
            Map<String, Object> values = new TreeMap<>();
            table.schema().names().forEach(column -> values.put(column, row.get(column)));
            rows.add(values);
        }
        return Content.of(table.schema().names(), rows);
    }

    private static Content content(String url, String table) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT * FROM " + table)) {
            List<String> columns = new ArrayList<>();
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                columns.add(result.getMetaData().getColumnLabel(i));
            }
            List<Map<String, Object>> rows = new ArrayList<>();
            while (result.next()) {
                Map<String, Object> values = new TreeMap<>();
                for (String column : columns) {
                    values.put(column, result.getString(column));
                }
                rows.add(values);
            }
            return Content.of(columns, rows);
        }
    }
}
