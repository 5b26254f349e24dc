package io.rondo.iceberg;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.Origin;
import io.rondo.api.io.RecordReader;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.io.PartitionedWriter;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import io.rondo.iceberg.Lake.Job;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What the files hold, which records fit a table, and whole jobs. */
class TableWritingTest {
    record Place(String city, int zip) {}

    record Everything(
            long id,
            Boolean flag,
            Integer count,
            Float ratio,
            Double weight,
            @Decimal(precision = 9, scale = 2) BigDecimal small,
            @Decimal(precision = 18, scale = 2) BigDecimal medium,
            BigDecimal large,
            String text,
            UUID uuid,
            LocalDate date,
            LocalTime time,
            Instant at,
            LocalDateTime local,
            DayOfWeek weekday,
            Place place,
            List<Place> places,
            Map<String, List<Long>> lists) {
        static Everything of(long id) {
            long n = id - 20;
            if (id % 7 == 3) {
                return new Everything(
                        id, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null,
                        null, null);
            }
            return new Everything(
                    id,
                    n % 2 == 0,
                    (int) n,
                    n / 2f,
                    n / 4d,
                    BigDecimal.valueOf(n * 101, 2),
                    BigDecimal.valueOf(n * 100_000_000_001L, 2),
                    BigDecimal.valueOf(n * 1_000_000_007L).setScale(18),
                    "é😀" + n + " and more than sixteen characters",
                    new UUID(n << 58, n),
                    LocalDate.ofEpochDay(n * 40),
                    LocalTime.ofNanoOfDay(id * 1000),
                    Instant.ofEpochSecond(n * 4000, 1000),
                    LocalDateTime.of(1970, 1, 1, 0, 0).plusDays(n * 10),
                    DayOfWeek.of((int) (id % 7) + 1),
                    new Place(n % 3 == 0 ? null : "c" + n, (int) n),
                    n % 4 == 0 ? List.of() : Arrays.asList(new Place("a", 1), null),
                    Map.of("k", Arrays.asList(n, null), "none", List.of()));
        }
    }

    private static final List<Everything> ROWS =
            LongStream.range(0, 40).mapToObj(Everything::of).toList();

    @TempDir
    Path directory;

    private Lake lake;

    @BeforeEach
    void open() throws Exception {
        lake = new Lake(TestCatalog.sqlite(directory));
    }

    @AfterEach
    void close() throws Exception {
        lake.close();
    }

    private <R extends Record> List<R> read(String table, Expression filter, Class<R> type) throws Exception {
        List<R> rows = new ArrayList<>();
        for (DataFile file : Lake.files(lake.load(table), filter)) {
            long length = file.fileSizeInBytes();
            FileSlice whole = new FileSlice(file.location(), "", 0, length, length, List.of());
            try (RecordReader<Long, R> reader =
                    Parquet.rows(file.location(), type).format().open(new LocalStorage().open(whole), whole)) {
                while (reader.next()) {
                    rows.add(reader.value());
                }
            }
        }
        return rows;
    }

    private Table create(String name, Map<String, String> properties, Types.NestedField... columns) {
        return lake.catalog
                .catalog()
                .createTable(
                        TableIdentifier.of("db", name), new Schema(columns), PartitionSpec.unpartitioned(), properties);
    }

    private static void assertRefused(String words, Executable action) {
        String message = assertThrows(IllegalPlan.class, action).getMessage();
        assertTrue(message.contains(words), message);
    }

    private static Object bound(Table table, DataFile file, String column, boolean upper) {
        Types.NestedField field = table.schema().findField(column);
        Object value = Conversions.fromByteBuffer(
                field.type(), (upper ? file.upperBounds() : file.lowerBounds()).get(field.fieldId()));
        return value instanceof CharSequence text ? text.toString() : value;
    }

