package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.row.Column;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.testing.Conditions;
import io.rondo.testing.database.Clients;
import io.rondo.testing.database.MariaDb;
import io.rondo.testing.postgres.PgBouncer;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Writes real databases in all modes. No test may leave a staging table or a transaction. */
@Isolated("changes the JVM's time zone")
class WritingTest {
    private static final WriteMode APPEND = WriteMode.append();
    private static WrittenDatabases databases;

    private Schema schema;

    record Sale(Long id, String country, Integer amount) {}

    record Total(String country, long orders, BigDecimal amount) {}

    @BeforeAll
    static void start(@TempDir Path directory) {
        databases = new WrittenDatabases(directory);
    }

    @AfterAll
    static void stop() throws IOException {
        databases.close();
    }

    @AfterEach
    void nothingIsLeft() {
        assertEquals(List.of(), schema == null ? List.of() : schema.leftovers());
    }

    private void use(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        schema.sql("CREATE TABLE sales (id bigint PRIMARY KEY, country varchar(2) NOT NULL,"
                + " amount int CHECK (amount >= 0), note varchar(9) DEFAULT 'new');"
                + "INSERT INTO sales VALUES (1, 'NL', 10, 'old'), (2, 'BE', 20, 'old')");
    }

    private static Sale sale(long id, String country, Integer amount) {
        return new Sale(id, country, amount);
    }

    private Job<Sale> job(WriteMode mode) {
        return new Job<>(Jdbc.database(schema.url()).table("sales", Sale.class, mode));
    }

    private <R extends Record> void write(String table, Class<R> type, WriteMode mode, List<R> rows) throws Exception {
        publish(Jdbc.database(schema.url()).table(table, type, mode), rows);
    }

    private void write(WriteMode mode, Sale... rows) throws Exception {
        write("sales", Sale.class, mode, List.of(rows));
    }

    private void assertSales(String... rows) {
        assertEquals(
                List.of(rows), schema.sql("SELECT concat_ws(' ', id, country, amount, note) FROM sales ORDER BY id"));
    }

    private static String assertRefused(String pattern, Executable call) {
        return assertRefused(IllegalPlan.class, pattern, call);
    }

    /** @param type RuntimeException where it depends on the database whether it refuses, or Rondo does */
    private static String assertRefused(Class<? extends RuntimeException> type, String pattern, Executable call) {
        RuntimeException refusal = assertThrows(type, call);
        assertTrue(new ConnectorFailure("", refusal).isRefusal(), refusal::toString);
        String message = refusal.getMessage();
        assertTrue(message.matches("(?is).*(" + pattern + ").*") && !message.contains(Postgres.PASSWORD), message);
        return message;
    }

    private void assertRefusedBeforeTheDecision(String pattern, WriteMode mode, Sale... rows) {
        try (Job<Sale> job = job(mode)) {
            assertRefused(RuntimeException.class, pattern, () -> job.prepare(List.of(rows)));
        }
    }

    @OnDatabases
    void eachModeChangesTheRowsThatItNames(Kind kind) throws Exception {
        use(kind);
        write(APPEND, sale(3, "NL", null));
        assertSales("1 NL 10 old", "2 BE 20 old", "3 NL new");
        write(WriteMode.upsert("id"), sale(1, "DE", 11), sale(4, "NL", 40));
        assertSales("1 DE 11 old", "2 BE 20 old", "3 NL new", "4 NL 40 new");
        write(WriteMode.upsert("id").adding("amount"), sale(1, "DE", -1), sale(2, "BE", null), sale(3, "NL", 3));
        assertSales("1 DE 10 old", "2 BE 20 old", "3 NL 3 new", "4 NL 40 new");
        write(WriteMode.replaceWhere("country IN ('NL', '?') -- of today"), sale(4, "NL", 41));
        assertSales("1 DE 10 old", "2 BE 20 old", "4 NL 41 new");
        write(WriteMode.replaceAll(), sale(1, "FR", 1));
        assertSales("1 FR 1 new");
        write(WriteMode.replaceAll());
        assertSales();
    }

    @OnDatabases
    void aRepeatedPublicationChangesNothing(Kind kind) throws Exception {
        use(kind);
        WriteMode adding = WriteMode.upsert("id").adding("amount");
        try (Job<Sale> job = new Job<>(Jdbc.database(schema.url()).table("sales", Sale.class, adding))) {
            job.prepare(List.of(sale(1, "NL", 5))).publish();
            job.publish();
        }
        assertSales("1 NL 15 old", "2 BE 20 old");
    }

    @OnDatabases({"POSTGRES", "POSTGRES_XA"})
    void theStagingTableBecomesANewTable(Kind kind) throws Exception {
        use(kind);
        String other = schema.name() + "_other";
        String table = other + ".fresh";
        schema.sql("CREATE SCHEMA %1$s; ALTER DEFAULT PRIVILEGES IN SCHEMA %1$s GRANT SELECT ON TABLES TO PUBLIC"
                .formatted(other));
        Jdbc jdbc = Jdbc.database(schema.url());
        String staged;
        try (Job<Sale> job =
                new Job<>(jdbc.table(table, Sale.class, WriteMode.replaceAll().creatingTable("id")))) {
            String receipt = job.stage(List.of(sale(1, "NL", 1), sale(2, "BE", 2)));
            String staging = receipt.split(" ", 2)[0];
            staged =
                    schema.sql("SELECT pg_relation_filenode('" + staging + "')").get(0);
            schema.sql("INSERT INTO " + staging + " (rondo_attempt, id) VALUES (7, 1), (7, 3)"); // an attempt that lost
            job.prepare(receipt).prepare(receipt);
            assertEquals(List.of("t"), schema.sql("SELECT to_regclass('" + table + "') IS NULL"));
            databases.crash(kind);
            job.sink = jdbc.table(table, Sale.class); // a recovery knows no mode
            job.publish();
            job.publish();
        }
        assertEquals(List.of("(1,NL,1)", "(2,BE,2)"), schema.sql("SELECT t::text FROM " + table + " t ORDER BY id"));
        assertEquals(
                List.of(staged + " t fresh_pkey"),
                schema.sql("SELECT concat_ws(' ', relfilenode, reloptions, obj_description(c.oid, 'pg_class'),"
                        + " has_table_privilege('public', c.oid, 'SELECT'), conname) FROM pg_class c"
                        + " JOIN pg_constraint ON conrelid = c.oid AND contype = 'p' WHERE c.oid = '" + table
                        + "'::regclass"));
    }

    @OnDatabases("POSTGRES")
    void theRowsOfANewTableAreCheckedAndCanStillBeCopied(Kind kind) throws Exception {
        use(kind);
        schema.sql("DROP TABLE sales");
        WriteMode creating = APPEND.creatingTable("id");
        assertRefusedBeforeTheDecision("duplicate key", creating, sale(1, "NL", 1), sale(1, "BE", 2));
        try (Job<Sale> late = job(creating);
                Job<Sale> held = job(creating);
                var backup = DriverManager.getConnection(schema.url())) {
            late.prepare(List.of(sale(1, "NL", 1)));
            String receipt = held.stage(List.of(sale(2, "BE", 2)));
            backup.setAutoCommit(false);
            Clients.sql(backup, "SELECT count(*) FROM " + receipt.split(" ", 2)[0]);
            held.prepare(receipt).publish();
            late.publish();
        }
        assertEquals(List.of("1", "2"), schema.sql("SELECT id FROM sales ORDER BY id"));
    }

    @Test
    void theRowsOfANewTableOfSqliteAreCheckedBeforeTheDecision() throws Exception {
        use(Kind.SQLITE);
        schema.sql("DROP TABLE sales");
        WriteMode creating = APPEND.creatingTable("id", "country");
        assertRefusedBeforeTheDecision("UNIQUE constraint", creating, sale(1, "NL", 1), sale(1, "NL", 2));
        assertRefusedBeforeTheDecision("NOT NULL constraint", creating, sale(1, "NL", 1), sale(2, null, 2));
        try (Job<Sale> job = job(creating)) {
            String receipt = job.stage(List.of(sale(1, "NL", 1), sale(1, "BE", 2)));
            assertRefused("has 2 of the 3 rows", () -> job.prepare(receipt.replaceFirst("2$", "3")));
            job.prepare(receipt).publish();
        }
        assertEquals(List.of("BE", "NL"), schema.sql("SELECT country FROM sales ORDER BY country"));
    }

