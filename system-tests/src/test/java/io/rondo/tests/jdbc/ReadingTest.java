package io.rondo.tests.jdbc;

import static io.rondo.tests.jdbc.Databases.bySplit;
import static io.rondo.tests.jdbc.Databases.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.client.Job;
import io.rondo.client.Rondo;
import io.rondo.engine.connector.HeldResources;
import io.rondo.jdbc.Jdbc;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.database.Clients;
import io.rondo.testing.postgres.PgBouncer;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.jdbc.Databases.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads real databases through the sources' own methods, so that a test can act between two of their steps. */
@Tag("process")
class ReadingTest {
    private static final Databases DATABASES = new Databases();
    private static final int ROWS = 120;

    record Row(int n) {}

    @AfterAll
    static void stop() throws IOException {
        DATABASES.close();
    }

    private static Jdbc jdbc(Kind kind) throws Exception {
        return Jdbc.database(DATABASES.url(kind));
    }

    private static void sql(Kind kind, String statements) throws Exception {
        DATABASES.client(kind, statements + ";");
    }

    /** The numbers from 1, as the column n. */
    private static String numbers(Kind kind, int count) {
        return switch (kind) {
            case POSTGRES -> "generate_series(1, " + count + ") n";
            case MARIADB -> "(SELECT CAST(seq AS SIGNED) AS n FROM seq_1_to_" + count + ") s";
            case SQLITE -> "(SELECT value AS n FROM generate_series(1, " + count + "))";
        };
    }

    private static void fill(Kind kind, String table, int rows) throws Exception {
        sql(
                kind,
                "CREATE TABLE " + table + " (n int PRIMARY KEY); INSERT INTO " + table + " SELECT n FROM "
                        + numbers(kind, rows));
    }