    @Test
    void allTypesComeBackAndHaveTheirBounds() throws Exception {
        new Job<>(lake.table("t").append(Everything.class).creatingTable(), ROWS).run();
        assertEquals(ROWS, read("t", Expressions.alwaysTrue(), Everything.class));

        Table table = lake.load("t");
        assertTrue(table.schema().findField("id").isRequired());
        assertEquals(Types.UUIDType.get(), table.schema().findType("uuid"));
        DataFile file = Lake.files(table, Expressions.alwaysTrue()).get(0);
        Map<String, List<Object>> expected = Map.of(
                "flag", List.of(false, true),
                "count", List.of(-20, 19),
                "ratio", List.of(-10f, 9.5f),
                "small", List.of(ROWS.get(0).small, ROWS.get(39).small),
                "medium", List.of(ROWS.get(0).medium, ROWS.get(39).medium),
                "large", List.of(ROWS.get(0).large, ROWS.get(39).large),
                "text", List.of("é😀-1 and more th", "é😀9 and more thb"),
                "date", List.of(-800, 760),
                "at", List.of(-79_999_999_999L, 76_000_000_001L),
                "place.zip", List.of(-20, 19));
        expected.forEach((column, bounds) -> assertEquals(
                bounds, List.of(bound(table, file, column, false), bound(table, file, column, true)), column));
        assertNull(bound(table, file, "uuid", false));
        assertNull(bound(table, file, "places.element.zip", false));
        assertEquals(
                6, file.nullValueCounts().get(table.schema().findField("text").fieldId()));
    }

    @Test
    void eachTransformLeadsToItsRows() throws Exception {
        List<String> terms = List.of(
                "year(date)",
                "month(local)",
                "hours(at)",
                "bucket(4, count)",
                "truncate(3, text)",
                "truncate(500, small)",
                "uuid",
                "place.zip",
                "flag",
                "time",
                "weight");
        new Job<>(lake.table("t").append(Everything.class).creatingTable(terms.toArray(String[]::new)), ROWS).run();
        List<Everything> all = read("t", Expressions.alwaysTrue(), Everything.class);
        all.sort(Comparator.comparing(Everything::id));
        assertEquals(ROWS, all);
        for (Everything row : List.of(ROWS.get(1), ROWS.get(20), ROWS.get(39))) {
            Expression filter = List.<Expression>of(
                            Expressions.equal("date", row.date.toString()),
                            Expressions.equal("at", row.at.toString()),
                            Expressions.equal("count", row.count),
                            Expressions.equal("text", row.text),
                            Expressions.equal("small", row.small),
                            Expressions.equal("uuid", row.uuid),
                            Expressions.equal("place.zip", row.place.zip))
                    .stream()
                    .reduce(Expressions::and)
                    .orElseThrow();
            assertEquals(List.of(row), read("t", filter, Everything.class));
        }
        for (Everything row : List.of(ROWS.get(0), ROWS.get(3), ROWS.get(20), ROWS.get(39))) {
            assertEquals(1, replacedBy("t", Everything.class, List.of(row)).size(), row::toString);
        }
    }

    /** What a task that writes these rows would report. */
    private <R extends Record> List<String> replacedBy(String table, Class<R> type, List<R> rows) throws Exception {
        Attempt attempt = new Attempt(UUID.randomUUID().toString(), 0, 1, Object.class);
        try (PartitionedWriter<Object, R> writer = (PartitionedWriter<Object, R>)
                lake.table(table).overwritePartitions(type).open(attempt)) {
            List<String> paths = new ArrayList<>();
            for (R row : rows) {
                paths.add(writer.pathOf(writer.partitionOf(row)));
            }
            return lake.table(table)
                    .overwritePartitions(type)
                    .tracked()
                    .replacedPartitions()
                    .orElseThrow()
                    .withRows(paths);
        }
    }

