package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.base.log.ProcessLog;
import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.formats.row.Column;
import io.rondo.iceberg.Iceberg;
import io.rondo.iceberg.IcebergTable;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.testing.Conditions;
import io.rondo.testing.database.Clients;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.jdbc.Databases.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole jobs that keep copies of tables while these change. */
@Isolated("diverts the log")
@Tag("full")
class MirrorTest extends ReadDatabases {
    private static Rondo rondo;

    /** Tasks run in this process, and define the same. */
    private static volatile Consumer<Plan> program;

    @TempDir
    Path directory;

    private final List<String> told = new CopyOnWriteArrayList<>();
    private Jdbc shop;

    record First(int id, int amount, String name) {}

    record Second(long id, Long amount, String title, String tier) {}

    record Tiered(int id, @Column(optional = true) String tier) {}

    record Id(int id) {}

    static final class Current implements Program {
        @Override
        public void define(Plan plan, Args args) {
            program.accept(plan);
        }
    }

    @BeforeAll
    static void startEngine() {
        rondo = Rondo.embedded();
    }

    @AfterAll
    static void stopEngine() {
        rondo.close();
    }

    @BeforeEach
    void listen() {
        ProcessLog.divert(event -> event.logger().equals(ProcessLog.NOTICES) && told.add(event.message()));
    }

    @AfterEach
    void stopListening() {
        ProcessLog.divert(event -> false);
    }

    private void createItems(Kind kind) throws Exception {
        shop = jdbc(kind);
        sql(
                kind,
                "DROP TABLE IF EXISTS items; DROP TABLE IF EXISTS twin; DROP TABLE IF EXISTS other;"
                        + " CREATE TABLE items (id bigint PRIMARY KEY, amount bigint, name text); INSERT INTO items VALUES (1, 10, 'a'), (2, 20, 'b')");
    }

    private JobResult run(Consumer<Plan> definition) throws Exception {
        told.clear();
        program = definition;
        return rondo.run(Current.class);
    }

    private <R> Source<Long, R, ?> news(String table, Class<R> type) {
        return shop.incrementalRows(
                table, "id", type, directory.resolve("position").toString());
    }

    private <R> JobResult copy(Class<R> type, WriteMode mode) throws Exception {
        return run(plan -> plan.read(news("items", type)).write(shop.table("twin", type, mode)));
    }

    private static <R> List<R> rows(Source<Long, R, ?> source) throws Exception {
        return Databases.all(source).stream()
                .sorted(Comparator.comparing(Object::toString))
                .toList();
    }

    private void assertCopied(String table, Class<?> type) throws Exception {
        assertEquals(rows(shop.rows("items", type)), rows(shop.rows(table, type)));
    }

    private void assertTold(String part) {
        assertTrue(told.stream().anyMatch(message -> message.contains(part)), told::toString);
    }

    private IcebergTable lakeTable(String name) {
        return Iceberg.jdbc(
                        "jdbc:sqlite:" + directory.resolve("catalog.db"),
                        directory.resolve("lake").toString())
                .table("db." + name);
    }

    private static void migrate(Kind kind) throws Exception {
        sql(
                kind,
                "ALTER TABLE items RENAME COLUMN name TO title; ALTER TABLE items ADD tier varchar(9) DEFAULT 'basic';"
                        + " INSERT INTO items VALUES (3000000000, NULL, 'c', 'gold')");
    }

    @ParameterizedTest
    @EnumSource
    void aTableFollowsItsSource(Kind kind) throws Exception {
        createItems(kind);
        if (kind != Kind.SQLITE) {
            sql(kind, "CREATE TABLE twin (id int PRIMARY KEY, amount int NOT NULL, name varchar(9) NOT NULL)");
        }
        WriteMode mirror = WriteMode.upsert("id").mirroring();
        copy(First.class, mirror);
        assertTrue(copy(First.class, mirror).nothingNew());
        migrate(kind);
        copy(Second.class, mirror);
        assertCopied("twin", Second.class);
        assertSays("no column name", assertThrows(IllegalPlan.class, () -> rows(shop.rows("twin", First.class))));
        for (String loss : List.of("DROP TABLE twin", "DELETE FROM twin")) {
            sql(kind, loss);
            copy(Second.class, mirror);
            assertCopied("twin", Second.class);
        }
        assertTrue(copy(Second.class, mirror).nothingNew());
        sql(kind, "ALTER TABLE twin RENAME COLUMN id TO number");
        assertSays("DROP TABLE twin", assertThrows(JobFailed.class, () -> copy(Second.class, mirror)));
    }

