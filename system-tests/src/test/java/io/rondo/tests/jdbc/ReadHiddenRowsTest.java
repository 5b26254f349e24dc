package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.Conditions;
import io.rondo.testing.database.Clients;
import io.rondo.tests.jdbc.Databases.Kind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows that a migration, a reload or a policy hides do not count as deleted. */
@Tag("full")
@Isolated("diverts the process's log")
class ReadHiddenRowsTest extends ReadDatabases {
    private static final String QUERY = "(SELECT n FROM plain) q";
    private static final String RELOAD = "TRUNCATE plain, low; INSERT INTO plain SELECT generate_series(1, 120);"
            + " INSERT INTO low SELECT generate_series(1, 59)";
    private static final String MIGRATION =
            "ALTER TABLE plain ALTER other TYPE bigint; ALTER TABLE parted ALTER other TYPE bigint";
    private static final String SECURITY = "ALTER TABLE plain ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;"
            + " ALTER TABLE parted ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY";

    private final String schema = "s" + UUID.randomUUID().toString().replace("-", "");
    private String url;

    @BeforeEach
    void createTables() throws Exception {
        url = databases.postgres().newSchema(schema);
        run("""
                CREATE TABLE plain (n int PRIMARY KEY, other int);
                CREATE TABLE parted (n int, other int) PARTITION BY RANGE (n);
                CREATE TABLE low PARTITION OF parted FOR VALUES FROM (0) TO (60);
                CREATE TABLE high PARTITION OF parted FOR VALUES FROM (60) TO (200);
                INSERT INTO plain SELECT generate_series(1, 120);
                INSERT INTO parted TABLE plain;
                CREATE VIEW viewed AS SELECT n FROM plain;
                CREATE FUNCTION called() RETURNS TABLE (n int) LANGUAGE plpgsql
                  AS 'BEGIN RETURN QUERY SELECT plain.n FROM plain; END'""");
    }

    private void run(String statements) {
        Clients.sql(url, statements);
    }

    private void runAsAdministrator(String statements) throws Exception {
        Clients.sql(databases.postgres().adminUrl() + "&currentSchema=" + schema, statements);
    }

    private Planned<?> plan(String relation, HeldResources held) {
        return Planned.of(Jdbc.database(url).rows(relation, "n", Row.class), held);
    }

    private List<Integer> read(String relation) throws Exception {
        return readAfter(relation, "SELECT 1");
    }