    @Test
    void aTaskReadsOnlyTheManifestsThatMayHaveItsPartitions() throws Exception {
        IcebergSink<Reading> sink = lake.table("t").append(Reading.class).creatingTable("value");
        new Job<>(sink, List.of(new Reading(1), new Reading(2))).run();
        Table table = lake.load("t");
        String first = table.currentSnapshot().dataManifests(table.io()).get(0).path();
        new Job<>(sink, List.of(new Reading(5), new Reading(7))).run();
        new Job<>(sink, List.of(new Reading(Double.NaN))).run();
        Files.delete(Lake.path(first));

        List<Reading> rows = List.of(new Reading(0), new Reading(6), new Reading(7), new Reading(Double.NaN));
        assertEquals(List.of("value=7.0", "value=NaN"), replacedBy("t", Reading.class, rows));
    }

    record Reading(double value) {}

    @Test
    void boundsCoverAllRowGroupsAndAreLeftOutAfterANaN() throws Exception {
        Map<String, String> small = Map.of("write.parquet.row-group-size-bytes", "1");
        create("t", small, required(1, "value", Types.DoubleType.get()));
        List<Reading> rows = new ArrayList<>(LongStream.range(0, 100)
                .mapToObj(n -> new Reading(n * 37 % 100))
                .toList());
        new Job<>(lake.table("t").append(Reading.class), rows).run();
        DataFile file = Lake.files(lake.load("t"), Expressions.alwaysTrue()).get(0);
        assertEquals(7, file.splitOffsets().size());
        assertEquals(99d, bound(lake.load("t"), file, "value", true));
        assertEquals(List.of(), read("t", Expressions.isNaN("value"), Reading.class));

        rows.set(50, new Reading(Double.NaN));
        lake.load("t")
                .updateProperties()
                .set("write.target-file-size-bytes", "10")
                .commit();
        new Job<>(lake.table("t").overwrite(Reading.class), rows).run();
        assertEquals(7, Lake.files(lake.load("t"), Expressions.alwaysTrue()).size());
        assertEquals(rows.subList(48, 64), read("t", Expressions.isNaN("value"), Reading.class));
    }

    record Narrow(int orderId, BigDecimal price, List<Short> parts, Place place) {}

    record Wide(long orderId, BigDecimal price, List<Integer> parts, Place place, String source) {}

    @Test
    void theTableDictatesTypesNullabilityAndDefaults() throws Exception {
        create(
                "t",
                Map.of("format-version", "3"),
                optional(1, "note", Types.StringType.get()),
                required(2, "parts", Types.ListType.ofRequired(3, Types.IntegerType.get())),
                required(4, "ORDER_ID", Types.LongType.get()),
                required(5, "price", Types.DecimalType.of(20, 2)),
                required(
                        6,
                        "place",
                        Types.StructType.of(
                                required(7, "zip", Types.LongType.get()), optional(8, "city", Types.StringType.get()))),
                Types.NestedField.required("source")
                        .withId(9)
                        .ofType(Types.StringType.get())
                        .withWriteDefault(Literal.of("web"))
                        .build());
        Place nowhere = new Place(null, 7);
        IcebergSink<Narrow> sink = lake.table("t").append(Narrow.class);
        new Job<>(
                        sink,
                        List.of(
                                new Narrow(1, new BigDecimal("-1.5"), List.of((short) 2, (short) 3), nowhere),
                                new Narrow(2, new BigDecimal("1.000"), List.of(), nowhere)))
                .run();
        assertEquals(
                List.of(
                        new Wide(1, new BigDecimal("-1.50"), List.of(2, 3), nowhere, "web"),
                        new Wide(2, new BigDecimal("1.00"), List.of(), nowhere, "web")),
                read("t", Expressions.alwaysTrue(), Wide.class));

        Map.of(
                        "in column price, 0.001 does not fit the table's decimal(20, 2)",
                        new Narrow(1, new BigDecimal("0.001"), List.of(), nowhere),
                        "in column parts, the value is null",
                        new Narrow(1, BigDecimal.ONE, Arrays.asList((Short) null), nowhere),
                        "in column place, the value is null",
                        new Narrow(1, BigDecimal.ONE, List.of(), null))
                .forEach((words, row) -> assertRefused(words, () -> new Job<>(sink, List.of(row)).run()));
    }

    record Id(long id) {}

    record Named(long id, String name) {}