    @Test
    void aFileOfSqliteThatTheUrlOpensForReadingIsNotWritten() throws Exception {
        use(Kind.SQLITE);
        var job = new Job<>(Jdbc.database(schema.url() + "&open_mode=1").table("sales", Sale.class));
        assertRefused("readonly", () -> job.stage(List.of(sale(3, "NL", 1))));
    }

    record Couponed(
            long id,
            String country,
            @Column(optional = true) String coupon) {}

    record Demanding(
            long id,
            String country,
            @Column(optional = true) String extra,
            String other) {}

    @OnDatabases(except = "POSTGRES_PUBLISHED")
    void anOptionalComponentBecomesAColumnOnRequest(Kind kind) throws Exception {
        use(kind);
        WriteMode mode = WriteMode.upsert("id").addingColumns();
        assertRefused("no column other", () -> write("sales", Demanding.class, mode, List.of()));
        schema.sql("ALTER TABLE sales ADD COLUMN extra int");
        try (Job<Couponed> failed = new Job<>(Jdbc.database(schema.url()).table("sales", Couponed.class, mode))) {
            failed.prepare(List.of(new Couponed(1, "NL", "lost")));
        }
        write("sales", Couponed.class, mode, List.of(new Couponed(2, "BE", "kept")));
        assertEquals(List.of("1", "2 kept"), schema.sql("SELECT concat_ws(' ', id, coupon) FROM sales ORDER BY id"));
    }

    @Test
    @Tag("full")
    void noColumnIsAddedToATableThatSubscribersFollow() throws Exception {
        use(Kind.POSTGRES_PUBLISHED);
        assertRefused(
                ConnectorRefusal.class,
                "each subscriber.*ADD COLUMN",
                () -> write("sales", Couponed.class, APPEND.addingColumns(), List.of()));
    }

    record Visit(long id, Instant moment) {}

    /** A user of PostgreSQL with a setting, or one of MariaDB with a limit and the least rights. */
    private Jdbc asNewUser(String setting, String limit) throws Exception {
        String user = schema.name();
        if (schema.kind().isPostgres()) {
            Clients.sql(
                    (schema.kind().prepares() ? databases.preparing() : databases.plain()).adminUrl(),
                    "CREATE USER %1$s PASSWORD '%2$s' IN ROLE etl; ALTER USER %1$s SET %3$s"
                            .formatted(user, Postgres.PASSWORD, setting));
        } else {
            schema.sql(
                    "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP ON %1$s.* TO %1$s@'127.0.0.1' IDENTIFIED BY '%2$s' %3$s"
                            .formatted(user, MariaDb.PASSWORD, limit));
        }
        return Jdbc.database(schema.url().replace("user=etl", "user=" + user));
    }

    private static <R> void publish(Sink<Object, R> sink, List<R> rows) throws Exception {
        try (Job<R> job = new Job<>(sink)) {
            job.prepare(rows).publish();
        }
    }

    @OnDatabases(except = {"POSTGRES_PUBLISHED", "SQLITE"})
    void defaultsAndTriggersRunInTheDatabasesZoneAndConditionsInUtc(Kind kind) throws Exception {
        use(kind);
        schema.sql(kind.isPostgres() ? """
                CREATE TABLE visits (id bigint, moment timestamptz, stamp timestamp DEFAULT to_timestamp(0));
                CREATE TABLE gone (id bigint, stamp timestamp DEFAULT to_timestamp(0));
                CREATE RULE audit AS ON DELETE TO visits DO ALSO INSERT INTO gone VALUES (old.id)""" : """
                CREATE TABLE visits (id bigint, moment timestamp NULL, stamp datetime DEFAULT from_unixtime(id * 0));
                CREATE TABLE gone (id bigint, stamp datetime);
                CREATE TRIGGER audit AFTER DELETE ON visits FOR EACH ROW INSERT INTO gone VALUES (old.id, from_unixtime(0))""");
        Jdbc nepal = asNewUser("TimeZone = '<+0545>-05:45'", "");
        Instant late = Instant.parse("2024-05-01T23:00:00Z");
        Instant dayBefore = late.minus(Duration.ofDays(1));
        publish(nepal.table("visits", Visit.class), List.of(new Visit(1, dayBefore), new Visit(2, late)));
        publish(
                nepal.table("visits", Visit.class, WriteMode.replaceWhere("CAST(moment AS date) = '2024-05-01'")),
                List.of(new Visit(3, late)));
        publish(
                nepal.table("visits", Visit.class, WriteMode.upsert("id")),
                List.of(new Visit(4, late), new Visit(5, late)));
        publish(nepal.table("visits", Visit.class, WriteMode.replaceWhere("id IN (5, 6)")), List.of());

        assertEquals(
                List.of(List.of(new Visit(1, dayBefore), new Visit(3, late), new Visit(4, late))),
                Databases.bySplit(nepal.rows("visits", "id", Visit.class), 10));
        assertEquals(
                Collections.nCopies(4, "1970-01-01 05:45:00"),
                schema.sql("SELECT concat(stamp) FROM visits UNION ALL SELECT concat(stamp) FROM gone WHERE id = 5"));
    }

    @OnDatabases("MARIADB")
    void theRepeatedHourOfTheDatabasesZoneKeepsItsTwoInstants(Kind kind) throws Exception {
        use(kind);
        schema.sql("""
                INSERT INTO mysql.time_zone VALUES (1, 'N');
                INSERT INTO mysql.time_zone_name VALUES ('West', 1);
                INSERT INTO mysql.time_zone_transition_type VALUES (1, 0, -12600, 0, 'W'), (1, 1, -9000, 1, 'S');
                INSERT INTO mysql.time_zone_transition VALUES (1, 100000, 1), (1, 900000, 0);
                CREATE TABLE visits (id bigint, moment timestamp NULL UNIQUE,
                  stamp datetime DEFAULT now(), utc datetime DEFAULT utc_timestamp())""");
        String usual = schema.sql("SELECT @@global.time_zone; SET GLOBAL time_zone = 'West'")
                .get(0);
        try {
            for (long second : List.of(898_200L, 901_800L)) {
                write(
                        "visits",
                        Visit.class,
                        WriteMode.upsert("moment"),
                        List.of(new Visit(1, Instant.ofEpochSecond(second))));
            }
        } finally {
            schema.sql("SET GLOBAL time_zone = '" + usual + "'");
        }
        assertEquals(
                List.of("898200 -03:30:00", "901800 -03:30:00"),
                schema.sql("SELECT concat(unix_timestamp(moment), ' ', timediff(stamp, utc)) FROM visits ORDER BY 1"));
    }

    @Test
    @Tag("full")
    void theZoneInTheServersConfigurationCountsIfTheUserMayReadIt() throws Exception {
        use(Kind.POSTGRES);
        String administrator = databases.plain().adminUrl() + "&currentSchema=" + schema.name();
        schema.sql("ALTER TABLE sales ALTER note SET DEFAULT current_setting('TimeZone')");
        Clients.sql(administrator, "ALTER SYSTEM SET TimeZone = 'Asia/Baku'");
        try {
            publish(Jdbc.database(administrator).table("sales", Sale.class), List.of(sale(3, "NL", 30)));
        } finally {
            Clients.sql(administrator, "ALTER SYSTEM RESET TimeZone");
        }
        assertSales("1 NL 10 old", "2 BE 20 old", "3 NL 30 Asia/Baku");
    }

