package io.rondo.iceberg;

import static io.rondo.iceberg.Lake.Job.CLEAN;
import static io.rondo.iceberg.Lake.Job.END;
import static io.rondo.iceberg.Lake.Job.PREPARE;
import static io.rondo.iceberg.Lake.Job.PUBLISH;
import static io.rondo.iceberg.Lake.Job.RESERVE;
import static io.rondo.iceberg.TableReadingTest.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.SinkWriter;
import io.rondo.base.log.Warnings;
import io.rondo.formats.row.Column;
import io.rondo.iceberg.Lake.Job;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upserts and deletes by key, alone and beside other writers. */
@Tag("slow")
class TableUpsertTest {
    record Row(long id, String name, Long version) {}

    record Event(Long id, String name, Long version, boolean gone) {}

    record Id(long id) {}

    @TempDir
    Path directory;

    private Lake lake;

    @BeforeEach
    void open() throws Exception {
        lake = new Lake(TestCatalog.sqlite(directory));
    }

    @AfterEach
    void close() throws IOException {
        lake.close();
    }

    /** Each is written as id, name and version. The name "-" marks it. */
    private static List<Event> events(String... texts) {
        return Stream.of(texts)
                .map(text -> text.split(" ", -1))
                .map(words -> new Event(Long.valueOf(words[0]), words[1], Long.valueOf(words[2]), words[1].equals("-")))
                .toList();
    }

    private static List<Row> rows(String... texts) {
        return events(texts).stream()
                .map(event -> new Row(event.id, event.name, event.version))
                .toList();
    }

    private void create(int format, String... partitioning) throws Exception {
        new Job<>(lake.table("t").append(Row.class).creatingTable(partitioning), List.<Row>of()).run();
        lake.load("t").updateProperties().set("format-version", "" + format).commit();
    }

    private void append(String... rows) throws Exception {
        new Job<>(lake.table("t").append(Row.class), rows(rows)).run();
    }

    private IcebergSink<Event> sink() {
        return lake.table("t").upsert(Event.class, "id").deletingMarked("gone");
    }

    private Job<Event> upsert(String... events) {
        return new Job<>(sink(), events(events));
    }

    private Job<Event> newer(String... events) {
        return new Job<>(sink().keepingNewer("version"), events(events));
    }

    private void delete(long... ids) throws Exception {
        new Job<>(
                        lake.table("t").delete(Id.class),
                        LongStream.of(ids).mapToObj(Id::new).toList())
                .run();
    }

    private List<Row> read() throws Exception {
        return TableReadingTest.rows(lake.table("t").read(Row.class)).stream()
                .sorted(Comparator.comparing(Row::id))
                .toList();
    }