    @Test
    void whatCannotWorkIsRefusedBeforeTheJob() {
        create("ints", Map.of(), optional(1, "id", Types.IntegerType.get()));
        create("named", Map.of(), optional(1, "id", Types.LongType.get()), required(2, "name", Types.StringType.get()));
        create("future", Map.of("format-version", "4"), optional(1, "id", Types.LongType.get()));
        create("nanos", Map.of("format-version", "3"), optional(1, "id", Types.TimestampNanoType.withZone()));
        Map.of(
                        "in column id, the table has int, and the record has long",
                        lake.table("ints").append(Id.class),
                        "there is no column name",
                        lake.table("ints").append(Named.class),
                        "in column name, the table requires a value",
                        lake.table("named").append(Id.class),
                        "format version 4",
                        lake.table("future").append(Id.class),
                        "cannot write the type timestamptz_ns",
                        lake.table("nanos").append(Id.class),
                        "no such table",
                        lake.table("absent").append(Id.class),
                        "no partitions to overwrite",
                        lake.table("named").overwritePartitions(Named.class),
                        "partitioned by nothing, not by id",
                        lake.table("named").append(Named.class).creatingTable("id"),
                        "There is no column week(id)",
                        lake.table("absent").append(Id.class).creatingTable("week(id)"),
                        "cannot be partitioned by day(id)",
                        lake.table("absent").append(Id.class).creatingTable("day(id)"))
                .forEach((words, sink) -> assertRefused(words, () -> sink.check(List.of())));
        assertRefused(
                "table of metadata",
                () -> lake.table("ints.files").append(Id.class).check(List.of()));
        assertFalse(lake.catalog.catalog().tableExists(TableIdentifier.of("db", "absent")));
    }

    @Test
    void theNameOfABranchTagOrMetadataTableCreatesNothing() throws Exception {
        create("t", Map.of(), optional(1, "id", Types.LongType.get()));
        Map.of(
                        "t.branch_audit", "a branch of the table db.t",
                        "t.tag_2025", "a tag of the table db.t",
                        "t.snapshot_id_7", "a snapshot of the table db.t",
                        "t.at_timestamp_7", "a snapshot of the table db.t",
                        "absent.branch_audit", "create that first",
                        "t.Snapshots", "table of metadata",
                        "t.changes", "table of metadata",
                        "t$files", "table of metadata")
                .forEach((name, words) -> {
                    IcebergSink<Id> sink = lake.table(name).append(Id.class);
                    assertRefused(words, () -> sink.check(List.of()));
                    assertRefused(words, () -> sink.creatingTable().check(List.of()));
                    assertRefused(words, () -> new Job<>(sink.creatingTable(), List.of(new Id(1))).run());
                });
        assertEquals(List.of(), lake.catalog.namespaces().listNamespaces(Namespace.of("db")));
        assertEquals(1, lake.catalog.catalog().listTables(Namespace.of("db")).size());

        for (String name : List.of("branch_offices", "hr.history", "hr.branch_offices")) {
            new Job<>(lake.table(name).append(Id.class).creatingTable(), List.of(new Id(1))).run();
        }
    }

    record Coupon(long id, @Column(optional = true) String coupon) {}

    record Basket(List<Coupon> items) {}

    @Test
    void anOptionalComponentNeedsItsColumnAtAnyDepth() {
        create("flat", Map.of(), optional(1, "id", Types.LongType.get()));
        Types.StructType item = Types.StructType.of(optional(3, "id", Types.LongType.get()));
        create("nested", Map.of(), optional(1, "items", Types.ListType.ofOptional(2, item)));
        for (IcebergSink<?> sink : List.of(
                lake.table("flat").append(Coupon.class).creatingTable(),
                lake.table("nested").overwrite(Basket.class))) {
            assertRefused("there is no column coupon", () -> sink.check(List.of()));
        }
    }