    @OnDatabases({"POSTGRES", "MARIADB_AS_MYSQL"})
    void aUsersTimeLimitDoesNotApplyToTheLoad(Kind kind) throws Exception {
        use(kind);
        schema.sql(
                kind.isPostgres()
                        ? "ALTER TABLE sales ALTER note SET DEFAULT current_setting('statement_timeout')"
                        : "CREATE TRIGGER noting BEFORE INSERT ON sales FOR EACH ROW SET new.note = round(@@max_statement_time)");
        Jdbc limited = asNewUser("statement_timeout = '1h'", "WITH MAX_STATEMENT_TIME 3600");
        publish(limited.table("sales", Sale.class), List.of(sale(3, "NL", 30)));
        assertSales("1 NL 10 old", "2 BE 20 old", "3 NL 30 0");
    }

    @OnDatabases({"MARIADB", "MARIADB_AS_MYSQL"})
    void aUserNeedsNoRightToAlterAndLeavesNoRowsWithoutThatToDrop(Kind kind) throws Exception {
        use(kind);
        Jdbc modest = asNewUser("", "");
        WriteMode deleting = WriteMode.upsert("id").deletingMarked("gone").creatingTable();
        for (String table : List.of("sales", "created")) {
            publish(modest.table(table, Event.class, deleting), List.of(new Event(1, null, null, true)));
        }
        assertSales("2 BE 20 old");

        schema.sql("REVOKE DROP ON %1$s.* FROM %1$s@'127.0.0.1'".formatted(schema.name()));
        Job<Sale> job = new Job<>(modest.table("sales", Sale.class));
        job.prepare(List.of(sale(3, "NL", 30))).publish();
        String notice = assertThrows(AssertionError.class, job::close).getMessage();
        assertTrue(notice.contains("GRANT DROP"), notice);
        assertSales("2 BE 20 old", "3 NL 30 new");
        String left = schema.leftovers().get(0);
        assertEquals(List.of(), schema.sql("SELECT id FROM " + left + "; DROP TABLE " + left));
    }

    record Event(long id, String country, Integer amount, Boolean gone) {}

    private void writeEvents(String table, WriteMode mode, Event... rows) throws Exception {
        write(table, Event.class, mode, List.of(rows));
    }

    @OnDatabases(except = "POSTGRES_PUBLISHED")
    void anUpsertKeepsTheNewerVersionAndDeletesMarkedRows(Kind kind) throws Exception {
        use(kind);
        WriteMode newer = WriteMode.upsert("id").keepingNewer("amount");
        write(APPEND, sale(3, "NL", null));
        write(
                newer,
                sale(1, "DE", 9),
                sale(2, "DE", 20),
                sale(3, "DE", 0),
                sale(4, "DE", 10),
                sale(4, "FR", 9),
                sale(4, "FR", 9));
        assertSales("1 NL 10 old", "2 DE 20 old", "3 DE 0 new", "4 DE 10 new");
        assertRefusedBeforeTheDecision("same key and version", newer, sale(1, "NL", 11), sale(1, "BE", 11));
        assertRefusedBeforeTheDecision("no version", newer, sale(1, "NL", 11), sale(1, "BE", null));

        writeEvents(
                "sales",
                newer.deletingMarked("gone"),
                new Event(1, null, 9, true),
                new Event(2, null, 20, true),
                new Event(2, null, 20, true),
                new Event(3, "FR", 1, false),
                new Event(3, null, 2, true),
                new Event(4, null, 11, true),
                new Event(4, "FR", 12, null),
                new Event(5, null, 1, true));
        assertSales("1 NL 10 old", "4 FR 12 new");
        WriteMode marked = WriteMode.upsert("id").deletingMarked("gone");
        writeEvents("sales", marked.adding("amount"), new Event(1, null, null, true), new Event(4, "NL", 1, false));
        assertSales("4 NL 13 new");
        assertRefused(
                "same key",
                () -> writeEvents("sales", marked, new Event(4, null, 1, true), new Event(4, "NL", 1, false)));

        writeEvents("made", marked.creatingTable(), new Event(1, "NL", 1, false), new Event(2, "NL", 1, true));
        schema.sql("ALTER TABLE made ADD COLUMN gone boolean");
        writeEvents("made", marked, new Event(3, "NL", 1, false));
        assertEquals(List.of("1", "3"), schema.sql("SELECT id FROM made ORDER BY id"));
        assertEquals(List.of("3"), schema.sql("SELECT id FROM made WHERE NOT gone"));

        schema.sql("CREATE TABLE texts (id bigint, country text, amount varchar(9))");
        assertRefused("versions as texts", () -> write("texts", Sale.class, newer, List.of()));
    }

    @OnDatabases(except = "SQLITE")
    void aVersionIsComparedAfterTheTransactionThatTheUpsertWaitsFor(Kind kind) throws Exception {
        use(kind);
        WriteMode mode = WriteMode.upsert("id").keepingNewer("amount").deletingMarked("gone");
        writeBeside("UPDATE sales SET amount = 30", "sales", Event.class, mode, new Event(1, "DE", 25, false));
        writeBeside("UPDATE sales SET amount = 40", "sales", Event.class, mode, new Event(2, null, 35, true));
        assertSales("1 NL 40 old", "2 BE 40 old");
        writeBeside("DELETE FROM sales", "sales", Event.class, mode, new Event(1, "DE", 25, false));
        assertSales("1 DE 25 new");
    }

    @OnDatabases
    void whatCanBeCheckedIsRefusedBeforeTheDecision(Kind kind) throws Exception {
        use(kind);
        WriteMode upsert = WriteMode.upsert("id");
        assertRefusedBeforeTheDecision("duplicate|unique", APPEND, sale(1, "NL", 1));
        assertRefusedBeforeTheDecision("duplicate|unique", APPEND, sale(5, "NL", 1), sale(5, "NL", 1));
        assertRefusedBeforeTheDecision("null", APPEND, sale(5, "NL", 1), sale(6, null, 1));
        assertRefusedBeforeTheDecision("constraint", APPEND, sale(5, "NL", 1), sale(6, "NL", -1));
        assertRefusedBeforeTheDecision("constraint", upsert.adding("amount"), sale(1, "NL", -11));
        assertRefusedBeforeTheDecision("same key.* = \"1\"", upsert, sale(1, "NL", 1), sale(1, "NL", 2));
        assertRefusedBeforeTheDecision("null in its key", upsert, new Sale(null, "NL", 1));
        assertRefusedBeforeTheDecision("does not meet", WriteMode.replaceWhere("amount > 5"), sale(5, "NL", null));
        assertRefusedBeforeTheDecision("note", WriteMode.replaceWhere("note = 'old'"));
        assertSales("1 NL 10 old", "2 BE 20 old");
    }

    @Test
    @Tag("full")
    void aFullDiskAfterTheDecisionIsExplained() throws Exception {
        use(Kind.POSTGRES);
        try (Job<Sale> job = job(APPEND)) {
            job.prepare(List.of(sale(3, "NL", 3)));
            schema.sql("CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';"
                    + " CREATE TRIGGER fails BEFORE INSERT ON sales EXECUTE FUNCTION fail()");
            assertRefused(ConnectorRefusal.class, "not published yet.*disk_full.*UPDATE rondo_commits", job::publish);
            schema.sql("DROP TRIGGER fails ON sales");
            job.publish();
        }
        assertSales("1 NL 10 old", "2 BE 20 old", "3 NL 3 new");
    }

    @Test
    void aModeThatCannotWorkIsRefusedWhenTheProgramIsDefined() {
        Jdbc shop = Jdbc.database("jdbc:sqlite:unused.db");
        assertRefused("Choose among id, country", () -> shop.table("t", Sale.class, WriteMode.upsert("key")));
        assertRefused(
                "cannot add",
                () -> shop.table("t", Sale.class, WriteMode.upsert("id").adding("country")));
        assertRefused(
                "cannot add",
                () -> shop.table("t", Sale.class, WriteMode.upsert("id").adding("id")));
        for (String moving : List.of("day = CURRENT_DATE", "at > now() - 1", "day = curdate()", "day = date('now')")) {
            assertRefused("another day", () -> WriteMode.replaceWhere(moving));
        }
        WriteMode.replaceWhere("now = 'now' AND state IN ('now', 'current_date')");
        assertRefused("Only an upsert", () -> APPEND.adding("amount"));
        assertRefused("not to jdbc:h2", () -> Jdbc.database("jdbc:h2:mem:").table("t", Sale.class));
    }