    private void assertRows(String... expected) throws Exception {
        assertEquals(rows(expected), read());
        lake.assertTidy("t", "afterwards");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void rowsAreReplacedInAnyPartition(int format) throws Exception {
        create(format, "name");
        upsert("1 a 0", "2 a 0", "3 a 0", "4 b 0").run();
        assertEquals("append", lake.load("t").currentSnapshot().operation());
        append("1 b 0");
        upsert("1 c 1", "4 - 0", "5 a 1", "6 - 0", "6 - 0").run();
        assertRows("1 c 1", "2 a 0", "3 a 0", "5 a 1");

        delete(2, 2, 4, 9);
        assertRows("1 c 1", "3 a 0", "5 a 1");

        assertEquals(format == 3, lake.load("t").currentSnapshot().summary().containsKey("added-dvs"));
        assertEquals(4, lake.snapshots("t"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    @Tag("full")
    void aFileKeepsOneDelete(int format) throws Exception {
        create(format);
        append("1 a 0", "2 a 0", "3 a 0");
        delete(1);
        delete(3);
        assertRows("2 a 0");
        assertEquals("1", lake.load("t").currentSnapshot().summary().get("total-delete-files"));
    }

    @Test
    void theNewerVersionStays() throws Exception {
        create(2);
        append("1 old 5", "2 old 5", "3 old 5", "4 old 5", "5 old 7", "5 older 6", "5 oldest 1");
        new Job<>(lake.table("t").append(Row.class), List.of(new Row(6, "old", null))).run();
        newer(
                        "1 new 4", "2 new 5", "3 - 4", "4 - 5", "5 new 5", "6 new 0", "7 a 1", "7 a 1", "7 c 3",
                        "7 b 2", "8 a 1", "8 - 2")
                .run();
        assertRows("1 old 5", "2 new 5", "3 old 5", "5 old 7", "6 new 0", "7 c 3");
    }

    record Keyed(String text, LocalDate day, Instant time, UUID uuid, BigDecimal number, int value) {}

    @Test
    void keysAreComparedAsTheTableHoldsThem() throws Exception {
        IcebergSink<Keyed> sink = lake.table("t")
                .upsert(Keyed.class, "text", "day", "time", "uuid", "number")
                .creatingTable("month(day)");
        for (int value = 0; value < 2; value++) {
            List<Keyed> rows = new ArrayList<>();
            for (int i = value; i < 3000; i += 1 + value * 999) {
                rows.add(new Keyed(
                        "a long text that is cut in bounds é" + i,
                        LocalDate.EPOCH.plusDays(i / 100),
                        Instant.ofEpochSecond(i, value),
                        new UUID(-i, i),
                        BigDecimal.valueOf(i).setScale(value),
                        value));
            }
            try (var _ = Warnings.watch(Map.of("rondo.accept", "changed-value"))) {
                new Job<>(sink, rows).inFewFiles().run();
            }
        }
        List<Keyed> rows = TableReadingTest.rows(lake.table("t").read(Keyed.class));
        assertEquals(3000, rows.size());
        assertEquals(3, rows.stream().mapToInt(Keyed::value).sum());
    }

    record Brief(long id, Long version) {}

    @Test
    void whatWouldLoseDataIsRefusedBeforeTheDecision() throws Exception {
        create(2);
        append("1 a 0");
        Map<String, Job<?>> jobs = Map.of(
                "same key: id = \"1\"", upsert("1 a 0", "1 - 0"),
                "same key and version", newer("1 a 1", "1 b 1", "1 c 0"),
                "null in its key", new Job<>(sink(), List.of(new Event(null, "a", 1L, true))),
                "version is null", new Job<>(sink().keepingNewer("version"), List.of(new Event(1L, "a", null, false))),
                "values in the column name would be lost",
                        new Job<>(lake.table("t").upsert(Brief.class, "id"), List.of(new Brief(1, 1L))));
        for (var job : jobs.entrySet()) {
            refused(job.getKey(), () -> job.getValue().take(RESERVE, PUBLISH));
            job.getValue().abort();
        }
        lake.load("t")
                .updateSchema()
                .addColumn("empty", Types.IntegerType.get())
                .commit();
        upsert("1 b 0").run();
        assertRows("1 b 0");

        IcebergTable table = lake.table("t");
        refused("Choose among id, name", () -> table.upsert(Row.class, "key"));
        refused("cannot be a version", () -> sink().keepingNewer("id"));
        refused("cannot mark rows", () -> sink().deletingMarked("name"));
        refused("Only an upsert", () -> table.append(Row.class).keepingNewer("version"));
        refused("cannot create", () -> table.delete(Id.class).creatingTable());
        lake.catalog
                .catalog()
                .buildTable(TableIdentifier.of("db", "v1"), lake.load("t").schema())
                .withProperty("format-version", "1")
                .create();
        refused("format version 1", () -> lake.table("v1").delete(Id.class).check(List.of()));
    }

    @Test
    @Tag("full")
    void anUpsertComesAfterWhatOthersCommitBeforeItsSnapshot() throws Exception {
        create(3);
        append("1 old 9", "2 old 0", "3 old 0");
        long start = lake.load("t").currentSnapshot().snapshotId();
        delete(3);
        Job<Event> job = newer("1 new 5", "2 new 5", "3 new 5").take(RESERVE, PUBLISH);
        lake.load("t").manageSnapshots().rollbackTo(start).commit();
        Table table = lake.load("t");
        table.newRowDelta()
                .addDeletes(new ForeignFiles(table)
                        .equalTo(List.of(new Id(1)), "id")
                        .build())
                .commit();
        append("2 other 6");
        job.take(PUBLISH, END);
        assertRows("1 new 5", "2 other 6", "3 new 5");
    }

    record Line(String item) {}

    record Order(long id, List<Line> lines) {}

    record WiderLine(String item, @Column(optional = true) Integer count) {}

    record Wider(
            long id,
            List<WiderLine> lines,
            @Column(optional = true) String coupon,
            @Column(optional = true) Boolean gone) {}

    record Unfit(String id, @Column(optional = true) String other) {}

    record Demanding(long id, String other) {}

    @Test
    void anOptionalComponentBecomesAColumnOnRequest() throws Exception {
        IcebergTable table = lake.table("t");
        new Job<>(
                        table.append(Order.class).creatingTable(),
                        List.of(new Order(1, List.of(new Line("a"))), new Order(2, null)))
                .run();
        IcebergSink<Wider> sink = table.upsert(Wider.class, "id").deletingMarked("gone");
        refused("addingColumns()", () -> sink.check(List.of()));
        refused("no column other", () -> new Job<>(table.append(Demanding.class).addingColumns(), List.of()).run());
        refused("does not fit", () -> new Job<>(table.append(Unfit.class).addingColumns(), List.of()).run());
        sink.addingColumns().check(List.of());
        assertEquals(1, lake.load("t").schemas().size());

        record Shown(long id, List<WiderLine> lines, String coupon) {}
        List<WiderLine> lines = List.of(new WiderLine("b", 3));
        Job<Wider> failed =
                new Job<>(sink.addingColumns(), List.of(new Wider(1, lines, "lost", false))).take(RESERVE, PUBLISH);
        failed.abort();
        new Job<>(sink.addingColumns(), List.of(new Wider(2, lines, "new", false))).run();
        assertEquals(
                List.of(new Shown(1, List.of(new WiderLine("a", null)), null), new Shown(2, lines, "new")),
                TableReadingTest.rows(table.read(Shown.class)));
        assertEquals(
                List.of("id", "lines", "coupon"),
                lake.load("t").schema().columns().stream()
                        .map(NestedField::name)
                        .toList());
        assertEquals(2, lake.load("t").schemas().size());
    }

    /** As Spark would: all rows go into one new file. */
    private void compact() throws Exception {
        Table table = lake.load("t");
        RewriteFiles rewrite =
                table.newRewrite().validateFromSnapshot(table.currentSnapshot().snapshotId());
        Lake.files(table, Expressions.alwaysTrue()).forEach(rewrite::deleteFile);
        rewrite.addFile(new ForeignFiles(table).data(read()).build()).commit();
    }

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** The step stops before each of its changes of the storage. It then dies and is repeated, or goes on. */
    @Test
    @Tag("full")
    void anUpsertThatStopsAnywhereWhileOthersWriteLeavesEachKeyOnce() throws Exception {
        int stops = 0;
        for (int number = PREPARE; number < END; number++) {
            int step = number;
            AtomicInteger left = new AtomicInteger(-1);
            for (int changes = 0; left.get() < 0; changes++) {
                for (boolean dies : step == PUBLISH ? List.of(true, false) : List.of(true)) {
                    lake.close();
                    lake = new Lake(TestCatalog.sqlite(Files.createTempDirectory(directory, "lake")));
                    create(2 + changes / 2 % 2);
                    append("1 old 0", "2 old 0", "3 old 9", "4 old 9", "5 old 0", "6 old 0");
                    Job<Event> job = newer("1 new 5", "2 - 5", "3 new 5", "4 new 5", "7 new 5")
                            .take(RESERVE, step);
                    boolean compacts = dies == (changes % 2 == 0);
                    left.set(changes);
                    try {
                        TableCommitTest.withStorageThatActs(
                                () -> {
                                    int remaining = left.getAndDecrement();
                                    if (remaining == 0) {
                                        others(step == CLEAN, compacts);
                                    }
                                    if (remaining <= 0 && dies) {
                                        throw new Killed();
                                    }
                                },
                                () -> job.take(step, step + 1));
                        job.take(step + 1, END);
                    } catch (Killed | IOException e) {
                        assertTrue(dies && left.get() < 0, e::toString);
                        job.take(step, END);
                    }
                    if (left.get() < 0) {
                        stops++;
                        assertEquals(
                                step == CLEAN
                                        ? rows("1 new 5", "4 old 9", "6 old 0", "7 new 5", "8 other 0")
                                        : rows("1 new 5", "3 new 5", "4 old 9", "6 old 0", "7 new 5", "8 other 0"),
                                read(),
                                "step " + step + ", change " + changes + ", dies " + dies);
                        lake.assertTidy("t", "step " + step + ", change " + changes + ", dies " + dies);
                    }
                }
            }
        }
        assertTrue(stops > 15, "stops: " + stops);
    }

    private void others(boolean published, boolean compacts) throws Exception {
        append(
                published
                        ? new String[] {"8 other 0"}
                        : new String[] {"1 other 1", "2 other 1", "7 other 1", "8 other 0"});
        delete(3, 5);
        if (compacts) {
            compact();
        }
    }

    /** The receipt of a task with so many further keys that it searches for them itself. */
    private static String largeTask(IcebergSink<Event> sink, int task, String... events) throws Exception {
        try (SinkWriter<Object, Event> writer = sink.open(new Attempt("large", task, 1, Event.class))) {
            for (long id = 100; id < 10_100; id++) {
                writer.write(null, new Event(id * 10 + task, null, 0L, true));
            }
            for (Event event : events(events)) {
                writer.write(null, event);
            }
            return writer.prepare();
        }
    }

    @Test
    @Tag("full")
    void largeTasksSearchForTheirOwnKeys() throws Exception {
        create(2);
        append("1 old 1", "2 old 5", "3 old 9", "4 old 1", "1000 old 0", "1001 old 0");
        Path searched = Lake.path(
                Lake.files(lake.load("t"), Expressions.alwaysTrue()).get(0).location());
        append("3 old 9");
        IcebergSink<Event> sink = sink().keepingNewer("version");
        sink.committer("large", 1).reserve();
        List<String> tasks = List.of(
                largeTask(sink, 0, "1 a 2", "2 a 3", "2 a 3", "3 a 3", "5 a 1"),
                largeTask(sink, 1, "2 b 6", "3 b 4", "5 - 2", "6 b 1"));
        List<String> clashing = List.of(tasks.get(0), tasks.get(1), largeTask(sink, 2, "6 c 1"));
        Path hidden = Files.move(searched, directory.resolve("hidden"));
        TableReadingTest.refused(
                "same key and version", () -> sink.committer("large", 2).prepare(clashing));
        sink.committer("large", 3).prepare(tasks);
        Files.move(hidden, searched);
        append("1 late 1");
        String receipt = sink.committer("large", 4).prepare(tasks);
        sink.committer("large", 5).publish(receipt);
        sink.committer("large", 6).clean(Optional.of(receipt));
        assertRows("1 a 2", "2 b 6", "3 old 9", "4 old 1", "6 b 1");
    }
}
