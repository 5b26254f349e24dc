package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.base.log.ProcessLog;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.engine.planned.io.ServerLedger;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.testing.database.Clients;
import io.rondo.testing.database.MariaDb;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.RunIdsTest.Event;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Rondo's own tables in a database that others own, back up and fail over. */
@Tag("full")
@Isolated("silences all watched sockets")
class GuestTest {
    private static final Pattern ADVICE = Pattern.compile("Ask an administrator to run: (.*;)");

    private static WrittenDatabases databases;
    private static Rondo rondo;
    private static int names;

    @BeforeAll
    static void start(@TempDir Path directory) {
        databases = new WrittenDatabases(directory);
        rondo = Rondo.embedded();
    }

    @AfterAll
    static void stop() throws IOException {
        rondo.close();
        databases.close();
    }

    /** Appends a row under a run id, and returns false if the load was skipped. */
    private static boolean loads(String id, String table, String url) throws Exception {
        return !rondo.runId(id).run(RunIdsTest.Load.class, table + "@" + url).nothingNew();
    }

    private static String adviceOf(String id, String table, String url) {
        String message =
                assertThrows(JobFailed.class, () -> loads(id, table, url)).getMessage();
        Matcher advice = ADVICE.matcher(message);
        assertTrue(advice.find(), message);
        return advice.group(1);
    }

    /** A new database of PostgreSQL, in whose schema {@code public} nobody but its administrator may create tables. */
    private record Shop(String name) {
        static Shop create(String statements) throws Exception {
            Shop shop = new Shop("shop" + names++);
            Clients.sql(databases.plain().adminUrl(), "CREATE DATABASE " + shop.name);
            shop.sql("CREATE USER ann_# PASSWORD '" + Postgres.PASSWORD + "'; CREATE USER bob_# PASSWORD '"
                    + Postgres.PASSWORD + "'; REVOKE CREATE ON SCHEMA public FROM PUBLIC; " + statements);
            return shop;
        }

        String adminUrl() throws Exception {
            return WrittenDatabases.inDatabase(name, databases.plain().adminUrl());
        }

        /** Runs statements in which {@code #} stands for its name, since all databases share their users. */
        List<String> sql(String statements) throws Exception {
            return Clients.sql(adminUrl(), statements.replace("#", name));
        }

        String urlOf(String user) throws Exception {
            return WrittenDatabases.inDatabase(name, databases.plain().url()).replace("=etl", "=" + user + "_" + name);
        }

        List<String> schemasWithOwnTables() throws Exception {
            return sql(
                    "SELECT DISTINCT relnamespace::regnamespace::text FROM pg_class WHERE relname LIKE 'rondo%' ORDER BY 1");
        }
    }

    @Test
    void whoMayNotReadATableStillReplacesItsRows(@TempDir Path directory) throws Exception {
        Shop shop = Shop.create(
                "GRANT CREATE ON SCHEMA public TO ann_#; CREATE TABLE t (id bigint); INSERT INTO t VALUES (7); GRANT INSERT, DELETE ON t TO ann_#");
        Path file = Files.writeString(directory.resolve("t.csv"), "id\n1\n");
        for (String mode : List.of("--overwrite", "--replace-rows")) {
            Commands.run(0, "copy " + file + " " + shop.urlOf("ann") + " " + mode);
            assertEquals(List.of("1"), shop.sql("SELECT id FROM t"));
        }
    }

    @Test
    void whoMayOnlyAddRowsLoadsUnderAnIdInSilence() throws Exception {
        Shop shop = Shop.create(
                "GRANT CREATE ON SCHEMA public TO ann_#; CREATE TABLE t (id bigint); GRANT INSERT ON t TO ann_#");
        List<String> said = new CopyOnWriteArrayList<>();
        ProcessLog.divert(event -> event.logger().equals(ProcessLog.NOTICES) && said.add(event.message()));
        try {
            assertTrue(loads("monday", "t", shop.urlOf("ann")));
            assertTrue(loads("tuesday", "t", shop.urlOf("ann")));
        } finally {
            ProcessLog.divert(event -> false);
        }
        assertEquals(List.of(), said);
        assertFalse(loads("monday", "t", shop.urlOf("ann")));
    }