    @OnDatabases(except = "POSTGRES_PUBLISHED")
    void aCreatedTableKeepsExactTotalsAndComesOnlyWithGoodRows(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        String table = Jdbc.database(schema.url()).quoted("To\"ta`ls? {x}");
        WriteMode totals =
                WriteMode.upsert("country").adding("orders", "amount").creatingTable();
        Total small = new Total("nl", 1, new BigDecimal("0.1"));
        assertRefused("same key", () -> write(table, Total.class, totals, List.of(small, small)));
        assertThrows(IllegalStateException.class, () -> schema.sql("SELECT * FROM " + table));
        List<Total> few = List.of(small, new Total("NL", 1, null), new Total("nl ", 1, null));
        List<Total> large = List.of(new Total("nl", 2, new BigDecimal("12345678901234567.2")));
        write(table, Total.class, totals, few);
        if (kind == Kind.SQLITE) { // its first values have made a column of numbers
            assertRefused("15 digits", () -> write(table, Total.class, totals, large));
            schema.sql("DROP TABLE " + table);
            write(table, Total.class, totals, large);
            write(table, Total.class, totals, few);
        } else {
            write(table, Total.class, totals, large);
        }
        assertEquals(List.of("3"), schema.sql("SELECT count(*) FROM " + table));
        String total =
                schema.sql("SELECT amount FROM " + table + " WHERE orders = 3").get(0);
        assertEquals(new BigDecimal("12345678901234567.3"), new BigDecimal(total).stripTrailingZeros());
        assertRefused(
                RuntimeException.class,
                "range|64 bits",
                () -> write(table, Total.class, totals, List.of(new Total("nl", Long.MAX_VALUE, null))));
    }

    /** The job also reads the database that it writes, which SQLite's locks must allow. */
    @OnDatabases
    void tablesThatReferToEachOtherAreReplacedTogether(Kind kind) throws Exception {
        use(kind);
        String deferred = kind.isMariaDb() ? "" : " DEFERRABLE INITIALLY DEFERRED";
        schema.sql("CREATE TABLE notes (id bigint PRIMARY KEY, country text, amount int,"
                + " FOREIGN KEY (id) REFERENCES sales (id)" + deferred + "); INSERT INTO notes VALUES (2, 'BE', 0)");
        assertRefusedBeforeTheDecision("foreign key", WriteMode.replaceAll(), sale(1, "NL", 1));
        Jdbc shop = Jdbc.database(schema.url());
        LocalJobRunner.run(
                (plan, args) -> plan.read(shop.rows("sales", "id", Sale.class))
                        .map(sale -> sale(sale.id() + 10, sale.country(), sale.amount()))
                        .write(shop.table("sales", Sale.class, WriteMode.replaceAll()))
                        .write(shop.table("notes", Sale.class, WriteMode.replaceAll())),
                1);
        assertSales("11 NL 10 new", "12 BE 20 new");
        assertEquals(List.of("11", "12"), schema.sql("SELECT id FROM notes ORDER BY id"));
    }

    @OnDatabases({"POSTGRES", "MARIADB", "SQLITE"})
    void manyBatchesArrive(Kind kind) throws Exception {
        use(kind);
        schema.sql("CREATE TABLE wide (id bigint, country text, amount int)");
        String text = "x".repeat(1000);
        write(
                "wide",
                Sale.class,
                APPEND,
                LongStream.range(0, 5000).mapToObj(id -> sale(id, text, 1)).toList());
        assertEquals(List.of("5000 12497500"), schema.sql("SELECT concat_ws(' ', count(*), sum(id)) FROM wide"));
    }

    @OnDatabases({"POSTGRES", "POSTGRES_PUBLISHED", "MARIADB_AS_MYSQL", "SQLITE"})
    void aConflictThatArisesAfterTheCheckIsReportedUntilItIsRemovedOrTheRowsAreGivenUp(Kind kind) throws Exception {
        use(kind);
        try (Job<Sale> mended = job(APPEND).prepare(List.of(sale(3, "NL", 3)));
                Job<Sale> givenUp = job(APPEND).prepare(List.of(sale(3, "BE", 3)))) {
            write(APPEND, sale(3, "DE", 3));
            assertRefused(ConnectorRefusal.class, "has committed.*(duplicate|unique)", mended::publish);
            schema.sql("DELETE FROM sales WHERE id = 3");
            mended.publish();
            String message =
                    assertRefused(ConnectorRefusal.class, "has committed.*(duplicate|unique)", givenUp::publish);
            schema.sql(message.substring(message.lastIndexOf(", run ") + ", run ".length(), message.length() - 1));
            givenUp.publish();
        }
        assertSales("1 NL 10 old", "2 BE 20 old", "3 NL 3 new");
    }

    @OnDatabases({"POSTGRES", "SQLITE"})
    void aRunIsFinishedInItsOwnModeByAProgramThatHasAnother(Kind kind) throws Exception {
        use(kind);
        try (Job<Sale> job = job(WriteMode.replaceWhere("country = 'NL'")).prepare(List.of(sale(3, "NL", 3)))) {
            job.sink = job(WriteMode.replaceWhere("country = 'BE'")).sink;
            job.publish();
        }
        assertSales("2 BE 20 old", "3 NL 3 new");
    }

    @Test
    void aStoredConditionThatWasAlteredIsNotRun() throws Exception {
        use(Kind.SQLITE);
        try (Job<Sale> job = job(WriteMode.replaceWhere("country = 'NL'")).prepare(List.of())) {
            schema.sql("UPDATE rondo_commits SET receipts = replace(receipts, 'NL', 'BE')");
            assertRefused(ConnectorRefusal.class, "altered", job::publish);
        }
    }

    @OnDatabases
    void ofJobsThatReplaceATableAtOnceOneIsLeftAndAllOfThoseThatAddCount(Kind kind) throws Exception {
        use(kind);
        schema.sql("CREATE TABLE totals (country varchar(2) PRIMARY KEY, orders bigint, amount decimal(9, 2))");
        List<FutureTask<Void>> jobs = new ArrayList<>();
        for (long id = 10; id < 13; id++) {
            Sale sale = sale(id, "NL", 1);
            Total total = new Total("NL", 1, new BigDecimal("0.1"));
            jobs.add(new FutureTask<>(() -> {
                write("sales", Sale.class, WriteMode.replaceAll(), List.of(sale));
                write("totals", Total.class, WriteMode.upsert("country").adding("amount"), List.of(total));
                return null;
            }));
        }
        jobs.forEach(job -> new Thread(job).start());
        for (FutureTask<Void> job : jobs) {
            job.get();
        }
        assertEquals(1, schema.sql("SELECT id FROM sales").size());
        assertEquals(List.of("1"), schema.sql("SELECT count(*) FROM totals WHERE amount = 0.3"));
    }

    record Id(long id) {}

    /** Runs a step while another transaction holds a change, and commits that once the step waits for it. */
    private void beside(String change, Callable<?> step) throws Exception {
        beside(change, step, "SELECT 1");
    }

    /** @param last what that transaction does while the step waits */
    private void beside(String change, Callable<?> step, String last) throws Exception {
        String waiting = schema.kind().isPostgres()
                ? "SELECT 1 FROM pg_locks WHERE NOT granted"
                : "SELECT 1 FROM information_schema.global_status WHERE variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS'"
                        + " AND variable_value > 0";
        FutureTask<?> task = new FutureTask<>(step);
        try (Connection other = DriverManager.getConnection(schema.url());
                Connection watcher = DriverManager.getConnection(schema.url())) {
            other.setAutoCommit(false);
            for (String statement : change.split(";", -1)) {
                Clients.sql(other, statement);
            }
            new Thread(task).start();
            Conditions.until(
                    "the task ends or waits for a lock",
                    () -> task.isDone() || !Clients.sql(watcher, waiting).isEmpty());
            Clients.sql(other, last);
            other.commit();
        }
        task.get();
    }