    private static List<Integer> sorted(List<List<Row>> splits) {
        return splits.stream().flatMap(List::stream).map(Row::n).sorted().toList();
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    private static void assertSays(String part, Throwable failure) {
        assertTrue(failure.getMessage().contains(part), failure.getMessage());
    }

    @ParameterizedTest
    @EnumSource
    void valuesArriveAsTheClientPrintsThemInAnyZone(Kind kind) throws Exception {
        List<ReadValues.Value> values = ReadValues.of(kind);
        String columns = IntStream.range(0, values.size())
                .mapToObj(i -> "c" + i + " " + values.get(i).type())
                .collect(Collectors.joining(", "));
        String literals = values.stream().map(ReadValues.Value::literal).collect(Collectors.joining(", "));
        List<String> printed = DATABASES.client(
                kind,
                "CREATE TABLE types (" + columns + "); INSERT INTO types VALUES (" + literals
                        + "); SELECT * FROM types;");
        assertEquals(
                values.stream().map(ReadValues.Value::printed).toList(),
                List.of(printed.get(0).split("\t", -1)));
        TimeZone before = TimeZone.getDefault();
        List<String> wrong = new ArrayList<>();
        try {
            for (var zones : Map.of("UTC", "-08:00", "America/New_York", "+05:45", "Pacific/Chatham", "+00:00")
                    .entrySet()) {
                TimeZone.setDefault(TimeZone.getTimeZone(zones.getKey()));
                setServersZone(kind, zones.getValue());
                for (int i = 0; i < values.size(); i++) {
                    String read = readValue(kind, i, values.get(i).component());
                    if (!read.equals(values.get(i).read())) {
                        wrong.add(zones + ": " + values.get(i) + " gave " + read + "\n");
                    }
                }
            }
        } finally {
            TimeZone.setDefault(before);
        }
        assertEquals(List.of(), wrong);
    }

    private static void setServersZone(Kind kind, String offset) throws Exception {
        if (kind == Kind.POSTGRES) {
            sql(
                    kind,
                    "ALTER USER etl SET TimeZone = '" + offset + "'; ALTER USER etl SET IntervalStyle = iso_8601;"
                            + " ALTER USER etl SET extra_float_digits = 0; ALTER USER etl SET bytea_output = escape");
        } else if (kind == Kind.MARIADB) {
            sql(kind, "SET GLOBAL time_zone = '" + offset + "'");
        }
    }

    /** The split is made once, since it says nothing about the component. */
    private Split typesSplit;

    @SuppressWarnings("unchecked")
    private String readValue(Kind kind, int column, Class<? extends Record> type) throws Exception {
        var source = (Source<Long, ? extends Record, Split>)
                jdbc(kind).rows("(SELECT 7 AS id, c" + column + " AS v FROM types) t", "id", type);
        typesSplit = typesSplit == null ? source.splits(1000).get(0) : typesSplit;
        try {
            Object value = type.getRecordComponents()[0]
                    .getAccessor()
                    .invoke(read(source, typesSplit).get(0));
            return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
        } catch (IllegalPlan e) {
            boolean inWords = e.getMessage().startsWith("The row with the key 7 cannot be read: in column v");
            return inWords ? ReadValues.REFUSED : e.getMessage();
        }
    }

    /** Each line has a type, and the key of the row n. */
    private static final Map<Kind, String> KEYS = Map.of(Kind.POSTGRES, """
            uuid | md5(n::text)::uuid
            text COLLATE "und-x-icu" | chr(65 + n % 20 + n % 2 * 32) || 'é''\\?' || n % 3
            numeric | CASE WHEN n % 9 > 0 THEN n / 7.0 END
            real | CASE WHEN n % 9 = 0 THEN 'NaN' ELSE n / 7.0 END
            timestamptz | timestamptz '2024-11-03 05:00Z' + n * interval '1.000001 min'
            date | date '0001-03-01' - n
            bytea | sha256(n::text::bytea)
            money | n * 999.99
            int[] | ARRAY[n % 7, n]
            int | NULLIF(n % 10, 3)
            """, Kind.MARIADB, """
            uuid | md5(n)
            varchar(9) COLLATE utf8mb4_general_ci | concat(char(65 + n % 20 + n % 2 * 32), repeat(' ', n % 3))
            varchar(9) CHARACTER SET latin1 | concat('é''\\\\?', n)
            decimal(40,30) | 1 + n * 0.000000000000000000000000000001
            float | n / 7
            bigint unsigned | 18446744073709551615 - n
            timestamp(6) null | from_unixtime(1730610000 + n * 60.000001)
            date not null | if(n % 9 = 0, '0000-00-00', from_days(730000 + n))
            time | sec_to_time((n - 60) * 4000)
            varbinary(16) | unhex(md5(n))
            bit(8) | n
            int | NULLIF(n % 10, 3)
            """, Kind.SQLITE, """
            text COLLATE NOCASE | char(65 + n % 20 + n % 2 * 32)
            real | n / 7.0
            blob | CASE n % 5 WHEN 0 THEN n WHEN 1 THEN n / 7.0 WHEN 2 THEN 'x' || n WHEN 3 THEN sha3(n) END
            datetime | datetime(n * 100000, 'unixepoch')
            """);

    @ParameterizedTest
    @EnumSource
    void eachRowIsReadOnceByAKeyOfAnyType(Kind kind) throws Exception {
        int tables = 0;
        for (String line : KEYS.get(kind).lines().toList()) {
            String[] key = line.split(" \\| ", 2);
            String table = "keyed" + tables++;
            sql(
                    kind,
                    "CREATE TABLE " + table + " (n int, half int, k " + key[0] + "); INSERT INTO " + table
                            + " SELECT n, n % 2, " + key[1] + " FROM " + numbers(kind, ROWS));
            for (String columns : List.of("k", "half, k")) {
                List<List<Row>> splits = bySplit(jdbc(kind).rows(table, columns, Row.class), ROWS / 4);
                assertEquals(upTo(ROWS), sorted(splits), line);
                assertTrue(splits.stream().allMatch(rows -> rows.size() < ROWS / 2), line + splits);
            }
        }
    }

    @Test
    void aKeyThatIsSortedOtherwiseThanComparedRepeatsNoRow() throws Exception {
        sql(
                Kind.MARIADB,
                "CREATE TABLE moods (n int, k enum('m', 'z', 'a', 'q')); INSERT INTO moods SELECT n, n % 4 + 1"
                        + " FROM " + numbers(Kind.MARIADB, ROWS));
        assertEquals(upTo(ROWS), sorted(bySplit(jdbc(Kind.MARIADB).rows("moods", "k", Row.class), 10)));
    }

    @ParameterizedTest
    @EnumSource
    void thePrimaryKeyIsFoundAndOneTaskReadsWithoutAKey(Kind kind) throws Exception {
        Jdbc database = jdbc(kind);
        String table = database.quoted("Order items");
        sql(
                kind,
                "CREATE TABLE " + table + " (n int, code varchar(3), PRIMARY KEY (code, n)); INSERT INTO " + table
                        + " SELECT n, 'NL' FROM " + numbers(kind, ROWS));
        List<List<Row>> splits = bySplit(database.rows(table, Row.class), 40);
        assertEquals(List.of(40, 40, 40), splits.stream().map(List::size).toList());
        assertEquals(upTo(ROWS), sorted(splits));
        for (var source : List.of(
                database.rows(table, List.of(), Row.class),
                database.rows("(SELECT * FROM " + table + ") q", Row.class),
                database.rows(
                        "(SELECT n, row_number() OVER (ORDER BY code) AS k FROM " + table + ") q", "k", Row.class))) {
            splits = bySplit(source, 40);
            assertEquals(1, splits.size());
            assertEquals(upTo(ROWS), sorted(splits));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aKeyThatIsMadeUpIsRefusedAlsoInAView(Kind kind) throws Exception {
        fill(kind, "plain", ROWS);
        String random = kind == Kind.MARIADB ? "rand()" : "random()";
        sql(
                kind,
                "CREATE VIEW numbered AS SELECT n, row_number() OVER () AS i FROM plain;"
                        + " CREATE VIEW renamed AS SELECT n, i + 1 AS k FROM numbered");
        for (String table : List.of("renamed", "(SELECT n, " + random + " k FROM plain) q")) {
            assertSays(
                    "made up",
                    assertThrows(
                            IllegalPlan.class,
                            () -> jdbc(kind).rows(table, "k", Row.class).splits(100)));
            assertEquals(3, bySplit(jdbc(kind).rows(table, "n", Row.class), 40).size());
        }
    }

    @Test
    void aQueryMayHaveAQuestionMarkAndComparesTimesInUtc() throws Exception {
        String query = "(SELECT n FROM generate_series(1, 48) n WHERE '{\"a\": 1}'::jsonb ? 'a'"
                + " AND timestamptz '2024-01-01 00:00Z' + n * interval '1 hour' <= '2024-01-02') q";
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        try {
            assertEquals(upTo(24), sorted(bySplit(jdbc(Kind.POSTGRES).rows(query, "n", Row.class), 10)));
        } finally {
            TimeZone.setDefault(before);
        }
    }

    /** A source that was cut as a submitter does it. */
    private record Planned<S extends Split>(Source<Long, Row, S> source, List<S> splits) {
        static <S extends Split> Planned<S> of(Source<Long, Row, S> source, HeldResources held) {
            return new Planned<>(source, held.collect(() -> {
                try {
                    return source.splits(100L * ROWS / 3);
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            }));
        }

        List<Integer> rows() throws Exception {
            List<List<Row>> all = new ArrayList<>();
            for (S split : splits) {
                all.add(read(source, split));
            }
            return sorted(all);
        }

        RecordReader<Long, Row> open(int split) throws Exception {
            return source.open(splits.get(split));
        }
    }

    private static void assertOneSnapshotWhileHeld(String url, String table, Callable<?> awaitChange) throws Exception {
        fill(Kind.POSTGRES, table, ROWS);
        awaitChange.call();
        Planned<?> planned;
        try (HeldResources held = new HeldResources()) {
            planned = Planned.of(Jdbc.database(url).rows(table, Row.class), held);
            Planned<?> second = Planned.of(Jdbc.database(url).rows(table, List.of(), Row.class), held);
            sql(Kind.POSTGRES, "DELETE FROM " + table + " WHERE n > 10");
            awaitChange.call();
            assertEquals(upTo(ROWS), planned.rows());
            assertEquals(upTo(ROWS), second.rows());
        }
        assertEquals(upTo(10), planned.rows());
    }

    @Test
    void allTasksReadOneSnapshotUntilTheSubmitterLetsGo() throws Exception {
        assertOneSnapshotWhileHeld(DATABASES.url(Kind.POSTGRES), "direct", () -> null);
    }

    @Test
    void theSubmitterSaysInPlainWordsThatItHasLostTheSnapshot() throws Exception {
        fill(Kind.POSTGRES, "lost", ROWS);
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            try (HeldResources held = new HeldResources()) {
                Planned.of(jdbc(Kind.POSTGRES).rows("lost", Row.class), held);
            }
            assertEquals("", printed.toString(StandardCharsets.UTF_8));
            try (HeldResources held = new HeldResources()) {
                Planned.of(jdbc(Kind.POSTGRES).rows("lost", Row.class), held);
                sql(
                        Kind.POSTGRES,
                        "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
                                + " WHERE state = 'idle in transaction'");
            }
        } finally {
            System.setErr(before);
        }
        String warning = printed.toString(StandardCharsets.UTF_8);
        assertTrue(warning.startsWith("The job's snapshot of jdbc:postgresql:"), warning);
    }

    @Test
    void aStandbyGivesASnapshotToo() throws Exception {
        try (Postgres standby = DATABASES.postgres().newStandby()) {
            assertOneSnapshotWhileHeld(standby.url(), "mirrored", () -> {
                String written = Postgres.sql(DATABASES.url(Kind.POSTGRES), "SELECT pg_current_wal_lsn()")
                        .get(0);
                while (Postgres.sql(standby.url(), "SELECT pg_last_wal_replay_lsn() < '" + written + "'")
                        .contains("t")) {
                    Thread.onSpinWait();
                }
                return null;
            });
        }
    }

    @Test
    void aPoolerGivesASnapshotAndKeepsNothingOfIt() throws Exception {
        try (PgBouncer pooler = new PgBouncer(DATABASES.postgres(), 2)) {
            assertOneSnapshotWhileHeld(pooler.url(), "pooled", () -> null);
            bySplit(Jdbc.database(pooler.url()).maxConnections(2).rows("pooled", Row.class), 5);
            String left = "SELECT name FROM pg_settings WHERE source = 'session' AND name NOT IN ('application_name',"
                    + " 'TimeZone', 'DateStyle', 'client_encoding') UNION ALL SELECT name FROM pg_prepared_statements"
                    + " UNION ALL SELECT mode FROM pg_locks WHERE locktype = 'advisory'";
            try (Connection one = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0");
                    Connection other = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0")) {
                for (Connection each : List.of(one, other)) {
                    each.setAutoCommit(false);
                    assertEquals(List.of(), Postgres.sql(each, left));
                }
            }
        }
    }

    @Test
    void aTruncationAfterTheSnapshotIsNotTakenForAnEmptyTable() throws Exception {
        fill(Kind.POSTGRES, "emptied", ROWS);
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(jdbc(Kind.POSTGRES).rows("emptied", Row.class), held);
            sql(Kind.POSTGRES, "TRUNCATE emptied; INSERT INTO emptied VALUES (1)");
            assertSays("truncated", assertThrows(IllegalPlan.class, planned::rows));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void tasksWaitForAServerThatAllowsOneConnection(Kind kind) throws Exception {
        fill(kind, "scarce", ROWS);
        String url = DATABASES.url(kind).replace("user=etl", "user=single");
        if (kind == Kind.POSTGRES) {
            Postgres.sql(
                    DATABASES.postgres().adminUrl(),
                    "CREATE USER single IN ROLE etl CONNECTION LIMIT 1 PASSWORD '" + Postgres.PASSWORD
                            + "'; ALTER USER single SET search_path = etl");
        } else {
            sql(kind, "GRANT ALL ON etl.* TO single@'127.0.0.1' IDENTIFIED BY 'swordfish' WITH MAX_USER_CONNECTIONS 1");
        }
        AtomicInteger tries = new AtomicInteger();
        Jdbc database = Jdbc.database(url).password(() -> tries.incrementAndGet() > 0 ? Postgres.PASSWORD : null);
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(database.rows("scarce", Row.class), held);
            FutureTask<List<Integer>> waiting = new FutureTask<>(planned::rows);
            try (RecordReader<Long, Row> first = planned.open(0)) {
                int before = tries.get();
                new Thread(waiting).start();
                while (tries.get() < before + 2) {
                    assertFalse(waiting.isDone());
                }
                assertTrue(first.next());
                assertEquals(upTo(ROWS), planned.rows(), "a thread gives up its own connection for its next");
                assertTrue(first.next());
                assertEquals(new Row(2), first.value());
            }
            assertEquals(upTo(ROWS), waiting.get());
        }
    }

    /** Another name of the host makes the second task count as one of another process. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void processesShareTheLimitOfConnections(Kind kind) throws Exception {
        fill(kind, "limited", ROWS);
        AtomicInteger tries = new AtomicInteger();
        try (HeldResources held = new HeldResources()) {
            Planned<?> here = Planned.of(jdbc(kind).maxConnections(1).rows("limited", Row.class), held);
            Planned<?> there = Planned.of(
                    Jdbc.database(DATABASES.url(kind).replace("127.0.0.1", "localhost"))
                            .password(() -> tries.incrementAndGet() > 0 ? Postgres.PASSWORD : null)
                            .maxConnections(1)
                            .rows("limited", Row.class),
                    held);
            FutureTask<List<Integer>> waiting = new FutureTask<>(there::rows);
            try (RecordReader<Long, Row> first = here.open(0)) {
                int before = tries.get();
                new Thread(waiting).start();
                while (tries.get() < before + 3) {
                    assertFalse(waiting.isDone());
                }
                assertTrue(first.next());
            }
            assertEquals(upTo(ROWS), waiting.get());
        }
    }

    @Test
    @Timeout(20)
    void aSnapshotDoesNotTakeTheOnlyConnectionOfAnotherLimit() throws Exception {
        fill(Kind.POSTGRES, "mixed", ROWS);
        Jdbc database = jdbc(Kind.POSTGRES);
        try (HeldResources held = new HeldResources()) {
            Planned.of(database.rows("mixed", Row.class), held);
            assertEquals(
                    upTo(ROWS),
                    Planned.of(database.maxConnections(1).rows("mixed", Row.class), held)
                            .rows());
        }
    }

    record Wide(int n, String pad) {}

    /** The rows are more than sockets hold, so the break comes in their midst. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void aReaderGoesOnAfterARestartUnlessItsRowsHaveChanged(Kind kind) throws Exception {
        fill(kind, "lasting", 300);
        var source = jdbc(kind).rows("(SELECT n, repeat('x', 100000) AS pad FROM lasting) q", List.of(), Wide.class);
        try (RecordReader<Long, Wide> reader = openFirst(source)) {
            assertTrue(reader.next());
            FutureTask<Integer> rest = new FutureTask<>(() -> {
                int n = 1;
                while (reader.next()) {
                    assertEquals(++n, reader.value().n());
                }
                return n;
            });
            if (kind == Kind.POSTGRES) {
                DATABASES.postgres().stop();
                new Thread(rest).start();
                DATABASES.postgres().start();
            } else {
                DATABASES.mariaDb().kill();
                new Thread(rest).start();
                DATABASES.mariaDb().start();
            }
            assertEquals(300, rest.get());
        }
        try (RecordReader<Long, Wide> reader = openFirst(source)) {
            assertTrue(reader.next());
            sql(kind, "DELETE FROM lasting WHERE n = 1");
            String url = DATABASES.url(kind);
            if (kind == Kind.POSTGRES) {
                Clients.sql(
                        url,
                        "SELECT pg_terminate_backend(pid, 9999) FROM pg_stat_activity WHERE query ~ '^SELECT \"n'");
            } else {
                Clients.sql(url, "SELECT id FROM information_schema.processlist WHERE info LIKE 'SELECT `n%'")
                        .forEach(id -> Clients.sql(url, "KILL " + id));
            }
            assertSays("have changed", assertThrows(IOException.class, () -> {
                while (reader.next()) {}
            }));
        }
    }

    private static <R, S extends Split> RecordReader<Long, R> openFirst(Source<Long, R, S> source) throws Exception {
        return source.open(source.splits(1 << 20).get(0));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void aWrongLoginIsRefusedAtOnce(Kind kind) throws Exception {
        String url = DATABASES.url(kind);
        for (String wrong : List.of(url + "2", url.replaceFirst("/\\w+\\?", "/nowhere?"))) {
            assertThrows(
                    IllegalPlan.class,
                    () -> Jdbc.database(wrong).rows("t", Row.class).splits(1));
        }
    }

    @Test
    void aServerThatIsDownIsRefusedAtTheSubmissionAndAwaitedByTasksForTheirTime() throws Exception {
        fill(Kind.POSTGRES, "awaited", ROWS);
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(
                    jdbc(Kind.POSTGRES).retryFor(Duration.ofMillis(50)).rows("awaited", Row.class), held);
            DATABASES.postgres().stop();
            try {
                assertSays(
                        "refused",
                        assertThrows(
                                SQLException.class,
                                () -> jdbc(Kind.POSTGRES)
                                        .rows("awaited", Row.class)
                                        .splits(1)));
                assertSays("unavailable", assertThrows(SQLException.class, planned::rows));
            } finally {
                DATABASES.postgres().start();
            }
            assertEquals(upTo(ROWS), planned.rows());
        }
    }

    @Test
    void aMissingFileOfSqliteIsNotCreated(@TempDir Path directory) {
        Path file = directory.resolve("typo.db");
        assertThrows(
                SQLException.class,
                () -> Jdbc.database("jdbc:sqlite:" + file).rows("t", Row.class).splits(1));
        assertFalse(Files.exists(file));
    }

    /** Runs a statement before it passes on each first row of a task. */
    public static final class Disturbed implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String url = args.get(0);
            String statement = args.get(2);
            plan.read(Jdbc.database(url + "&ApplicationName=job").rows(args.get(1), Row.class))
                    .map(row -> {
                        if (row.n() % 20 == 1) {
                            Clients.sql(url, statement);
                        }
                        return row.n();
                    })
                    .write(Text.values(args.get(3)));
        }
    }

    private static Job submit(Rondo rondo, String table, String statement, Path out) throws Exception {
        return rondo.job(Disturbed.class, DATABASES.url(Kind.POSTGRES), table, statement, out.toString())
                .setting("rondo.split-size", "2000")
                .submit();
    }

    private static List<Integer> written(Path out) throws IOException {
        List<Integer> all = new ArrayList<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(out, "part-*")) {
            for (Path part : parts) {
                Files.readAllLines(part).forEach(line -> all.add(Integer.valueOf(line)));
            }
        }
        return all.stream().sorted().toList();
    }