    @Test
    void whoOwnsOneSchemaLoadsIntoItAndKeepsItsIdsWhenRightsChange() throws Exception {
        for (String publication : List.of("", "CREATE PUBLICATION everything FOR ALL TABLES;")) {
            Shop shop = Shop.create(publication + "CREATE SCHEMA \"Raw's\" AUTHORIZATION ann_#;"
                    + " CREATE TABLE \"Raw's\".t (id bigint); ALTER TABLE \"Raw's\".t OWNER TO ann_#");
            assertTrue(loads("monday", "\"Raw's\".t", shop.urlOf("ann")));
            assertFalse(loads("monday", "\"Raw's\".t", shop.urlOf("ann")));
            assertEquals(List.of("\"Raw's\""), shop.schemasWithOwnTables());

            shop.sql("GRANT CREATE ON SCHEMA public TO ann_#");

            assertFalse(loads("monday", "\"Raw's\".t", shop.urlOf("ann")), publication);
            assertEquals(List.of("1"), shop.sql("SELECT count(*) FROM \"Raw's\".t"));
        }
    }

    @Test
    void twoRolesEachLoadTheirOwnTable() throws Exception {
        Shop shop = Shop.create("GRANT CREATE ON SCHEMA public TO ann_#, bob_#");
        for (String user : List.of("ann", "bob")) {
            assertTrue(loads("monday", user, shop.urlOf(user)));
            assertFalse(loads("monday", user, shop.urlOf(user)));
            assertEquals(List.of("1"), shop.sql("SELECT count(*) FROM " + user));
        }
    }

    @Test
    void theStatementsOfARefusalMendItInPostgres() throws Exception {
        Shop shop = Shop.create("CREATE SCHEMA raw; CREATE TABLE raw.t (id bigint)");
        for (String url : List.of(shop.urlOf("ann"), shop.urlOf("bob") + "&rondoSchema=for%20rondo")) {
            shop.sql(adviceOf(url.substring(url.indexOf("user=")), "raw.t", url));

            assertTrue(loads(url.substring(url.indexOf("user=")), "raw.t", url));
        }
        shop.sql("REVOKE DELETE ON ALL TABLES IN SCHEMA public FROM ann_#");
        shop.sql(adviceOf("tuesday", "raw.t", shop.urlOf("ann")));
        assertTrue(loads("tuesday", "raw.t", shop.urlOf("ann")));
    }

    @Test
    void theStatementsOfARefusalMendItInMariaDb() throws Exception {
        Schema schema = databases.newSchema(Kind.MARIADB);
        schema.sql(
                "CREATE DATABASE %1$s_own; CREATE TABLE t (id bigint); GRANT INSERT ON t TO %1$s@'127.0.0.1' IDENTIFIED BY '%2$s'"
                        .formatted(schema.name(), MariaDb.PASSWORD));
        String url =
                schema.url().replace("user=etl", "user=" + schema.name()) + "&rondoSchema=" + schema.name() + "_own";

        schema.sql(adviceOf("monday", "t", url));

        assertTrue(loads("monday", "t", url));
    }

    @OnDatabases
    void anIdIsFoundUnderAnySpellingOfItsTable(Kind kind) throws Exception {
        Schema schema = databases.newSchema(kind);
        String prefix = (kind == Kind.SQLITE ? "main" : schema.name()) + ".";
        schema.sql("CREATE TABLE orders (id bigint); CREATE TABLE items (id bigint)");
        assertTrue(loads("monday", "orders", schema.url()));
        assertTrue(loads("monday", prefix + "items", schema.url()));

        assertFalse(loads("monday", prefix + Jdbc.database(schema.url()).quoted("orders"), schema.url()));
        assertFalse(loads("monday", "items", schema.url()));
    }

    @Test
    void namesInBracketsStayApart() throws Exception {
        String url = databases.newSchema(Kind.SQLITE).url();
        assertTrue(loads("monday", "[old orders]", url));
        assertTrue(loads("monday", "[new orders]", url));
    }

    @Test
    void anIdIsFoundFromAnotherSearchPath() throws Exception {
        Shop shop = Shop.create("CREATE SCHEMA raw AUTHORIZATION ann_#; GRANT CREATE ON SCHEMA public TO ann_#");
        assertTrue(loads("monday", "t", shop.urlOf("ann") + "&currentSchema=raw"));

        assertFalse(loads("monday", "raw.t", shop.urlOf("ann")));
        assertTrue(loads("monday", "t", shop.urlOf("ann")));
    }

