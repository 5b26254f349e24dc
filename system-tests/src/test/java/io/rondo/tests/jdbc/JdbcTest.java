package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.Csv;
import io.rondo.jdbc.Jdbc;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.processes.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Reads and writes a real PostgreSQL. Each test has a schema of its own, and must leave no staging table or
 * transaction.
 */
@Tag("full")
class JdbcTest {
    private static Postgres server;
    private static int schemas;

    @TempDir
    Path directory;

    private String url;
    private Sink<Object, Sale> sales;

    record Sale(long id, String country) {}

    @BeforeAll
    static void start() throws Exception {
        server = new Postgres();
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void makeTables() {
        url = server.newSchema("test" + schemas++);
        sql(
                "CREATE TABLE orders AS SELECT n::bigint * n * n - 8 AS id, 'NL' AS country FROM generate_series(1, 3000) n;"
                        + "CREATE TABLE sales (id bigint PRIMARY KEY, country varchar(2), added date NOT NULL DEFAULT now());"
                        + "CREATE TABLE notes (id bigint REFERENCES sales, country text)");
        sales = Jdbc.database(url).table("sales", Sale.class);
    }

    @AfterEach
    void nothingIsLeft() {
        assertEquals(List.of(), Postgres.leftovers(url));
    }

    private List<String> sql(String statements) {
        return Postgres.sql(url, statements);
    }

    /** No text may show the password. */
    private static void assertSays(String part, String text) {
        assertTrue(text.contains(part) && !text.contains(Postgres.PASSWORD), text);
    }

    private int count(String from) {
        return Integer.parseInt(sql("SELECT count(*) FROM " + from).get(0));
    }

    /** The foreign key of the notes holds only if both tables are filled in one transaction. */
    public static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Jdbc.database(args.get(0)).rows("orders", "id", Sale.class))
                    .write(Jdbc.database(args.get(0)).table("sales", Sale.class))
                    .write(Jdbc.database(args.get(0)).table("notes", Sale.class))
                    .write(Csv.rows(args.get(1)));
        }
    }

    public static final class CopyByNames implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Jdbc shop = Jdbc.database(args.get(0));
            plan.read(shop.rows(shop.quoted(args.get(1)), shop.quoted("id"), Sale.class))
                    .write(shop.table(shop.quoted(args.get(2)), Sale.class));
        }
    }

    @Test
    void aQuotedNameIsNoSql() throws Exception {
        sql("ALTER TABLE orders RENAME TO \"Order items?\"; ALTER TABLE sales RENAME TO \"a\"\"; $$ 'b' {c} --\\\"");
        LocalJobRunner.run(TestJob.of(CopyByNames.class, url, "Order items?", "a\"; $$ 'b' {c} --\\"));
        assertEquals(3000, count("\"a\"\"; $$ 'b' {c} --\\\""));
        assertSays("does not exist", refusal(TestJob.of(CopyByNames.class, url, "(SELECT * FROM notes) x", "notes")));
    }

    private TestJob copy(String out) {
        return TestJob.of(Copy.class, url, directory.resolve(out));
    }

    private String refusal(TestJob job) {
        return assertThrows(RuntimeException.class, () -> LocalJobRunner.run(job))
                .getMessage();
    }

    @Test
    @Tag("smoke")
    void aJobFillsTwoTablesAndADirectoryOrNoneOfThem() {
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            cluster.run(copy("first"));
            JobStatus again = cluster.outcome(copy("second"));
            assertSays("duplicate key", again.failure().message());
            JobSubmission submission =
                    cluster.protocols().jobs().show(again.job()).submission();
            assertSays(
                    "password=***",
                    again + " " + submission.outputs() + submission.code().shownArguments());
        }
        assertEquals(3000, count("orders NATURAL JOIN sales NATURAL JOIN notes"));
        assertEquals(List.of("first"), List.of(directory.toFile().list()));
    }

    private void copyWithNotesThrough(String otherUrl) throws Exception {
        LocalJobRunner.run(
                (plan, args) -> plan.read(Jdbc.database(url).rows("orders", "id", Sale.class))
                        .write(sales)
                        .write(Jdbc.database(otherUrl).table("notes", Sale.class)),
                1);
    }

    @Test
    void twoSpellingsOfAUrlShareOneTransaction() throws Exception {
        copyWithNotesThrough(url.replace("sslmode=disable&", "") + "&sslmode=disable&sslpassword=unused");
        assertEquals(3000, count("notes"));
    }

    @Test
    void aSecondWayIntoOneDatabaseIsRefusedAtTheReservation() {
        String otherSchema = server.newSchema("other");
        Postgres.sql(otherSchema, "CREATE TABLE notes (id bigint, country text)");
        for (String other : List.of(otherSchema, url.replace("127.0.0.1", "localhost"))) {
            assertSays(
                    "through another URL too",
                    assertThrows(IllegalPlan.class, () -> copyWithNotesThrough(other))
                            .getMessage());
            assertEquals(List.of(), Postgres.leftovers(other));
        }
        assertEquals(0, count("sales"));
    }

    @Test
    void theCommandTakesTheDriverFromLibjars() throws Exception {
        Map<Boolean, String> classes = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .collect(Collectors.partitioningBy(
                        entry -> entry.matches(".*/postgresql-[0-9.]+jar"), Collectors.joining(File.pathSeparator)));
        Path jar = directory.resolve("job.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        Process submit = new ProcessBuilder(ChildJvm.command(
                        "-cp",
                        classes.get(false),
                        "io.rondo.cli.SubmitCommand",
                        "--libjars",
                        classes.get(true),
                        "-Drondo.max-attempts=1",
                        jar.toString(),
                        Copy.class.getName(),
                        url,
                        directory.resolve("out").toString()))
                .redirectErrorStream(true)
                .start();
        String printed = new String(submit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, submit.waitFor(), printed);
        assertSays("sales of " + server.address(), printed);
        assertEquals(3000, count("notes"));
    }

    @Test
    void splitsHaveEquallyManyRowsWhateverTheGapsBetweenKeys() throws Exception {
        sql(
                "UPDATE orders SET id = CASE id WHEN 0 THEN 9223372036854775807 ELSE -9223372036854775808 END WHERE id <= 0");
        Jdbc database = Jdbc.database(url.replace(Postgres.PASSWORD, "")).password(() -> Postgres.PASSWORD);
        assertEquals(List.of(1000, 1000, 1000), rowsOfSplits(database.rows("orders", "id", Sale.class)));
        assertEquals(
                List.of(),
                rowsOfSplits(database.rows("(SELECT * FROM orders WHERE country = 'BE') b", "id", Sale.class)));
    }

    @Test
    void allSplitsReadOneSnapshotAsLongAsItIsHeld() throws Exception {
        try (Connection holder = DriverManager.getConnection(url)) {
            holder.setAutoCommit(false);
            String id = Postgres.sql(holder, "SELECT pg_export_snapshot()").get(0);
            var orders = Jdbc.database(url).snapshot(id).rows("orders", "id", Sale.class);
            sql("DELETE FROM orders WHERE id % 2 = 0");
            assertEquals(List.of(1000, 1000, 1000), rowsOfSplits(orders));
            holder.commit();
            assertSays(
                    "snapshot",
                    assertThrows(IllegalPlan.class, () -> rowsOfSplits(orders)).getMessage());
        }
        assertThrows(IllegalPlan.class, () -> Jdbc.database(url).snapshot("1'; DROP TABLE orders; --"));
    }

    private static <S extends Split> List<Integer> rowsOfSplits(Source<Long, Sale, S> source) throws Exception {
        List<Integer> counts = new ArrayList<>();
        for (S split : source.splits(100_000)) {
            try (RecordReader<Long, Sale> reader = source.open(split)) {
                int rows = 0;
                for (; reader.next(); rows++) {
                    assertEquals(reader.value().id(), reader.key());
                }
                counts.add(rows);
            }
        }
        return counts;
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Everything(
            int id,
            Boolean flag,
            Short small,
            Float single,
            Double wide,
            BigDecimal exact,
            String order,
            byte[] raw,
            LocalDate day,
            LocalTime clock,
            LocalDateTime localTime,
            Instant moment,
            UUID token,
            DayOfWeek weekday,
            String document) {}

    @Test
    void valuesOfAllTypesAndNullsSurviveACopy() throws Exception {
        sql("""
            CREATE TYPE weekday AS ENUM ('MONDAY');
            CREATE TABLE a (id int, flag bool, small int2, single real, wide float8, exact numeric, "Order" text, raw bytea,
              day date, clock time, local_time timestamp, moment timestamptz, token uuid, weekday weekday, document jsonb);
            CREATE TABLE b (LIKE a);
            INSERT INTO a VALUES (1, true, -3, 0.1, '-Infinity', 1e-30, 'é''😀', '\\x00ff', '1500-02-28', '23:59:59.999999',
              '2024-03-31 02:30', '2024-03-31 02:30+05', gen_random_uuid(), 'MONDAY', '{"a": [1]}');
            INSERT INTO a VALUES (2)""");
        Jdbc database = Jdbc.database(url);
        LocalJobRunner.run(
                (plan, args) -> plan.read(database.rows("a", "id", Everything.class))
                        .write(database.table("b", Everything.class)),
                1);
        assertEquals(sql("SELECT a::text FROM a ORDER BY id"), sql("SELECT b::text FROM b ORDER BY id"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DROP TABLE notes | does not exist", "ALTER TABLE notes DROP country | there is no column country",
                        "REVOKE INSERT ON notes FROM etl | permission denied",
                "UPDATE orders SET country = id | too long",
                        "UPDATE orders SET id = NULL WHERE id = 0 | cannot be null",
                        "ALTER TABLE orders ALTER id TYPE json USING to_json(id) | ordering operator",
                "ALTER TABLE notes ADD UNIQUE (country) INITIALLY DEFERRED | duplicate key"
            })
    void whatDoesNotFitIsRefusedAndAddsNoRow(String change, String message) {
        sql(change);
        assertSays(message, refusal(copy("out")));
        assertEquals(0, count("sales"));
    }

    @Test
    void aMissingPrivilegeOnTheSchemaIsNamed() {
        sql("REVOKE CREATE ON SCHEMA " + sql("SELECT current_schema").get(0) + " FROM etl");
        assertSays("needs GRANT CREATE", refusal(copy("out")));
    }

    @Test
    void aFailureToConnectDoesNotShowThePassword() {
        Path out = directory.resolve("out");
        assertSays("authentication failed", refusal(TestJob.of(Copy.class, server.url() + "2", out)));
        assertSays("--libjars", refusal(TestJob.of(Copy.class, url.replace("/postgres?", "/a/b?"), out)));
    }

    @Test
    void aTransactionThatCannotBePreparedIsRunAfterTheDecision() throws Exception {
        sql("CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_notify('sales', '');"
                + " RETURN NULL; END $$; CREATE TRIGGER tell AFTER INSERT ON sales EXECUTE FUNCTION tell()");
        reserve(1);
        String prepared = prepare(2, write(1));
        assertEquals(0, count("pg_prepared_xacts") + count("sales"));
        publish(3, prepared);
        clean(4, prepared);
        assertEquals(1, count("sales"));
    }

    /** The statements are those of the release that wrote only through XA. */
    @Test
    void aCommitThatAnEarlierReleaseHasPreparedIsFinished() throws Exception {
        String name = "job sales of " + server.address();
        String id = "rondo_"
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace("-", "");
        sql("CREATE TABLE rondo_commits (id text PRIMARY KEY, job text NOT NULL, state text NOT NULL,"
                + " latest_call bigint NOT NULL, receipts text[], ended timestamptz);"
                + "INSERT INTO rondo_commits VALUES ('" + id + "', 'job', 'open', 2, '{" + id + " 1 1}');"
                + "CREATE TABLE " + id + " AS SELECT 1::bigint AS rondo_attempt, 7::bigint AS id, 'NL' AS country");
        String gid = "1383034468_" + Base64.getEncoder().encodeToString(id.getBytes(StandardCharsets.UTF_8))
                + "_AAAAAAAAAAI=";
        String work = "BEGIN; UPDATE rondo_commits SET state = 'published'; INSERT INTO sales VALUES (7, 'NL');"
                + " PREPARE TRANSACTION '" + gid + "'";
        sql(work);
        publish(3, "2");
        assertEquals(List.of("7"), sql("SELECT id FROM sales"));
        sql("DELETE FROM sales; UPDATE rondo_commits SET state = 'repeat'");
        publish(4, "2");
        clean(5, "2");
        assertEquals(List.of("7"), sql("SELECT id FROM sales"));
        assertEquals(List.of("job"), sql("SELECT job FROM rondo_commits WHERE receipts IS NULL"));
    }

    private void reserve(long call) throws Exception {
        try (Committer committer = sales.committer("job", call)) {
            committer.reserve();
        }
    }

    private String write(int attempt) throws Exception {
        try (SinkWriter<Object, Sale> writer = sales.open(new Attempt("job", 0, attempt, Sale.class))) {
            writer.write(null, new Sale(attempt, "NL"));
            return writer.prepare();
        }
    }

    private String prepare(long call, String receipt) throws Exception {
        try (Committer committer = sales.committer("job", call)) {
            return committer.prepare(List.of(receipt));
        }
    }

    private void publish(long call, String prepared) throws Exception {
        try (Committer committer = sales.committer("job", call)) {
            committer.publish(prepared);
        }
    }

    private void clean(long call, String published) throws Exception {
        try (Committer committer = sales.committer("job", call)) {
            committer.clean(Optional.ofNullable(published));
        }
    }

    private void assertLateCallsAreRefused(String receipt) {
        assertSays(
                "A later call",
                assertThrows(SQLException.class, () -> reserve(1)).getMessage());
        assertSays(
                "A later call",
                assertThrows(SQLException.class, () -> prepare(4, receipt)).getMessage());
    }

    @Test
    void repeatedAndLateCallsAndACrashOfTheServerDoNoHarm() throws Exception {
        reserve(1);
        reserve(2);
        write(1);
        String chosen = write(2);
        prepare(3, chosen);
        String prepared = prepare(5, chosen);
        assertLateCallsAreRefused(chosen);
        server.kill();
        server.start();
        assertEquals(1, count("pg_prepared_xacts"));
        assertEquals(0, count("sales"));
        publish(7, prepared);
        publish(8, prepared);
        assertLateCallsAreRefused(chosen);
        clean(9, prepared);
        clean(10, prepared);
        assertLateCallsAreRefused(chosen);
        publish(6, prepared);
        assertThrows(ConnectorRefusal.class, () -> write(3));
        assertEquals(List.of("2"), sql("SELECT id FROM sales"));
    }

    @Test
    void anAbortEndsACallThatIsStuckInItsTransaction() throws Exception {
        reserve(1);
        String chosen = write(1);
        try (Connection other = DriverManager.getConnection(url)) {
            other.setAutoCommit(false);
            Postgres.sql(other, "LOCK sales");
            FutureTask<String> stuck = new FutureTask<>(() -> prepare(2, chosen));
            new Thread(stuck).start();
            while (count("pg_locks WHERE NOT granted") == 0) {
                assertFalse(stuck.isDone());
            }
            clean(5, null);
            assertThrows(ExecutionException.class, stuck::get);
        }
        assertLateCallsAreRefused(chosen);
        assertEquals(0, count("sales"));
    }

    private void byHand(String verb) {
        sql(verb + " PREPARED '" + sql("SELECT gid FROM pg_prepared_xacts").get(0) + "'");
    }

    @Test
    void aRollbackByHandIsReportedWithAStatementThatMendsIt() throws Exception {
        reserve(1);
        write(1);
        String prepared = prepare(2, write(2));
        byHand("ROLLBACK");
        String message =
                assertThrows(ConnectorRefusal.class, () -> publish(3, prepared)).getMessage();
        assertSays("rolled back by hand", message);
        assertEquals(0, count("sales"));
        sql(message.substring(message.indexOf("UPDATE"), message.indexOf(". To do without")));
        publish(4, prepared);
        publish(5, prepared);
        clean(6, prepared);
        assertEquals(List.of("2"), sql("SELECT id FROM sales"));
    }

    @Test
    void publishingTrustsTheMarkerIfTheDriverReportsAnError() throws Exception {
        sales = Jdbc.database(url + "&socketFactory=" + WatchedSockets.class.getName())
                .table("sales", Sale.class);
        reserve(1);
        String prepared = prepare(2, write(1));
        FutureTask<Void> fasterCommit = new FutureTask<>(() -> byHand("COMMIT"), null);
        WatchedSockets.beforeCommit = fasterCommit;
        publish(3, prepared);
        fasterCommit.get(0, TimeUnit.SECONDS);
        clean(4, prepared);
        assertEquals(List.of("1"), sql("SELECT id FROM sales"));
    }

    @Test
    void aCommitByHandIsReportedIfTheJobAborts() throws Exception {
        reserve(1);
        prepare(2, write(1));
        byHand("COMMIT");
        assertSays(
                "committed by hand",
                assertThrows(ConnectorRefusal.class, () -> clean(3, null)).getMessage());
    }

    @Test
    void lostStagedRowsAreAVoteAgainstTheCommit() throws Exception {
        reserve(1);
        String chosen = write(1);
        sql("TRUNCATE " + Postgres.leftovers(url).get(0));
        assertSays(
                "0 of the 1 rows",
                assertThrows(ConnectorRefusal.class, () -> prepare(2, chosen)).getMessage());
        clean(3, null);
    }

    @Test
    void aLaterJobRemovesMarkersThatAreAWeekOld() throws Exception {
        LocalJobRunner.run(copy("out"));
        sql("UPDATE rondo_commits SET ended = ended - interval '8 days'");
        reserve(1);
        clean(2, null);
        assertEquals(List.of("job"), sql("SELECT job FROM rondo_commits"));
    }

    @Test
    void onlyTheNewestMarkerOfAnEarlierReleaseStays() throws Exception {
        LocalJobRunner.run(copy("out"));
        sql("INSERT INTO rondo_commits (id, job, state, latest_call, ended) VALUES"
                + " ('a', 'older', 'published', 1, '2024-01-01'), ('b', 'newest', 'published', 1, '2024-02-01');"
                + " UPDATE rondo_commits SET ended = ended - interval '8 days'");
        reserve(1);
        clean(2, null);
        assertEquals(List.of("job", "newest"), sql("SELECT job FROM rondo_commits ORDER BY job"));
    }
}