    @Test
    void anIcebergTableFollowsItsSource() throws Exception {
        createItems(Kind.SQLITE);
        IcebergTable twin = lakeTable("twin");
        run(plan -> plan.read(news("items", First.class))
                .write(twin.upsert(First.class, "id").mirroring()));
        migrate(Kind.SQLITE);
        run(plan -> plan.read(news("items", Second.class))
                .write(twin.upsert(Second.class, "id").mirroring()));
        assertEquals(rows(shop.rows("items", Second.class)), rows(twin.read(Second.class)));
        assertTrue(run(program).nothingNew());
    }

    @Test
    void aMirrorGainsAndLosesTables() throws Exception {
        createItems(Kind.SQLITE);
        WriteMode mirror = WriteMode.upsert("id").mirroring();
        copy(Id.class, mirror);
        sql(Kind.SQLITE, "CREATE TABLE fresh (id int PRIMARY KEY)");
        run(program.andThen(plan -> plan.read(news("fresh", Id.class)).write(shop.table("other", Id.class, mirror))));
        assertEquals(List.of(), rows(shop.rows("other", Id.class)));
        assertTrue(copy(Id.class, mirror).nothingNew());
        sql(Kind.SQLITE, "CREATE TABLE last (id int PRIMARY KEY)");
        run(plan -> {
            plan.read(shop.rows("items", Id.class))
                    .write(shop.table("twin", Id.class, WriteMode.replaceAll().mirroring()));
            plan.read(news("last", Id.class)).write(shop.table("last_twin", Id.class, mirror));
        });
    }

    @Test
    void aNewColumnIsNamedAndThenLoadedAndItsRenameIsRefused() throws Exception {
        createItems(Kind.SQLITE);
        WriteMode upsert = WriteMode.upsert("id").creatingTable().addingColumns();
        copy(Id.class, upsert);
        assertEquals(List.of(), told);
        sql(Kind.SQLITE, "ALTER TABLE items ADD tier text DEFAULT 'basic'");
        copy(Id.class, upsert);
        assertTold("no component for it: the column tier");
        copy(Tiered.class, upsert);
        assertCopied("twin", Tiered.class);
        sql(Kind.SQLITE, "ALTER TABLE items RENAME COLUMN tier TO level");
        assertSays("overwrite values with null", assertThrows(Exception.class, () -> run(program)));
    }

    @Test
    void rowsAreNeverAddedTwiceToCloseAGap() throws Exception {
        createItems(Kind.SQLITE);
        run(plan -> {
            var items = plan.read(news("items", Id.class));
            items.write(shop.table("twin", Id.class, WriteMode.upsert("id").creatingTable()));
            items.write(shop.table("other", Id.class, WriteMode.append().creatingTable()));
        });
        sql(Kind.SQLITE, "DROP TABLE twin; INSERT INTO items (id) VALUES (3)");
        assertEquals(
                "target-emptied",
                assertThrows(JobFailed.class, () -> run(program)).code());
        rondo.accept("target-emptied").run(Current.class);
        assertCopied("other", Id.class);
    }

    private JobResult newsAndWhole(WriteMode ofNews, WriteMode ofWhole) throws Exception {
        return run(plan -> {
            plan.read(news("items", Id.class)).write(shop.table("twin", Id.class, ofNews.creatingTable()));
            plan.read(shop.rows("items", First.class))
                    .write(shop.table("other", First.class, ofWhole.creatingTable("id")));
        });
    }