    @Test
    void namesakesThatShareALedgerStayApart() throws Exception {
        Shop shop = Shop.create("GRANT CREATE ON SCHEMA public TO ann_#;"
                + " CREATE SCHEMA north AUTHORIZATION ann_#; CREATE SCHEMA south AUTHORIZATION ann_#");
        assertTrue(loads("sunday", "first", shop.urlOf("ann")));
        for (String schema : List.of("north", "south")) {
            String url = shop.urlOf("ann") + "&currentSchema=" + schema + ",public";
            assertTrue(loads("monday", schema + ".t", url), schema);
            assertTrue(loads("tuesday", "t", url), schema);

            assertFalse(loads("monday", "t", url), schema);
            assertFalse(loads("tuesday", schema + ".t", url), schema);
        }
        assertEquals(List.of("public"), shop.schemasWithOwnTables());
    }

    @Test
    void aJobIsNotPublishedToANamesakeOfItsTable() throws Exception {
        String option = "&rondoSchema=" + databases.newSchema(Kind.POSTGRES).name();
        Schema north = databases.newSchema(Kind.POSTGRES);
        Schema south = databases.newSchema(Kind.POSTGRES);
        List.of(north, south).forEach(tenant -> tenant.sql("CREATE TABLE t (id bigint)"));
        try (Job<Event> job = new Job<>(Jdbc.database(north.url() + option).table("t", Event.class))) {
            job.prepare(List.of(new Event(1)));
            var own = job.sink;
            job.sink = Jdbc.database(south.url() + option).table("t", Event.class);
            String refusal = assertThrows(Exception.class, job::publish).getMessage();
            assertTrue(refusal.contains(north.name() + ".t"), refusal);
            job.sink = own;
            job.publish();
        }
        assertEquals(List.of("1"), north.sql("SELECT id FROM t"));
        assertEquals(List.of(), south.sql("SELECT id FROM t"));
    }

    @Test
    void aTableThatIsRestoredWithItsOwnLedgerIsNotReplaced(@TempDir Path directory) throws Exception {
        Shop shop = Shop.create("CREATE SCHEMA raw AUTHORIZATION ann_#");
        Jobs strict = rondo.runId("monday").setting("rondo.reused-id", "fail");
        String target = "raw.t@" + shop.urlOf("ann");
        strict.run(RunIdsTest.Load.class, target);
        String file = directory.resolve("dump").toString();
        databases.plain().run("pg_dump", shop.adminUrl(), "-Fc", "-f", file);
        databases.plain().run("pg_restore", shop.adminUrl(), "--clean", file);

        assertTrue(strict.run(RunIdsTest.Load.class, target).nothingNew());
    }

    @OnDatabases(except = "SQLITE")
    void aSchemaOfTheirOwnLosesNoIdAndKeepsNamesakesApart(Kind kind) throws Exception {
        Schema own = databases.newSchema(kind);
        String option = "&rondoSchema=" + own.name();
        List<Schema> tenants = List.of(databases.newSchema(kind), databases.newSchema(kind));
        for (Schema tenant : tenants) {
            tenant.sql("CREATE TABLE t (id bigint)");
            assertTrue(loads("monday", "t", tenant.url()));

            assertFalse(loads("monday", "t", tenant.url() + option));
            assertTrue(loads("tuesday", "t", tenant.url() + option));
            assertFalse(loads("tuesday", "t", tenant.url() + option));
            if (kind != Kind.POSTGRES_PUBLISHED) { // whose ledger is a set of views, which only the URL leads to
                assertFalse(loads("tuesday", "t", tenant.url()));
            }
            assertEquals(List.of("2"), tenant.sql("SELECT count(*) FROM t"));
        }
        try (Job<Event> job =
                new Job<>(Jdbc.database(tenants.get(0).url() + option).table("t", Event.class))) {
            String receipt = job.stage(List.of(new Event(3)));
            assertEquals(List.of(), tenants.get(0).leftovers());
            assertEquals(1, own.leftovers().size());
            job.prepare(receipt).publish();
        }
        assertEquals(List.of(), own.leftovers());
    }