    private static void awaitNo(String session) throws Exception {
        try (Connection watcher = DriverManager.getConnection(DATABASES.url(Kind.POSTGRES))) {
            String query = "SELECT pg_sleep(0.02) FROM pg_stat_activity WHERE application_name = 'job' AND " + session;
            while (!Clients.sql(watcher, query).isEmpty()) {}
        }
    }

    @Test
    void aJobReadsOneSnapshotWhichEndsWithItThoughNobodyWaits(@TempDir Path directory) throws Exception {
        fill(Kind.POSTGRES, "shrinking", ROWS);
        try (Rondo rondo = Rondo.embedded()) {
            Job job = submit(rondo, "shrinking", "DELETE FROM shrinking", directory.resolve("out"));
            awaitNo("true");
            job.await();
        }
        assertEquals(upTo(ROWS), written(directory.resolve("out")));
    }

    @Test
    void aJobOutlivesItsSubmitterAndTheSnapshot(@TempDir Path directory) throws Exception {
        fill(Kind.POSTGRES, "detached", ROWS);
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small());
                Connection gate = DriverManager.getConnection(DATABASES.url(Kind.POSTGRES))) {
            Clients.sql(gate, "SELECT pg_advisory_lock(1)");
            String job;
            try (Rondo rondo = cluster.client()) {
                job = submit(rondo, "detached", "SELECT pg_advisory_xact_lock(1)", directory.resolve("out"))
                        .id();
            }
            awaitNo("query LIKE '%pg_export_snapshot%'");
            Clients.sql(gate, "SELECT pg_advisory_unlock(1)");
            JobStatus status = cluster.jobs().watch(job, -1, 0);
            while (!status.state().isFinal()) {
                status = cluster.jobs().watch(job, status.version(), 1000);
            }
        }
        assertEquals(upTo(ROWS), written(directory.resolve("out")));
    }

    public static final class CopyWithinLimit implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Jdbc database = Jdbc.database(args.get(0)).maxConnections(1);
            plan.read(database.rows("original", Row.class)).write(database.table("duplicate", Row.class));
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneConnectionIsEnoughToCopyATable(Kind kind) throws Exception {
        fill(kind, "original", 20_000);
        sql(kind, "CREATE TABLE duplicate (n int PRIMARY KEY)");
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(CopyWithinLimit.class, DATABASES.url(kind));
        }
        assertEquals(List.of("20000"), DATABASES.client(kind, "SELECT count(*) FROM duplicate;"));
    }

    /** Runs that each commit their position. */
    private static final class Runs {
        private final IncrementalSource<Long, Row, Split> source;
        private Optional<String> position = Optional.empty();

        @SuppressWarnings("unchecked")
        Runs(Jdbc database, String table) {
            source = (IncrementalSource<Long, Row, Split>) database.incrementalRows(table, "k", Row.class, "position");
        }

        List<Integer> next() throws Exception {
            return next(() -> null);
        }

        List<Integer> next(Callable<?> beforeTasks) throws Exception {
            Increment<Split> increment = source.splitsAfter(position, 200_000);
            beforeTasks.call();
            List<List<Row>> all = new ArrayList<>();
            for (Split split : increment.splits()) {
                all.add(read(source, split));
            }
            assertEquals(increment.splits().isEmpty(), sorted(all).isEmpty());
            position = increment.splits().isEmpty() ? position : Optional.of(increment.position());
            return sorted(all);
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachNewRowIsReadOnceThoughEqualValuesComeLater(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE days (n int, k date)");
        Runs runs = new Runs(jdbc(kind), "days");
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO days VALUES (1, '2024-01-01'), (2, '2024-01-02')");
        assertEquals(
                List.of(1, 2), runs.next(() -> DATABASES.client(kind, "INSERT INTO days VALUES (3, '2024-01-02');")));
        sql(kind, "INSERT INTO days VALUES (2, '2024-01-02')");
        assertEquals(List.of(2, 3), runs.next());
        assertEquals(List.of(), runs.next());
        sql(
                kind,
                "INSERT INTO days VALUES (4, '2024-01-02'), (5, '2024-01-03');"
                        + " INSERT INTO days SELECT n, '2024-01-04' FROM " + numbers(kind, 1500));
        assertEquals(List.of(4, 5), runs.next(), "too many equal values are held back");
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO days VALUES (1501, '2024-01-04'), (1502, '2024-01-05')");
        assertEquals(upTo(1502), runs.next());
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO days VALUES (0, NULL)");
        assertSays("no value", assertThrows(IllegalPlan.class, runs::next));

        String type = kind == Kind.POSTGRES ? "timestamptz" : "datetime(6)";
        sql(
                kind,
                "CREATE TABLE loads (n int PRIMARY KEY, k " + type + "); INSERT INTO loads SELECT n,"
                        + " '2024-01-01 10:00:00.123456' FROM " + numbers(kind, 1500));
        runs = new Runs(jdbc(kind), "loads");
        assertEquals(upTo(1500), runs.next());
        assertEquals(List.of(), runs.next());

        sql(kind, "CREATE TABLE ids (n int, k bigint PRIMARY KEY); INSERT INTO ids VALUES (0, 0)");
        runs = new Runs(jdbc(kind), "ids");
        assertEquals(List.of(0), runs.next());
        sql(kind, "INSERT INTO ids SELECT n, n FROM " + numbers(kind, 5000));
        assertEquals(upTo(5000), runs.next(() -> DATABASES.client(kind, "INSERT INTO ids VALUES (9, 9999);")));
        assertEquals(List.of(9), runs.next());
    }

    @ParameterizedTest
    @EnumSource
    void theRowWithTheGreatestIdOfAQueryIsReadOnceThoughItChanges(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE tickets (n int, k int, step int); INSERT INTO tickets VALUES (1, 1, 0), (2, 2, 0)");
        Callable<?> change = () -> DATABASES.client(kind, "UPDATE tickets SET step = step + 1;");
        Runs runs = new Runs(jdbc(kind), "(SELECT * FROM tickets) q");
        assertEquals(List.of(1, 2), runs.next());
        change.call();
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO tickets VALUES (3, 3, 0)");
        assertEquals(List.of(3), runs.next(change));
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO tickets VALUES (4, 4, 0)");
        assertEquals(List.of(4), runs.next(() -> DATABASES.client(kind, "INSERT INTO tickets VALUES (5, 4, 0);")));
        assertEquals(List.of(5), runs.next());
    }

    private static void assertOpenTransactionIsAwaited(Kind kind, String key, String first, String last)
            throws Exception {
        sql(kind, "DROP TABLE IF EXISTS events; CREATE TABLE events (n int, k " + key + ")");
        Runs runs = new Runs(jdbc(kind).retryFor(Duration.ZERO), "events");
        try (Connection slow = DriverManager.getConnection(DATABASES.url(kind))) {
            slow.setAutoCommit(false);
            Clients.sql(slow, first);
            sql(kind, "INSERT INTO events (n) VALUES (2)");
            assertSays("still open", assertThrows(IllegalPlan.class, runs::next));
            Clients.sql(slow, last);
            slow.commit();
        }
        assertEquals(List.of(1, 2), runs.next());
    }

    @Test
    void thePositionDoesNotPassAnOpenTransaction() throws Exception {
        String insert = "INSERT INTO events (n) VALUES (1)";
        assertOpenTransactionIsAwaited(Kind.MARIADB, "serial", insert, "SELECT 1");
        assertOpenTransactionIsAwaited(Kind.POSTGRES, "serial", insert, "SELECT 1");
        assertOpenTransactionIsAwaited(
                Kind.POSTGRES, "serial", "SELECT nextval('events_k_seq')", "INSERT INTO events VALUES (1, lastval())");
        assertOpenTransactionIsAwaited(Kind.POSTGRES, "timestamptz DEFAULT now()", "SELECT 1", insert);
    }
}