    @Test
    void aWholeTableIsRefreshedWithoutNewsUnlessThatHarmsAnOutput() throws Exception {
        createItems(Kind.SQLITE);
        newsAndWhole(WriteMode.append(), WriteMode.replaceAll());
        sql(Kind.SQLITE, "UPDATE items SET amount = 7");
        assertFalse(run(program).nothingNew());
        assertTrue(newsAndWhole(WriteMode.append(), WriteMode.append()).nothingNew());
        assertTold("add the same rows to other");
        assertTrue(newsAndWhole(WriteMode.replaceAll(), WriteMode.replaceAll()).nothingNew());
        assertTold("Not read: items");
        assertTrue(run(plan -> {
                    plan.read(news("items", Id.class))
                            .write(Text.values(directory.resolve("today").toString()));
                    plan.read(shop.rows("items", First.class))
                            .write(shop.table("other", First.class, WriteMode.replaceAll()));
                })
                .nothingNew());
        assertCopied("other", First.class);
        assertCopied("twin", Id.class);
    }

    @ParameterizedTest
    @EnumSource
    void aMirrorThatKeepsDeletedRowsIsRefused(Kind kind) throws Exception {
        createItems(kind);
        String url = "jdbc:sqlite:" + directory.resolve("copy.db");
        Jdbc copy = Jdbc.database(url);
        assertNoticesDeletes(
                kind, copy.table("twin", Id.class, WriteMode.upsert("id").mirroring()));
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.createStatement().execute("DELETE FROM twin");
        }
        run(program);
        assertEquals(rows(shop.rows("items", Id.class)), rows(copy.rows("twin", Id.class)));
    }

    @Test
    void soIsOneInIceberg() throws Exception {
        createItems(Kind.SQLITE);
        assertNoticesDeletes(
                Kind.SQLITE, lakeTable("twin").upsert(Id.class, "id").mirroring());
    }

    private void assertNoticesDeletes(Kind kind, Sink<Object, Id> twin) throws Exception {
        String position = directory.resolve("position").toString();
        run(plan -> plan.read(shop.incrementalRows("items", "amount", Id.class, position))
                .map(row -> new Id(row.id() + 100))
                .map(row -> new Id(row.id() - 100))
                .write(twin));
        for (int amount : List.of(30, 40)) {
            sql(kind, "UPDATE items SET amount = " + amount + " WHERE id = 2");
            assertFalse(run(program).nothingNew());
        }
        assertTrue(run(program).nothingNew());

        sql(kind, "DELETE FROM items WHERE id = 1");
        assertEquals(
                "mirror-keeps-rows",
                assertThrows(JobFailed.class, () -> run(program)).code());
        sql(kind, "INSERT INTO items VALUES (3, 50, 'c')");
        run(program);
        sql(kind, "INSERT INTO items VALUES (4, 60, 'd')"); // the source is again as large as its mirror
        assertEquals(
                "mirror-keeps-rows",
                assertThrows(JobFailed.class, () -> run(program)).code());
        assertFalse(rondo.setting("rondo.accept", "mirror-keeps-rows")
                .run(Current.class)
                .nothingNew());
    }

    record Version(int id, int amount) {}

    @Test
    void aTableThatIsMeantToOutgrowItsSourceIsNotRefused() throws Exception {
        createItems(Kind.SQLITE);
        for (int run = 0; run < 3; run++) {
            sql(Kind.SQLITE, "UPDATE items SET amount = amount + 100");
            run(plan -> {
                var changes = plan.read(shop.incrementalRows(
                        "items",
                        "amount",
                        Version.class,
                        directory.resolve("position").toString()));
                changes.write(shop.table(
                        "twin", Version.class, WriteMode.upsert("id", "amount").mirroring()));
                changes.flatMap(row -> List.of(new Id(row.id()), new Id(-row.id())), Id.class)
                        .write(shop.table(
                                "other", Id.class, WriteMode.upsert("id").mirroring()));
            });
        }
        assertEquals(6, rows(shop.rows("twin", Version.class)).size());
        assertEquals(4, rows(shop.rows("other", Id.class)).size());
    }

    record Marked(int id, boolean gone) {}

    @Test
    void deletesAreFollowedWithoutNews() throws Exception {
        createItems(Kind.SQLITE);
        copy(Id.class, WriteMode.upsert("id").mirroring());
        sql(Kind.SQLITE, "DELETE FROM items WHERE id = 1");
        run(plan -> plan.read(shop.rows("twin", "id", Id.class))
                .antiJoin(plan.read(shop.rows("items", "id", Id.class)))
                .map(row -> new Marked(row.id(), true))
                .union(plan.read(news("items", Id.class)).map(row -> new Marked(row.id(), false)))
                .write(shop.table(
                        "twin",
                        Marked.class,
                        WriteMode.upsert("id").deletingMarked("gone").mirroring())));
        assertCopied("twin", Id.class);
    }

    @Test
    void idsAreWrittenToAnIdentityColumn() throws Exception {
        createItems(Kind.POSTGRES);
        sql(Kind.POSTGRES, "CREATE TABLE twin (id int GENERATED ALWAYS AS IDENTITY (START 7) PRIMARY KEY)");
        copy(Id.class, WriteMode.upsert("id"));
        assertCopied("twin", Id.class);
    }

    /** The password is fetched for each connection, so both tables grow between any two. */
    @Test
    void allTablesShareOneSnapshotOnOneConnection() throws Exception {
        createItems(Kind.POSTGRES);
        sql(Kind.POSTGRES, "CREATE TABLE other AS TABLE items");
        Jdbc target = Jdbc.database("jdbc:sqlite:" + directory.resolve("target.db"));
        try (Connection writer = DriverManager.getConnection(databases.url(Kind.POSTGRES))) {
            shop = shop.maxConnections(2).password(() -> {
                Clients.sql(
                        writer,
                        "WITH added AS (INSERT INTO items SELECT txid_current() RETURNING id) INSERT INTO other TABLE added");
                return null;
            });
            WriteMode append = WriteMode.append().creatingTable();
            run(plan -> {
                plan.read(news("items", Id.class)).write(target.table("a", Id.class, append));
                plan.read(news("other", Id.class)).write(target.table("b", Id.class, append));
                plan.read(shop.rows("other", Id.class)).write(target.table("c", Id.class, append));
            });
        }
        assertEquals(List.of(), told);
        assertEquals(rows(target.rows("a", Id.class)), rows(target.rows("b", Id.class)));
        assertEquals(rows(target.rows("a", Id.class)), rows(target.rows("c", Id.class)));
    }

    @Test
    void aLongReportStopsNoUpsertAndItsLateRowIsNotLost() throws Exception {
        createItems(Kind.POSTGRES);
        sql(Kind.POSTGRES, "ALTER TABLE items ADD updated timestamptz DEFAULT now()");
        try (Connection report = DriverManager.getConnection(databases.url(Kind.POSTGRES))) {
            report.setAutoCommit(false);
            Clients.sql(report, "SELECT 1");
            sql(Kind.POSTGRES, "INSERT INTO items (id) VALUES (3)");
            run(plan -> plan.read(shop.retryFor(Duration.ZERO)
                            .incrementalRows("items", "updated", Id.class, directory + "/position"))
                    .write(shop.table("twin", Id.class, WriteMode.upsert("id").creatingTable())));
            assertCopied("twin", Id.class);
            Clients.sql(report, "INSERT INTO items (id) VALUES (4)");
            report.commit();
        }
        run(program);
        assertCopied("twin", Id.class);
    }

    record Value(int id, String text, long number, LocalDate day) {}

    @Test
    void valuesThatATargetRefusesAreRejects() throws Exception {
        createItems(Kind.POSTGRES);
        sql(Kind.POSTGRES, "CREATE TABLE twin (id int, text text, number int, day date)");
        List<Value> values = List.of(
                new Value(1, "a", 1, null),
                new Value(2, "\0", 1, null),
                new Value(3, "c", 1L << 31, null),
                new Value(4, "d", 1, LocalDate.MAX));
        Consumer<Plan> both = plan -> plan.createDataset(values, Value.class)
                .write(shop.table("twin", Value.class, WriteMode.replaceAll()))
                .write(lakeTable("twin").overwrite(Value.class).creatingTable("id"));
        assertSays("Value[id=2", assertThrows(JobFailed.class, () -> run(both)));
        Path bad = directory.resolve("bad");
        var job = rondo.job(Current.class).setting("rondo.rejects", bad.toString());
        job.submit().await();
        assertEquals(List.of(values.get(0), values.get(3)), rows(shop.rows("twin", Value.class)));
        assertEquals(values.subList(0, 3), rows(lakeTable("twin").read(Value.class)));
        try (Stream<Path> files = Files.list(bad)) {
            List<String> lines = Files.readAllLines(
                    files.filter(file -> file.getFileName().toString().startsWith("part"))
                            .findAny()
                            .orElseThrow());
            assertEquals(3, lines.size());
            assertTrue(lines.get(2).contains("\"day\"") && lines.get(2).contains("db.twin"), lines::toString);
        }
        assertThrows(
                JobFailed.class,
                () -> job.setting("rondo.max-rejects", "2").submit().await());
    }

    @Test
    void rowsThatAnotherInputHasDeletedDoNotReturn() throws Exception {
        createItems(Kind.SQLITE);
        sql(Kind.SQLITE, "CREATE TABLE other (id int PRIMARY KEY)");
        run(plan -> plan.read(news("items", Tiered.class))
                .map(row -> new Marked(row.id(), false))
                .union(plan.read(news("other", Id.class)).map(row -> new Marked(row.id(), true)))
                .write(shop.table(
                        "twin",
                        Marked.class,
                        WriteMode.upsert("id").deletingMarked("gone").mirroring())));
        sql(Kind.SQLITE, "INSERT INTO other VALUES (1)");
        run(program);
        sql(Kind.SQLITE, "ALTER TABLE items ADD tier text");
        run(program);
        assertEquals(List.of(new Id(2)), rows(shop.rows("twin", Id.class)));
    }

    @Test
    void aLogIsNotReplayed() throws Exception {
        createItems(Kind.SQLITE);
        copy(First.class, WriteMode.upsert("name").creatingTable());
        sql(Kind.SQLITE, "DROP TABLE twin; INSERT INTO items VALUES (3, 30, 'a')");
        assertSays("would read only what is new", assertThrows(JobFailed.class, () -> run(program)));
    }

    @Test
    void aColumnThatAFailedRunHasAddedIsFilled() throws Exception {
        createItems(Kind.SQLITE);
        WriteMode mirror = WriteMode.upsert("id").mirroring();
        copy(Id.class, mirror);
        sql(Kind.SQLITE, "ALTER TABLE twin ADD tier text");
        run(plan -> plan.read(news("items", Id.class))
                .map(row -> new Tiered(row.id(), "x"))
                .write(shop.table("twin", Tiered.class, mirror)));
        assertEquals(List.of(new Tiered(1, "x"), new Tiered(2, "x")), rows(shop.rows("twin", Tiered.class)));
    }

    @Test
    void aReplacedColumnAndARestoredDatabaseAreNoticed() throws Exception {
        createItems(Kind.POSTGRES);
        Path file = directory.resolve("target.db");
        Jdbc target = Jdbc.database("jdbc:sqlite:" + file);
        run(plan -> plan.read(news("items", First.class))
                .write(target.table("twin", First.class, WriteMode.upsert("id").mirroring())));
        byte[] backup = Files.readAllBytes(file);
        sql(Kind.POSTGRES, "ALTER TABLE items DROP name, ADD name text DEFAULT 'other'");
        assertFalse(run(program).nothingNew());
        Files.write(file, backup);
        Consumer<Plan> mirror = program;
        assertThrows(
                JobFailed.class,
                () -> run(plan -> plan.read(news("items", First.class))
                        .filter(row -> Integer.parseInt(row.name()) > 0)
                        .write(target.table(
                                "twin", First.class, WriteMode.upsert("id").mirroring()))));
        run(mirror);
        assertEquals(rows(shop.rows("items", First.class)), rows(target.rows("twin", First.class)));
        assertTrue(run(program).nothingNew());
    }

    /** A catalog asks for its password with each connection, and a step has its own thread. */
    @Test
    void fewTablesAreCommittedAtOnce() throws Exception {
        AtomicInteger most = new AtomicInteger();
        List<Thread> ofOtherTests = threadsInSteps().toList();
        Iceberg lake = Iceberg.jdbc("jdbc:sqlite:" + directory.resolve("catalog.db"), directory.toString())
                .password(() -> {
                    long steps = threadsInSteps()
                            .filter(thread -> !ofOtherTests.contains(thread))
                            .count();
                    most.accumulateAndGet((int) steps, Math::max);
                    return null;
                });
        run(plan -> {
            var none = plan.createDataset(List.<Id>of(), Id.class);
            IntStream.range(0, 10)
                    .forEach(i ->
                            none.write(lake.table("db.t" + i).append(Id.class).creatingTable()));
        });
        assertTrue(most.get() > 0 && most.get() < 8, most::toString);
    }

    private static Stream<Thread> threadsInSteps() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> Stream.of(thread.getValue())
                        .anyMatch(frame -> frame.getClassName().endsWith(".SinkStep")))
                .map(Map.Entry::getKey);
    }

    record Sized(String code, String name, LocalDateTime seen) {}

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void lengthsAndFractionsGrowWhenAValueNeedsIt(Kind kind) throws Exception {
        createItems(kind);
        boolean postgres = kind == Kind.POSTGRES;
        String collation = postgres ? "C" : "latin1_german1_ci";
        sql(
                kind,
                "CREATE TABLE twin (code varchar(2) COLLATE " + shop.quoted(collation)
                        + " PRIMARY KEY, name varchar(2) DEFAULT 'x', seen "
                        + (postgres ? "timestamp(0))" : "timestamp DEFAULT now() ON UPDATE now())"));
        LocalDateTime noon = LocalDateTime.of(2024, 5, 1, 12, 0);
        List<Sized> all = List.of(new Sized("aé", "b", noon), new Sized("long", "c".repeat(300), noon.withNano(1000)));
        for (int count : List.of(1, 2)) {
            try (var job = new Job<>(
                    shop.table("twin", Sized.class, WriteMode.upsert("code").mirroring()))) {
                job.prepare(all.subList(0, count)).publish();
            }
            assertEquals(all.subList(0, count), rows(shop.rows("twin", Sized.class)));
            assertEquals(
                    List.of(collation + (count == 1 ? 2 : 255)),
                    databases.client(
                            kind,
                            "SELECT concat(collation_name, character_maximum_length) FROM information_schema.columns"
                                    + " WHERE table_name = 'twin' AND column_name = 'code';"));
        }
    }

    @Test
    void aLateCleaningKeepsTheColumnsOfANewerVersion() throws Exception {
        createItems(Kind.SQLITE);
        WriteMode mirror = WriteMode.upsert("id").mirroring();
        List<Tiered> rows = List.of(new Tiered(1, "gold"));
        try (var older = new Job<>(shop.table("twin", Id.class, mirror));
                var newer = new Job<>(shop.table("twin", Tiered.class, mirror))) {
            older.prepare(List.of(new Id(1))).publish();
            newer.prepare(rows).publish();
        }
        assertEquals(rows, rows(shop.rows("twin", Tiered.class)));
    }

    /** The snapshot is always taken anew for a query, and one row is updated at each connection. */
    @Test
    void aFirstLoadHasTheRowsThatChangeBetweenItsSnapshots() throws Exception {
        createItems(Kind.POSTGRES);
        Jdbc target = Jdbc.database("jdbc:sqlite:" + directory.resolve("target.db"));
        try (Connection writer = DriverManager.getConnection(databases.url(Kind.POSTGRES))) {
            Jdbc busy = shop.password(() -> {
                Clients.sql(writer, "UPDATE items SET amount = amount + 1 WHERE id = 2");
                return null;
            });
            run(plan -> plan.read(busy.incrementalRows("(TABLE items) q", "amount", Id.class, directory + "/position"))
                    .write(target.table("twin", Id.class, WriteMode.upsert("id").mirroring())));
        }
        assertEquals(List.of(new Id(1), new Id(2)), rows(target.rows("twin", Id.class)));
    }

    record Entry(Integer id, String name, boolean gone) {}

    private long rejectsOf(WriteMode mode, Entry... entries) throws Exception {
        program =
                plan -> plan.createDataset(List.of(entries), Entry.class).write(shop.table("twin", Entry.class, mode));
        return rondo.job(Current.class)
                .setting("rondo.rejects", directory + "/bad")
                .accept("input-all-bad")
                .submit()
                .await()
                .counters()
                .getOrDefault(CounterNames.REJECTED_ROWS, 0L);
    }

    @ParameterizedTest
    @EnumSource
    void aNullThatTheTargetRefusesIsAReject(Kind kind) throws Exception {
        createItems(kind);
        sql(
                kind,
                "CREATE TABLE twin (id integer NOT NULL PRIMARY KEY" + (kind == Kind.MARIADB ? " AUTO_INCREMENT" : "")
                        + ", name text NOT NULL CHECK (name <> 'bad'), gone boolean); INSERT INTO twin VALUES (1, 'a', false)");
        assertEquals(
                1,
                rejectsOf(
                        WriteMode.upsert("id").deletingMarked("gone"),
                        new Entry(1, null, true),
                        new Entry(2, null, false),
                        new Entry(3, "c", false)));
        assertEquals(List.of(new Id(3)), rows(shop.rows("twin", Id.class)));
        assertEquals(1, rejectsOf(WriteMode.append(), new Entry(4, "bad", false)));
        assertSays(
                "--rejects does not take them",
                assertThrows(JobFailed.class, () -> rejectsOf(WriteMode.append(), new Entry(3, "twice", false))));
        if (kind == Kind.POSTGRES) {
            sql(
                    kind,
                    "CREATE FUNCTION fills() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.id = 9; RETURN NEW; END$$;"
                            + " CREATE TRIGGER fills BEFORE INSERT ON twin FOR EACH ROW EXECUTE FUNCTION fills()");
        }
        assertEquals(0, rejectsOf(WriteMode.append(), new Entry(null, "numbered", false)));
    }

    private static void awaitReplay(Postgres standby) throws Exception {
        String written = Postgres.sql(databases.url(Kind.POSTGRES), "SELECT pg_current_wal_lsn()")
                .get(0);
        Conditions.until(
                "the standby has caught up",
                () -> !Postgres.sql(standby.url(), "SELECT pg_last_wal_replay_lsn() < '" + written + "'")
                        .contains("t"));
    }

    @Test
    void aRowThatIsOpenOnThePrimaryReachesTheMirrorOfAStandby() throws Exception {
        createItems(Kind.POSTGRES);
        try (Postgres standby = databases.postgres().newStandby();
                Connection slow = DriverManager.getConnection(databases.url(Kind.POSTGRES))) {
            slow.setAutoCommit(false);
            Clients.sql(slow, "INSERT INTO items (id) VALUES (3)");
            sql(Kind.POSTGRES, "INSERT INTO items (id) VALUES (4)");
            awaitReplay(standby);
            Jdbc source = Jdbc.database(standby.url()).retryFor(Duration.ZERO);
            program = plan -> plan.read(source.incrementalRows("items", "id", Id.class, directory + "/position"))
                    .write(shop.table("twin", Id.class, WriteMode.upsert("id").mirroring()));
            assertEquals(
                    "reads-standby",
                    assertThrows(JobFailed.class, () -> run(program)).code());
            Jobs accepting = rondo.setting("rondo.accept", "reads-standby");
            accepting.run(Current.class);
            assertTold("without hot_standby_feedback");
            slow.commit();
            awaitReplay(standby);
            accepting.run(Current.class);
            assertCopied("twin", Id.class);
            assertTrue(accepting.run(Current.class).nothingNew());
        }
    }
}