    @Test
    void mariaDbStagesRowsInTheDatabaseOfTheirTable() throws Exception {
        Schema open = databases.newSchema(Kind.MARIADB);
        Schema closed = databases.newSchema(Kind.MARIADB);
        closed.sql("CREATE TABLE t (id bigint)");
        try (Job<Event> job = new Job<>(Jdbc.database(open.url()).table(closed.name() + ".t", Event.class))) {
            String receipt = job.stage(List.of(new Event(3)));
            assertEquals(List.of(), open.leftovers());
            assertEquals(1, closed.leftovers().size());
            job.prepare(receipt).publish();
        }
        assertEquals(List.of(), closed.leftovers());
        assertEquals(List.of("3"), closed.sql("SELECT id FROM t"));
    }

    @Test
    void sqliteHasNoSchemaToGive() {
        assertThrows(IllegalPlan.class, () -> Jdbc.database("jdbc:sqlite:shop.db?rondoSchema=own"));
    }

    @Test
    void pgDumpRunsBesideALoadAndItsDatabaseTakesTheNext(@TempDir Path directory) throws Exception {
        Shop shop = Shop.create("GRANT CREATE ON SCHEMA public TO ann_#;"
                + " ALTER DEFAULT PRIVILEGES FOR ROLE ann_# GRANT SELECT ON TABLES TO bob_#");
        assertTrue(loads("monday", "t", shop.urlOf("ann")));
        String file = directory.resolve("dump").toString();
        try (Job<Event> job = new Job<>(Jdbc.database(shop.urlOf("ann")).table("t", Event.class))) {
            String receipt = job.stage(List.of(new Event(2)));
            databases
                    .plain()
                    .run(
                            "pg_dump",
                            shop.urlOf("bob"),
                            "--exclude-table=*.rondo_[0-9a-f]{32}(|_kept)",
                            "-Fc",
                            "-f",
                            file);
            job.prepare(receipt).publish();
        }
        Shop restored = Shop.create("");
        databases.plain().run("pg_restore", restored.adminUrl(), file);

        assertFalse(loads("monday", "t", restored.adminUrl()));
        assertTrue(loads("tuesday", "t", restored.adminUrl()));
        assertEquals(List.of("1", "1"), restored.sql("SELECT id FROM t"));
    }

    @Test
    void mariaDbDumpRunsBesideALoadAndItsDatabaseTakesTheNext() throws Exception {
        String option = "&rondoSchema=" + databases.newSchema(Kind.MARIADB).name();
        Schema shop = databases.newSchema(Kind.MARIADB);
        assertTrue(loads("monday", "t", shop.url() + option));
        String dump;
        try (Job<Event> job = new Job<>(Jdbc.database(shop.url() + option).table("t", Event.class))) {
            String receipt = job.stage(List.of(new Event(2)));
            dump = databases.mariaDb().dump(shop.name());
            job.prepare(receipt).publish();
        }
        assertFalse(Pattern.compile("TABLE `rondo_[0-9a-f]{32}").matcher(dump).find());
        Schema restored = databases.newSchema(Kind.MARIADB);
        databases.mariaDb().client(restored.name(), dump);

        assertFalse(loads("monday", "t", restored.url() + option));
        assertTrue(loads("tuesday", "t", restored.url() + option));
        assertEquals(List.of("1", "1"), restored.sql("SELECT id FROM t"));
    }

    @OnDatabases({"POSTGRES", "MARIADB"})
    void aCallOfTheLedgerLeavesAConnectionThatHasFallenSilent(Kind kind) throws Exception {
        String url = databases.newSchema(kind).url() + "&socketFactory=" + WatchedSockets.class.getName();
        TrackedSink sink = (TrackedSink) Jdbc.database(url).table("t", Event.class, WriteMode.append());
        ServerLedger ledger = (ServerLedger) sink.ledger(List.of(sink), true).orElseThrow();
        assertTrue(ledger.lock("run"));

        WatchedSockets.FAILOVERS.incrementAndGet();
        ledger.put("key", "value");

        assertEquals(Optional.of("value"), ledger.get("key"));
        ledger.unlock();
    }
}