    /** The server rolls back the transaction that has changed fewer rows. */
    @OnDatabases({"MARIADB", "MARIADB_AS_MYSQL"})
    void aTrialThatLosesADeadlockIsRepeated(Kind kind) throws Exception {
        use(kind);
        schema.sql("CREATE TABLE ballast (n int)");
        try (Job<Sale> job = job(WriteMode.upsert("id").adding("amount"))) {
            beside(
                    "INSERT INTO ballast SELECT seq FROM seq_1_to_1000; UPDATE sales SET amount = 200 WHERE id = 2",
                    () -> job.prepare(List.of(sale(1, "NL", 1), sale(2, "BE", 2))),
                    "UPDATE sales SET amount = 100 WHERE id = 1");
            job.publish();
        }
        assertSales("1 NL 101 old", "2 BE 202 old");
    }

    @OnDatabases({"POSTGRES", "MARIADB"})
    void aTrialWhoseWaitForALockTimesOutIsRepeated(Kind kind) throws Exception {
        use(kind);
        String url = schema.url() + "&socketFactory=" + WatchedSockets.class.getName()
                + (kind.isPostgres()
                        ? "&options=-c%20lock_timeout=20"
                        : "&sessionVariables=innodb_lock_wait_timeout=0");
        WriteMode add = WriteMode.upsert("id").adding("amount");
        try (Job<Sale> job = new Job<>(Jdbc.database(url).table("sales", Sale.class, add));
                Connection other = DriverManager.getConnection(schema.url())) {
            String receipt = job.stage(List.of(sale(1, "NL", 1)));
            other.setAutoCommit(false);
            Clients.sql(other, "UPDATE sales SET amount = 100 WHERE id = 1");
            WatchedSockets.beforeRequest = (request, socket) -> {
                if (request.contains("ROLLBACK")) {
                    assertDoesNotThrow(other::commit);
                }
            };
            job.prepare(receipt).publish();
        } finally {
            WatchedSockets.beforeRequest = (request, socket) -> {};
        }
        assertSales("1 NL 101 old", "2 BE 20 old");
    }

    /** The change meets the transaction that counts: the prepared one, or that after the decision. */
    private <R extends Record> void writeBeside(String change, String table, Class<R> type, WriteMode mode, R row)
            throws Exception {
        try (Job<R> job = new Job<>(Jdbc.database(schema.url()).table(table, type, mode))) {
            if (schema.kind().prepares()) {
                beside(change, () -> job.prepare(List.of(row)));
                job.publish();
            } else {
                job.prepare(List.of(row));
                beside(change, () -> {
                    job.publish();
                    return null;
                });
            }
        }
    }

    private void assertUpsertFollowsOtherWriters(String table) throws Exception {
        WriteMode add = WriteMode.upsert("id").adding("amount");
        String delete = "DELETE FROM sales WHERE id = 1";
        schema.sql("DELETE FROM sales");
        writeBeside("INSERT INTO sales VALUES (1, 'BE', 5, 'old')", table, Sale.class, add, sale(1, "NL", 100));
        assertSales("1 NL 105 old");
        writeBeside("UPDATE sales SET amount = 7", table, Sale.class, add, sale(1, "NL", 100));
        assertSales("1 NL 107 old");
        writeBeside(delete, table, Sale.class, add, sale(1, "NL", 100));
        assertSales("1 NL 100 new");
        writeBeside(
                delete + "; INSERT INTO sales VALUES (1, 'BE', 1, 'old')", table, Sale.class, add, sale(1, "NL", 2));
        assertSales("1 NL 3 old");
        writeBeside("UPDATE sales SET id = 2", table, Sale.class, add, sale(1, "NL", 100));
        assertSales("1 NL 100 new", "2 NL 3 old");
        writeBeside("UPDATE sales SET id = 3 WHERE id = 2", table, Sale.class, add, sale(3, "NL", 1));
        assertSales("1 NL 100 new", "3 NL 4 old");
    }

    /** The server of MariaDB has snapshot isolation on. */
    @OnDatabases(except = "SQLITE")
    void anUpsertComesAfterTheTransactionThatItWaitsFor(Kind kind) throws Exception {
        use(kind);
        assertUpsertFollowsOtherWriters("sales");
        schema.sql("CREATE TABLE ids (id bigint PRIMARY KEY); INSERT INTO ids VALUES (1)");
        writeBeside("DELETE FROM ids", "ids", Id.class, WriteMode.upsert("id"), new Id(1));
        writeBeside("INSERT INTO ids VALUES (2)", "ids", Id.class, WriteMode.upsert("id"), new Id(2));
        assertEquals(List.of("1", "2"), schema.sql("SELECT id FROM ids ORDER BY id"));
    }

    @Test
    @Tag("full")
    void soDoesOneThroughAViewIntoPartitionsWhoseTriggerSkipsNeedlessUpdates() throws Exception {
        schema = databases.newSchema(Kind.POSTGRES_XA);
        schema.sql("""
                CREATE TABLE sales (id bigint PRIMARY KEY, country text, amount int, note text DEFAULT 'new')
                  PARTITION BY RANGE (id);
                CREATE TABLE low PARTITION OF sales FOR VALUES FROM (0) TO (2);
                CREATE TABLE high PARTITION OF sales DEFAULT;
                CREATE TRIGGER skips BEFORE UPDATE ON sales FOR EACH ROW
                  EXECUTE FUNCTION suppress_redundant_updates_trigger();
                CREATE VIEW shown AS TABLE sales""");
        assertUpsertFollowsOtherWriters("shown");
        write(WriteMode.upsert("id"), sale(1, "NL", 100), sale(3, "BE", 4), sale(4, "NL", 4));
        write(WriteMode.upsert("id").adding("amount"), sale(1, "NL", 0));
        assertSales("1 NL 100 new", "3 BE 4 old", "4 NL 4 new");
    }

    @Test
    @Tag("full")
    void anUpsertThatChangesNothingIsDoneThoughMariaDbCountsOnlyChangedRows() throws Exception {
        use(Kind.MARIADB);
        schema = new Schema(Kind.MARIADB, schema.name(), schema.url() + "&useAffectedRows=true");
        write(WriteMode.upsert("id"), sale(1, "NL", 10), sale(2, "BE", 21), sale(3, "NL", 3));
        assertSales("1 NL 10 old", "2 BE 21 old", "3 NL 3 new");
    }

    /** Makes the table skip an event for the rows from Belgium, after a statement. */
    private void skipBelgians(String event, String statement) {
        String when = "skips_%1$s BEFORE %1$s ON sales FOR EACH ROW WHEN (%2$s.country = 'BE')"
                .formatted(event, event.equals("DELETE") ? "OLD" : "NEW");
        Clients.sql(
                schema.url(),
                schema.kind() == Kind.SQLITE
                        ? "CREATE TRIGGER " + when + " BEGIN " + statement + " SELECT RAISE(IGNORE); END"
                        : "CREATE FUNCTION skip_" + event + "() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN "
                                + statement + " RETURN NULL; END$$; CREATE TRIGGER " + when + " EXECUTE FUNCTION skip_"
                                + event + "()");
    }