    /** The change comes between the submission and the tasks. */
    private List<Integer> readAfter(String relation, String change) throws Exception {
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = plan(relation, held);
            run(change);
            return planned.rows();
        }
    }

    private List<Integer> readWithoutSnapshot(String relation) throws Exception {
        return sorted(Databases.bySplit(Jdbc.database(url).rows(relation, "n", Row.class), ROWS));
    }

    private IncrementalRuns<Row> runs(String relation) {
        return new IncrementalRuns<>(Jdbc.database(url), relation, "n", Row.class);
    }

    private List<Integer> readIncrement(String relation) throws Exception {
        return sorted(List.of(runs(relation).nextInSnapshot()));
    }

    /** The change commits once the reader waits for it. */
    private List<Integer> during(String change, Callable<List<Integer>> reading) throws Exception {
        try (Connection other = DriverManager.getConnection(url)) {
            other.setAutoCommit(false);
            Clients.sql(other, change);
            FutureTask<List<Integer>> reader = new FutureTask<>(reading);
            new Thread(reader).start();
            Conditions.until(
                    "the reader ends or waits for a lock",
                    () -> reader.isDone()
                            || !Clients.sql(other, "SELECT 1 FROM pg_locks WHERE NOT granted")
                                    .isEmpty());
            other.commit();
            return reader.get();
        }
    }

    /** @param warning a part of it; empty if there must be none */
    private static void assertReads(int rows, String warning, Callable<List<Integer>> reading) throws Exception {
        try (Warnings.Watch watch = Warnings.watch()) {
            assertEquals(upTo(rows), reading.call());
            String given = String.join("\n", watch.given());
            assertTrue(warning.isEmpty() ? given.isEmpty() : given.contains(warning), given);
        }
    }

    private static void assertRefusedAtSubmission(String part, Callable<?> planning) {
        Throwable refusal = assertThrows(AssertionError.class, planning::call).getCause();
        assertInstanceOf(IllegalPlan.class, refusal);
        assertSays(part, refusal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "viewed", "parted", QUERY})
    void aJobThatStartsDuringARewriteWaitsAndReadsAllRows(String relation) throws Exception {
        assertEquals(upTo(ROWS), during(MIGRATION, () -> read(relation)));
        assertEquals(upTo(ROWS), during(RELOAD, () -> readWithoutSnapshot(relation)));
        assertEquals(upTo(ROWS), during(RELOAD, () -> readIncrement(relation)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"parted", "called() c"})
    void aTaskWithoutTheJobsSnapshotWaitsToo(String relation) throws Exception {
        Planned<?> planned;
        try (HeldResources held = new HeldResources()) {
            planned = plan(relation, held);
        }
        assertEquals(
                upTo(ROWS), during(RELOAD, () -> refusedAndAccepted(Finding.SOURCE_CHANGED, "changed", planned::rows)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "viewed", "parted", QUERY, "called() c"})
    void aRewriteAfterTheSnapshotStopsTheJob(String relation) {
        assertSays("rewritten", assertThrows(ConnectorRefusal.class, () -> readAfter(relation, RELOAD)));
        try (HeldResources held = new HeldResources()) {
            plan("high", held);
            run(MIGRATION);
            assertRefusedAtSubmission("rewritten", () -> plan(relation, held));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain  | INSERT INTO next TABLE high; ALTER TABLE plain RENAME TO old; ALTER TABLE next RENAME TO plain
            viewed | CREATE TABLE fresh AS TABLE plain; CREATE OR REPLACE VIEW viewed AS SELECT n FROM fresh
            viewed | CREATE TABLE fresh AS TABLE plain; CREATE OR REPLACE VIEW viewed AS SELECT n FROM fresh JOIN parted USING (n)
            parted | CREATE TABLE fresh AS TABLE high; DROP TABLE high; ALTER TABLE parted ATTACH PARTITION fresh DEFAULT
            """)
    void soDoesATableThatTakesThePlaceOfAnother(String relation, String swap) {
        run("CREATE TABLE next AS TABLE low");
        assertSays("replaced", assertThrows(ConnectorRefusal.class, () -> readAfter(relation, swap)));
    }

    @Test
    void soDoesAReloadThatAllSnapshotsSee() throws Exception {
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = plan("plain", held);
            sql(
                    Kind.POSTGRES,
                    "SET search_path = " + schema
                            + "; BEGIN; TRUNCATE plain; COPY plain (n) FROM STDIN (FREEZE);\n1\n500\n\\.\nCOMMIT");
            assertSays("truncated", assertThrows(ConnectorRefusal.class, planned::rows));
        }
    }

    @Test
    void maintenanceThatHidesNoRowStopsNothing() throws Exception {
        assertReads(ROWS, "", () -> readAfter("viewed", "VACUUM FULL plain"));
        assertReads(ROWS, "", () -> readAfter("viewed", "ALTER TABLE plain RENAME TO renamed"));
        run("REVOKE ALL ON low FROM etl");
        assertReads(ROWS, "", () -> readAfter("parted", "VACUUM FULL low"));
        assertReads(
                ROWS,
                "",
                () -> readAfter(
                        "parted", "CREATE TABLE rest PARTITION OF parted DEFAULT; INSERT INTO parted VALUES (-1)"));
    }

    @Test
    void aFunctionMayFillATableOfItsOwn() throws Exception {
        run("CREATE FUNCTION staged() RETURNS TABLE (n int) LANGUAGE plpgsql AS 'BEGIN DROP TABLE IF EXISTS own;"
                + " CREATE TEMP TABLE own AS TABLE viewed; RETURN QUERY TABLE own; END'");
        assertReads(ROWS, "", () -> read("staged() s"));
    }

    @Test
    void changesThatShowInTheSnapshotStopTheJob() throws Exception {
        run("CREATE MATERIALIZED VIEW kept AS TABLE plain");
        assertEquals(
                upTo(ROWS),
                refusedAndAccepted(
                        Finding.SOURCE_CHANGED,
                        "refreshed",
                        () -> readAfter("kept", "REFRESH MATERIALIZED VIEW kept")));
        assertRefused(
                Finding.SOURCE_CHANGED, "high", () -> readAfter("parted", "ALTER TABLE parted DETACH PARTITION high"));
        assertReads(59, "", () -> read("parted"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "viewed", "parted", QUERY, "called() c"})
    void aPolicyThatHidesAllRowsEmptiesNoCopy(String relation) throws Exception {
        assertRefused(Finding.HIDDEN_ROWS, "Row-level security", () -> readAfter(relation, SECURITY));
        assertRefused(Finding.HIDDEN_ROWS, "Row-level security", () -> read(relation));
        assertRefused(Finding.HIDDEN_ROWS, "Row-level security", () -> readIncrement(relation));
    }

    @Test
    void aTenantIsRefusedUnlessItAsksForThePolicy() throws Exception {
        run(SECURITY + "; CREATE POLICY own ON plain USING (n <= 10)");
        assertEquals(upTo(10), refusedAndAccepted(Finding.HIDDEN_ROWS, "BYPASSRLS", () -> read("plain")));
        assertEquals(
                upTo(0),
                refusedAndAccepted(Finding.HIDDEN_ROWS, "plain", () -> read("(SELECT n FROM plain WHERE n < 0) q")));
        run("ALTER ROLE CURRENT_USER SET row_security = on");
        try {
            assertReads(10, "", () -> read("plain"));
        } finally {
            run("ALTER ROLE CURRENT_USER RESET row_security");
        }
        url += "&options=-c%20row_security=on";
        assertReads(10, "", () -> read("plain"));
        assertReads(0, "", () -> read("parted"));
    }

    @Test
    void securityThatHidesNothingIsNotMentioned() throws Exception {
        run("ALTER TABLE plain ENABLE ROW LEVEL SECURITY");
        assertReads(ROWS, "", () -> read("plain"));
        run(SECURITY + "; CREATE POLICY everything ON parted FOR SELECT TO etl USING (true);"
                + " ALTER TABLE low ENABLE ROW LEVEL SECURITY");
        assertReads(ROWS, "", () -> read("parted"));
        runAsAdministrator("CREATE VIEW lent AS TABLE plain; GRANT SELECT ON lent TO etl");
        assertReads(ROWS, "", () -> read("lent"));
        run("TRUNCATE plain");
        assertReads(0, "", () -> read("plain"));
    }

    private void useMariaDb() throws Exception {
        url = databases.mariaDb().newSchema(schema) + "&allowMultiQueries=true";
        run("CREATE TABLE plain (n int PRIMARY KEY) PARTITION BY HASH (n) PARTITIONS 2;"
                + " INSERT INTO plain SELECT seq FROM seq_1_to_120; CREATE VIEW viewed AS SELECT n FROM plain");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "viewed", QUERY})
    void mariaDbsTruncationIsNotTakenForTheEndOfAReload(String relation) throws Exception {
        useMariaDb();
        assertReads(ROWS, "", () -> readAfter(relation, "ALTER TABLE plain ADD other int INVISIBLE"));
        assertSays(
                "rewritten",
                assertThrows(ConnectorRefusal.class, () -> readAfter(relation, "ALTER TABLE plain MODIFY n bigint")));
        String reload = "TRUNCATE plain; INSERT INTO plain SELECT seq FROM seq_201_to_320";
        assertSays("truncated", assertThrows(ConnectorRefusal.class, () -> readAfter(relation, reload)));
        assertSays(
                "truncated",
                assertThrows(
                        ConnectorRefusal.class, () -> runs(relation).next(() -> Clients.sql(url, "TRUNCATE plain"))));
        assertReads(0, "", () -> read(relation));
        try (Connection loader = DriverManager.getConnection(url)) {
            loader.setAutoCommit(false);
            Clients.sql(loader, "INSERT INTO plain SELECT seq FROM seq_1_to_120");
            Jdbc impatient = Jdbc.database(url).retryFor(Duration.ZERO);
            assertSays(
                    "being loaded",
                    assertThrows(
                            SQLException.class,
                            () -> impatient.rows(relation, Row.class).splits(1)));
            run("CREATE TABLE first (n int)");
            try (HeldResources held = new HeldResources()) {
                plan("first", held);
                assertRefusedAtSubmission("being loaded", () -> plan(relation, held));
            }
            loader.commit();
        }
        assertReads(ROWS, "", () -> read(relation));
    }
}