    @Test
    void aJobMayAppendToATableThatItReadsButNotOverwriteIt() throws Exception {
        create("t", Map.of(), optional(1, "id", Types.LongType.get()));
        create("other", Map.of(), optional(1, "id", Types.LongType.get()));
        Iceberg alias = Iceberg.jdbc(lake.address.uri() + "&cache_size=9", lake.address.warehouse());
        List<Origin<?, ?>> inputs = List.of(alias.table("db.t").read(Id.class));
        lake.table("t").append(Id.class).check(inputs);
        lake.table("other").overwrite(Id.class).check(inputs);
        assertRefused("also reads", () -> lake.table("t").overwrite(Id.class).check(inputs));
    }

    /** Takes a catalog, a warehouse and what to do. */
    static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String what = args.get(2);
            IcebergTable table = Iceberg.jdbc(args.get(0), args.get(1)).table("db.t");
            Dataset<Long, Named> rows = plan.read(Range.of(60, 3))
                    .mapWithKey((id, nothing) -> new Named(id, "n" + (what.equals("fail") ? 1 / (59 - id) : id % 5)));
            rows.write(
                    what.equals("missing")
                            ? table.append(Named.class)
                            : table.append(Named.class).creatingTable("name"));
            Dataset<Long, Id> ids = rows.map(row -> new Id(row.id));
            switch (what) {
                case "twice" -> ids.write(table.append(Id.class));
                case "modes" -> ids.write(table.overwrite(Id.class));
                case "alias" ->
                    ids.write(Iceberg.jdbc(args.get(0) + "&cache_size=9", args.get(1))
                            .table("db.t")
                            .append(Id.class));
                default ->
                    ids.write(Iceberg.jdbc(args.get(0), args.get(1))
                            .table("db.ids")
                            .overwrite(Id.class)
                            .creatingTable());
            }
        }
    }

    @Test
    @Tag("full")
    void aClusterWritesTablesInItsStore() throws Exception {
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            String uri = lake.address.uri();
            cluster.run(Load.class, 1, uri, "rondo:/lake", "two tables");
            cluster.run(Load.class, 1, uri, "rondo:/lake", "two tables");
            assertThrows(JobFailed.class, () -> cluster.client().run(Load.class, uri, "rondo:/lake", "fail"));
            try (OpenCatalog catalog = new TestCatalog(uri, "rondo:/lake").open(cluster.storages()::of)) {
                Table table = catalog.catalog().loadTable(TableIdentifier.of("db", "t"));
                List<DataFile> files = Lake.files(table, Expressions.alwaysTrue());
                assertEquals(
                        120, files.stream().mapToLong(DataFile::recordCount).sum());
                assertEquals(
                        files.stream().map(DataFile::location).sorted().toList(),
                        StorageIo.of(table).listTree(table.location() + "/data").stream()
                                .sorted()
                                .toList());
            }
        }
    }

    @Test
    void aJobChangesEachOfItsTablesOnceOrNotAtAll() throws Exception {
        String uri = lake.address.uri();
        String warehouse = lake.address.warehouse();
        try (Rondo rondo = Rondo.embedded(
                Map.of("rondo.run-directory", directory.resolve("runs").toString()))) {
            JobFailed missing = assertThrows(JobFailed.class, () -> rondo.run(Load.class, uri, warehouse, "missing"));
            assertEquals("output-unusable", missing.code());
            rondo.run(Load.class, uri, warehouse, "two tables");
            rondo.run(Load.class, uri, warehouse, "twice");
            Map.of("fail", "by zero", "modes", "two modes", "alias", "in another way")
                    .forEach((what, words) -> {
                        String message = assertThrows(
                                        JobFailed.class, () -> rondo.run(Load.class, uri, warehouse, what))
                                .getMessage();
                        assertTrue(message.contains(words), message);
                    });
        }
        assertEquals(List.of(180L, 60L), List.of(lake.rows("t"), lake.rows("ids")));
        assertEquals(List.of(2, 1), List.of(lake.snapshots("t"), lake.snapshots("ids")));
        assertEquals(24, read("t", Expressions.equal("name", "n3"), Named.class).size());
        lake.assertTidy("t", "at the end");
        lake.assertTidy("ids", "at the end");
    }
}