    @OnDatabases({"POSTGRES", "POSTGRES_XA", "SQLITE"})
    void aRowThatATriggerSwallowsFailsTheJobUnlessThatIsAllowed(Kind kind) throws Exception {
        use(kind);
        skipBelgians("INSERT", "");
        skipBelgians("UPDATE", "");
        WriteMode upsert = WriteMode.upsert("id");
        for (WriteMode mode : List.of(APPEND, WriteMode.replaceAll(), upsert)) {
            assertRefusedBeforeTheDecision("skipped 1 of the job's 2", mode, sale(3, "NL", 3), sale(4, "BE", 4));
        }
        assertRefusedBeforeTheDecision("skipped 1 of the job's 2", upsert, sale(1, "NL", 3), sale(2, "BE", 4));
        write(upsert, sale(1, "NL", 11), sale(2, "BE", 20));
        skipBelgians("DELETE", "");
        assertRefusedBeforeTheDecision("kept 1 of the 2", WriteMode.replaceAll(), sale(3, "NL", 3));
        assertSales("1 NL 11 old", "2 BE 20 old");
        write(WriteMode.replaceAll().allowingSkippedRows(), sale(3, "NL", 3), sale(4, "BE", 4));
        assertSales("2 BE 20 old", "3 NL 3 new");
    }

    @OnDatabases({"POSTGRES", "POSTGRES_XA", "SQLITE"})
    void aTriggerMayRouteRowsElsewhere(Kind kind) throws Exception {
        use(kind);
        schema.sql("CREATE TABLE routed (id bigint)");
        skipBelgians("INSERT", "INSERT INTO routed VALUES (NEW.id);");
        skipBelgians("UPDATE", "INSERT INTO routed VALUES (NEW.id);");
        skipBelgians("DELETE", "INSERT INTO routed VALUES (-OLD.id);");
        write(APPEND, sale(3, "BE", 3));
        write(WriteMode.upsert("id"), sale(1, "NL", 1), sale(2, "BE", 2), sale(4, "BE", 4));
        write(WriteMode.replaceAll(), sale(5, "BE", 5), sale(6, "NL", 6));
        assertSales("2 BE 20 old", "6 NL 6 new");
        assertEquals(List.of("-2", "2", "3", "4", "5"), schema.sql("SELECT id FROM routed ORDER BY id"));
    }

    @Test
    @Tag("full")
    void rulesPoliciesAndConflictClausesSwallowNothingUnnoticed() throws Exception {
        use(Kind.POSTGRES);
        schema.sql("CREATE TABLE routed (id bigint); CREATE RULE routes AS ON INSERT TO sales"
                + " DO INSTEAD INSERT INTO routed VALUES (NEW.id)");
        write(WriteMode.upsert("id"), sale(1, "NL", 11), sale(3, "NL", 3));
        schema.sql("CREATE OR REPLACE RULE routes AS ON INSERT TO sales"
                + " DO INSTEAD INSERT INTO routed SELECT NEW.id WHERE NEW.country = 'NL'");
        write(APPEND, sale(4, "NL", 4));
        assertEquals(List.of("3", "4"), schema.sql("SELECT id FROM routed ORDER BY id"));
        assertRefusedBeforeTheDecision("skipped 1", APPEND, sale(4, "BE", 4));
        schema.sql("""
                DROP RULE routes ON sales;
                ALTER TABLE sales DROP CONSTRAINT sales_pkey, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
                CREATE POLICY sees ON sales FOR SELECT USING (true);
                CREATE POLICY dutch ON sales USING (country = 'NL')""");
        assertRefusedBeforeTheDecision("Row-level security", WriteMode.upsert("id"), sale(2, "NL", 2));
        assertRefusedBeforeTheDecision("kept 1 of the 2", WriteMode.replaceAll());
        write(WriteMode.upsert("id"), sale(1, "NL", 12), sale(5, "NL", 5));
        assertSales("1 NL 12 old", "2 BE 20 old", "5 NL 5 new");

        schema = databases.newSchema(Kind.SQLITE);
        schema.sql("CREATE TABLE sales (id bigint, country text NOT NULL ON CONFLICT IGNORE, amount int)");
        assertRefusedBeforeTheDecision("skipped 1", APPEND, sale(1, null, 1));
    }

    @Test
    @Tag("full")
    void rowsDoNotComeWithoutTheirMarker() throws Exception {
        use(Kind.POSTGRES);
        try (Job<Sale> job = job(APPEND).prepare(List.of(sale(3, "NL", 3)))) {
            schema.sql(
                    "CREATE RULE skips AS ON UPDATE TO rondo_commits WHERE NEW.state = 'published' DO INSTEAD NOTHING");
            assertRefused(ConnectorRefusal.class, "marker .* is not 'published'", job::publish);
            assertSales("1 NL 10 old", "2 BE 20 old");
        }
    }

    /** The statements put the database back, as a failover to a replica that lags does. */
    @OnDatabases({"POSTGRES", "MARIADB_AS_MYSQL", "SQLITE"})
    void stagedRowsAreNotDroppedIfTheirPublicationHasBeenLost(Kind kind) throws Exception {
        use(kind);
        try (Job<Sale> job = job(APPEND).prepare(List.of(sale(3, "NL", 3)))) {
            job.publish();
            schema.sql("DELETE FROM sales WHERE id = 3; UPDATE rondo_commits SET state = 'checked'");
        }
        assertSales("1 NL 10 old", "2 BE 20 old", "3 NL 3 new");
    }

    @OnDatabases({"POSTGRES", "MARIADB", "SQLITE"})
    void anOptionalComponentNeedsItsColumn(Kind kind) throws Exception {
        record Offer(
                long id,
                String country,
                @Column(optional = true) String coupon) {}
        use(kind);
        String message;
        try (Job<Offer> job = new Job<>(Jdbc.database(schema.url()).table("sales", Offer.class))) {
            message = assertRefused("no column coupon", () -> job.committer().reserve());
        }
        schema.sql(message.substring(message.indexOf("ALTER TABLE"), message.indexOf(", or write")));
        write("sales", Offer.class, APPEND, List.of(new Offer(3, "NL", "SPRING")));
        assertEquals(List.of("SPRING"), schema.sql("SELECT coupon FROM sales WHERE id = 3"));
    }

    @OnDatabases({"POSTGRES", "POSTGRES_PUBLISHED"})
    void defaultPrivilegesOpenNothingThatTheTargetDenies(Kind kind) throws Exception {
        use(kind);
        String reader = "\"Reader of " + schema.name() + "\"";
        String partner = "partner_" + schema.name();
        Postgres.sql(databases.plain().adminUrl(), "CREATE ROLE " + reader + "; CREATE ROLE " + partner);
        schema.sql("ALTER DEFAULT PRIVILEGES IN SCHEMA " + schema.name() + " GRANT ALL ON TABLES TO PUBLIC, " + reader
                + ", " + partner + "; GRANT ALL ON sales TO " + partner);
        try (Job<Sale> job = job(APPEND)) {
            job.prepare(List.of(sale(3, "NL", 3)));
            assertEquals(
                    kind == Kind.POSTGRES ? List.of("rondo_commits " + partner) : List.of(),
                    schema.sql("SELECT DISTINCT relname || ' ' || grantee::regrole FROM pg_class, aclexplode(relacl)"
                            + " WHERE relname LIKE 'rondo%' AND pg_table_is_visible(oid) AND grantee <> relowner"));
        }
    }

    @Test
    void theStagingFileHasTheModeOfItsDatabase() throws Exception {
        use(Kind.SQLITE);
        Files.setPosixFilePermissions(Path.of(schema.name()), PosixFilePermissions.fromString("rw-rw----"));
        try (Job<Sale> job = job(APPEND)) {
            job.stage(List.of(sale(3, "NL", 3)));
            Path staging = Path.of(schema.leftovers().get(0));
            assertEquals("rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(staging)));
        }
    }

    @Test
    @Tag("full")
    void mariaDbNeitherMistakesAnotherIndexForTheKeyNorWritesWhatItCannotUndo() throws Exception {
        use(Kind.MARIADB);
        schema.sql("ALTER TABLE sales ADD UNIQUE (country), MODIFY id bigint AUTO_INCREMENT");
        assertRefusedBeforeTheDecision("duplicate", WriteMode.upsert("id"), sale(3, "NL", 3));
        assertRefusedBeforeTheDecision("same key", WriteMode.upsert("country"), sale(3, "de", 3), sale(4, "DE", 3));
        write(APPEND, sale(0, "DE", 0));
        assertSales("0 DE 0 new", "1 NL 10 old", "2 BE 20 old");
        schema.sql("ALTER TABLE sales ENGINE = MyISAM");
        assertRefusedBeforeTheDecision("engine MyISAM", APPEND);
    }

    @Test
    void sqliteComparesKeysInTheirCollation() throws Exception {
        schema = databases.newSchema(Kind.SQLITE);
        schema.sql("CREATE TABLE sales (id int, country text COLLATE NOCASE UNIQUE, amount int);"
                + "INSERT INTO sales VALUES (1, 'NL', 1)");
        assertRefusedBeforeTheDecision("same key", WriteMode.upsert("country"), sale(3, "nl", 3), sale(4, "NL", 3));
        write(WriteMode.replaceWhere("country = 'nl'"), sale(2, "Nl", 1));
        assertEquals(List.of("2"), schema.sql("SELECT id FROM sales"));
    }

    @OnDatabases({"POSTGRES", "MARIADB", "SQLITE"})
    void aGeneratedColumnIsComputedAndCannotBeWritten(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        schema.sql("CREATE TABLE sales (id bigint, country text, amount int GENERATED ALWAYS AS (2 * id) STORED)");
        assertRefusedBeforeTheDecision("generated", APPEND, sale(1, "NL", 1));
        record Bare(long id) {}
        write("sales", Bare.class, APPEND, List.of(new Bare(4)));
        assertEquals(List.of("8"), schema.sql("SELECT amount FROM sales"));
    }

    @Test
    @Tag("full")
    void aPlainAppendToPostgresIsCheckedWithoutWritingAllRowsTwice() throws Exception {
        use(Kind.POSTGRES);
        List<Sale> rows =
                LongStream.range(3, 2000).mapToObj(id -> sale(id, "NL", 1)).toList();
        try (Job<Sale> job = job(APPEND)) {
            job.prepare(rows);
            assertEquals(List.of("8192"), schema.sql("SELECT pg_relation_size('sales')"));
        }
    }

    @Test
    @Tag("full")
    void unloggedRowsOutliveACrashAfterTheDecisionAndAreMissedBeforeIt() throws Exception {
        use(Kind.POSTGRES_PUBLISHED);
        try (Job<Sale> decided = job(WriteMode.replaceAll()).prepare(List.of(sale(3, "NL", 3)));
                Job<Sale> undecided = job(WriteMode.replaceAll())) {
            String receipt = undecided.stage(List.of(sale(4, "NL", 4)));
            databases.crash(schema.kind());
            assertRefused(
                    ConnectorRefusal.class,
                    "0 of the 1 rows",
                    () -> undecided.committer().prepare(List.of(receipt)));
            decided.publish();
            databases.crash(schema.kind());
            decided.publish();
        }
        assertSales("3 NL 3 new");
    }

    @Test
    @Tag("full")
    void aSubscriberOfAllTablesKeepsRunning() throws Exception {
        Postgres server = databases.plain();
        Postgres.sql(server.adminUrl(), "CREATE DATABASE origin OWNER etl");
        Postgres.sql(server.adminUrl(), "CREATE DATABASE replica");
        String origin = WrittenDatabases.inDatabase("origin", server.adminUrl());
        String replica = WrittenDatabases.inDatabase("replica", server.adminUrl());
        schema = new Schema(Kind.POSTGRES_PUBLISHED, "public", WrittenDatabases.inDatabase("origin", server.url()));
        String table = "CREATE TABLE sales (id bigint PRIMARY KEY, country text, amount int)";
        schema.sql(table);
        Postgres.sql(replica, table);
        Postgres.sql(origin, "CREATE PUBLICATION everything FOR ALL TABLES");
        Postgres.sql(origin, "SELECT pg_create_logical_replication_slot('everything', 'pgoutput')");
        Postgres.sql(
                replica,
                "CREATE SUBSCRIPTION everything CONNECTION '" + origin.substring("jdbc:".length())
                        + "' PUBLICATION everything WITH (create_slot = false, copy_data = false)");
        write(APPEND, sale(1, "NL", 1), sale(2, "BE", 2));
        write(WriteMode.upsert("id").adding("amount"), sale(1, "NL", 10));
        assertRefused(
                ConnectorRefusal.class,
                "CREATE TABLE fresh",
                () -> write("fresh", Sale.class, APPEND.creatingTable(), List.of()));
        write(WriteMode.replaceWhere("country = 'BE'"), sale(3, "BE", 3));
        Conditions.until(
                "the subscriber has the rows",
                () -> Postgres.sql(replica, "SELECT amount FROM sales ORDER BY id")
                        .equals(List.of("11", "3")));
        Postgres.sql(replica, "DROP SUBSCRIPTION everything");
    }

    @OnDatabases({"POSTGRES_PUBLISHED", "MARIADB", "SQLITE"})
    void markersGoAWeekAfterTheirJobs(Kind kind) throws Exception {
        use(kind);
        write(APPEND);
        String markers = kind.isPostgres()
                ? "SELECT viewname FROM pg_views WHERE schemaname = current_schema()"
                : "SELECT id FROM rondo_commits";
        String old = schema.sql(markers).get(0);
        schema.sql(
                kind.isPostgres()
                        ? "COMMENT ON COLUMN " + old + ".ended IS '1'"
                        : "UPDATE rondo_commits SET ended = '2001-01-01 00:00:00'");
        write(APPEND);
        write(APPEND);
        assertEquals(2, schema.sql(markers).size());
        assertFalse(schema.sql(markers).contains(old));
    }

    @OnDatabases({"POSTGRES", "POSTGRES_XA"})
    void aPooledConnectionIsLeftAsItWas(Kind kind) throws Exception {
        try (PgBouncer pool = new PgBouncer(kind.prepares() ? databases.preparing() : databases.plain(), 1)) {
            schema = new Schema(kind, "etl", pool.url() + "&prepareThreshold=0");
            schema.sql("CREATE TABLE sales (id bigint PRIMARY KEY, country text, amount int)");
            String state = "SELECT name || setting FROM pg_settings UNION ALL SELECT pg_backend_pid()::text"
                    + " UNION ALL SELECT name FROM pg_prepared_statements"
                    + " UNION ALL SELECT objid::text FROM pg_locks WHERE locktype = 'advisory'";
            List<String> before = schema.sql(state);
            try (Job<Sale> job =
                    new Job<>(Jdbc.database(pool.url()).table("sales", Sale.class, WriteMode.upsert("id")))) {
                job.prepare(List.of(sale(1, "NL", 1))).publish();
            }
            assertEquals(before, schema.sql(state));
            assertEquals(List.of("1"), schema.sql("SELECT id FROM sales"));
            nothingIsLeft();
            schema = null;
        }
    }

    @OnDatabases({"POSTGRES", "MARIADB", "SQLITE"})
    void extremeValuesArriveAsTheyAreInAnyTimeZone(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        WrittenValues.Table<?> table = WrittenValues.of(kind);
        schema.sql("CREATE TABLE things (" + table.columns() + ")");
        TimeZone before = TimeZone.getDefault();
        try {
            for (String zone : List.of("UTC", "Asia/Kathmandu", "America/St_Johns")) {
                TimeZone.setDefault(TimeZone.getTimeZone(zone)); // PostgreSQL's driver gives it to the session too
                replace(table);
                assertEquals(table.printed(), String.join("\n", printed()).replace('\t', '|') + "\n", zone);
            }
        } finally {
            TimeZone.setDefault(before);
        }
    }

    record Plain(
            long id,
            Short small,
            Integer whole,
            Float single,
            Double wide,
            BigDecimal free,
            BigDecimal price,
            Boolean flag,
            LocalDate day,
            Instant moment,
            String words,
            String document,
            Integer other) {

        /** @param digits of the decimals, at most */
        static Plain random(long id, int digits, Random random) {
            long unscaled = random.nextLong((long) Math.pow(10, random.nextInt(digits + 1)));
            return new Plain(
                    id,
                    id % 7 == 0 ? null : (short) random.nextInt(),
                    random.nextInt(),
                    Float.intBitsToFloat(random.nextInt()),
                    id == 1 ? -0.0 : Double.longBitsToDouble(random.nextLong()),
                    BigDecimal.valueOf(random.nextBoolean() ? unscaled : -unscaled, random.nextInt(digits + 1)),
                    BigDecimal.valueOf(random.nextInt(-999_999, 999_999), random.nextInt(3)),
                    random.nextBoolean(),
                    LocalDate.ofEpochDay(random.nextInt(-700_000, 2_900_000)),
                    Instant.ofEpochSecond(
                            random.nextLong(-60_000_000_000L, 250_000_000_000L), random.nextInt(1_000_000) * 1_000L),
                    "\t\\N\n\u00e9\ud83d\ude00".repeat(random.nextInt(3)),
                    "{\"n\": " + random.nextInt() + "}",
                    null);
        }
    }

    record Entry(LocalDate day, String label) {}

    @Test
    @Tag("full")
    void postgresTellsTodayAsADateFromTodayAsAText() throws Exception {
        schema = databases.newSchema(Kind.POSTGRES);
        schema.sql("CREATE TABLE entries (day date, label text)");
        List<Entry> rows = List.of(new Entry(LocalDate.of(2024, 5, 1), "today"));

        assertRefused(
                "another day", () -> write("entries", Entry.class, WriteMode.replaceWhere("day < 'Today'"), rows));
        write("entries", Entry.class, WriteMode.replaceWhere("label IN ('today', 'now')"), rows);

        assertEquals(List.of("today"), schema.sql("SELECT label FROM entries"));
    }

    /** A column of the type inet makes all rows text, and so does a long decimal with the rest of its batch. */
    @Test
    @Tag("full")
    void rowsInPostgresBinaryFormatEqualThoseInText() throws Exception {
        schema = databases.newSchema(Kind.POSTGRES);
        String columns = "arrival serial, id bigint, small smallint, whole int, single real, wide float8, free numeric,"
                + " price numeric(8, 2), flag boolean, day date, moment timestamptz, words varchar(20), document jsonb";
        schema.sql("CREATE TABLE by_bytes (" + columns + ", other int); CREATE TABLE by_text (" + columns
                + ", other inet); CREATE TABLE by_columns (" + columns + ", other int)");
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        List<Plain> rows = LongStream.range(0, 3000)
                .mapToObj(id -> Plain.random(id, id < 2500 ? 15 : 18, random))
                .toList();

        write("by_bytes", Plain.class, APPEND, rows);
        write("by_text", Plain.class, APPEND, rows);
        writeColumns("by_columns", Plain.class, rows);

        for (String table : List.of("by_bytes", "by_columns")) {
            assertEquals(
                    List.of("3000"),
                    schema.sql("SELECT count(*) FROM " + table + " b JOIN by_text t ON b::text = t::text"),
                    table + ", seed " + seed);
        }
    }

    private <R extends Record> void writeColumns(String table, Class<R> type, List<R> rows) throws Exception {
        try (Job<R> job = new Job<>(Jdbc.database(schema.url()).table(table, type))) {
            job.prepare(job.stageAsColumns(type, rows)).publish();
        }
    }

    private <R extends Record> void replace(WrittenValues.Table<R> table) throws Exception {
        write("things", table.type(), WriteMode.replaceAll(), table.rows());
    }

    private List<String> printed() throws Exception {
        String name = schema.name();
        return switch (schema.kind()) {
            case SQLITE -> Clients.sqlite(Path.of(name), "SELECT * FROM things;");
            case MARIADB -> databases.mariaDb().client(name, "SET time_zone = '+00:00'; SELECT * FROM things;");
            default -> databases.plain().client("SET TimeZone = UTC; SELECT * FROM " + name + ".things;");
        };
    }

    @OnDatabases({"POSTGRES", "MARIADB", "SQLITE"})
    void aValueThatWouldChangeIsRefusedInWords(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        int tables = 0;
        for (WrittenValues.Unfit unfit : WrittenValues.unfit(kind)) {
            String table = "t" + tables++;
            schema.sql("CREATE TABLE " + table + " (v " + unfit.column() + ")");
            RuntimeException refusal =
                    assertThrows(RuntimeException.class, () -> writeOne(table, unfit.row()), unfit::toString);
            assertTrue(new ConnectorFailure("", refusal).isRefusal(), refusal::toString);
            assertTrue(refusal.getMessage().matches("(?s).*column.{1,40}v\\b.*"), refusal::toString);
            Throwable ofColumns = assertThrows(RuntimeException.class, () -> writeOneAsColumns(table, unfit.row()));
            assertEquals(
                    refusal.getClass(),
                    (ofColumns instanceof ConnectorFailure ? ofColumns.getCause() : ofColumns).getClass());
            assertTrue(ofColumns.getMessage().matches("(?s).*column.{1,40}v\\b.*"), ofColumns::toString);
        }
    }

    @SuppressWarnings("unchecked")
    private <R extends Record> void writeOneAsColumns(String table, R row) throws Exception {
        writeColumns(table, (Class<R>) row.getClass(), List.of(row));
    }

    record Stored(BigDecimal number, String text, LocalDate day) {}

    @Test
    void aNumericColumnOfSqliteKeepsNumbersAndWhatOnlyLooksLikeThem() throws Exception {
        schema = databases.newSchema(Kind.SQLITE);
        schema.sql("CREATE TABLE stored (number NUMERIC, text NUMERIC, day DATE)");
        List<Stored> rows = List.of(
                new Stored(new BigDecimal("-9223372036854775808.00"), "1-2", LocalDate.of(10000, 1, 1)),
                new Stored(new BigDecimal("1E+19"), "e5", LocalDate.of(33, 2, 1)),
                new Stored(new BigDecimal("0.00"), "1e", LocalDate.of(2024, 2, 29)),
                new Stored(new BigDecimal("5.180"), "-7", LocalDate.of(2024, 3, 1)));
        write("stored", Stored.class, APPEND, rows);
        assertEquals(
                List.of(
                        "integer text 1-2 +10000-01-01",
                        "real text e5 0033-02-01",
                        "integer text 1e 2024-02-29",
                        "real integer -7 2024-03-01"),
                schema.sql("SELECT concat_ws(' ', typeof(number), typeof(text), text, day) FROM stored"));
        assertRefused(
                "would turn", () -> write("stored", Stored.class, APPEND, List.of(new Stored(null, "+1e-3", null))));
        for (String number : List.of("9223372036854775808", "1E+400", "1.2345E-322")) {
            List<Stored> row = List.of(new Stored(new BigDecimal(number), null, null));
            assertRefused("Round it", () -> write("stored", Stored.class, APPEND, row));
        }
    }

    @SuppressWarnings("unchecked")
    private <R extends Record> void writeOne(String table, R row) throws Exception {
        write(table, (Class<R>) row.getClass(), APPEND, List.of(row));
    }

    /** Reading the table back shows that the created types hold what the record does. */
    @OnDatabases({"POSTGRES", "MARIADB", "SQLITE"})
    void aTableThatIsCreatedFromARecordGivesItBack(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        write("things", WrittenValues.Usual.class, APPEND.creatingTable(), List.of(WrittenValues.USUAL));
        assertEquals(
                List.of(WrittenValues.USUAL),
                readAll(Jdbc.database(schema.url()).rows("things", "id", WrittenValues.Usual.class)));
    }

    private static <R, S extends Split> List<R> readAll(Source<Long, R, S> source) throws Exception {
        List<R> rows = new ArrayList<>();
        for (S split : source.splits(Integer.MAX_VALUE)) {
            try (RecordReader<Long, R> reader = source.open(split)) {
                while (reader.next()) {
                    rows.add(reader.value());
                }
            }
        }
        return rows;
    }
}
