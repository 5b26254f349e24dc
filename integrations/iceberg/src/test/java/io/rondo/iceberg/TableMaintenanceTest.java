package io.rondo.iceberg;

import static io.rondo.iceberg.Lake.Job.END;
import static io.rondo.iceberg.Lake.Job.PREPARE;
import static io.rondo.iceberg.Lake.Job.PUBLISH;
import static io.rondo.iceberg.Lake.Job.RESERVE;
import static io.rondo.iceberg.TableReadingTest.refused;
import static io.rondo.iceberg.TableReadingTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.IncrementalSource;
import io.rondo.engine.data.storage.TableMaintenance.Report;
import io.rondo.engine.data.storage.TableMaintenance.Request;
import io.rondo.iceberg.Lake.Job;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.read.KeyIndex;
import io.rondo.iceberg.read.LiveFile;
import io.rondo.iceberg.read.StoredRows;
import io.rondo.iceberg.write.Maintenance;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps a table small, and its branches. */
@Tag("slow")
class TableMaintenanceTest {
    record Place(String city, List<Integer> codes) {}

    record Row(
            long id, String part, BigDecimal price, Instant time, UUID uuid, Place place, Map<String, Place> others) {}

    record Id(long id) {}

    @TempDir
    Path directory;

    private Lake lake;
    private IcebergTable table;

    @BeforeEach
    void open() throws Exception {
        lake = new Lake(TestCatalog.sqlite(directory));
        table = lake.table("t");
    }

    @AfterEach
    void close() throws IOException {
        lake.close();
    }

    private static List<Row> some(long... ids) {
        return LongStream.of(ids)
                .mapToObj(id -> {
                    Place place = id % 3 == 0 ? null : new Place("c" + id, List.of(1, (int) id));
                    return new Row(
                            id,
                            id % 2 == 0 ? null : "odd",
                            BigDecimal.valueOf(id).setScale(18),
                            Instant.ofEpochSecond(id),
                            new UUID(id, -id),
                            place,
                            place == null ? null : Map.of("k", place));
                })
                .toList();
    }

    private Job<Row> append(long... ids) {
        return new Job<>(table.append(Row.class).creatingTable(), some(ids));
    }

    private Job<Row> upsert(long... ids) {
        return new Job<>(table.upsert(Row.class, "id"), some(ids));
    }

    private static void assertRows(IcebergScan scan, long... ids) throws Exception {
        assertEquals(
                some(ids),
                rows(scan.read(Row.class)).stream()
                        .sorted(Comparator.comparing(Row::id))
                        .toList());
    }

    /** The history is negative, so that even a snapshot of this millisecond expires. */
    private Report maintain(boolean full, boolean dryRun, Map<String, List<String>> positions) throws Exception {
        return new Maintenance()
                .run(new Request(
                        lake.address.uri(),
                        Optional.empty(),
                        Map.of(),
                        Map.of(),
                        "db.t",
                        Optional.of(Duration.ofDays(-1)),
                        positions,
                        full,
                        dryRun));
    }

    private Report maintain(boolean dryRun, Map<String, List<String>> positions) throws Exception {
        return maintain(false, dryRun, positions);
    }

    private Report maintain() throws Exception {
        return maintain(false, Map.of());
    }

    private static List<Integer> counts(Report report) {
        return List.of(report.compactedFiles(), report.removedDeletes(), report.expiredSnapshots(), report.orphans());
    }

    private static void assertWarns(String words, Report report) {
        assertTrue(report.warnings().toString().contains(words), report.toString());
    }

    private List<Path> files(String end) throws IOException {
        try (Stream<Path> all = Files.walk(Lake.path(lake.load("t").location()))) {
            return all.filter(file -> file.toString().endsWith(end)).sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    @Tag("full")
    void smallFilesAndDeletesBecomeOneFileInEachPartition(String format) throws Exception {
        new Job<>(table.append(Row.class).creatingTable(Map.of("format-version", format), "part"), some(1, 3, 5, 2, 4))
                .run();
        upsert(3, 7, 6).run();
        new Job<>(table.delete(Id.class), List.of(new Id(2))).run();
        assertEquals(List.of(8, 2, 2, 0), counts(maintain(true, Map.of())));
        assertEquals(3, lake.snapshots("t"));

        assertEquals(List.of(8, 2, 3, 0), counts(maintain()));
        assertRows(table.scan(), 1, 3, 4, 5, 6, 7);
        assertEquals(2, files(".parquet").size());
        lake.assertTidy("t", "afterwards");
        assertEquals(List.of(0, 0, 0, 0), counts(maintain()));
        upsert(1, 4).run();
        assertRows(table.scan(), 1, 3, 4, 5, 6, 7);
        assertEquals(11, files(".metadata.json").size());
    }

    @Test
    @Tag("full")
    void aFileOfDeletionVectorsStaysWhileOneOfThemCounts() throws Exception {
        long[] all = LongStream.range(0, 100).toArray();
        new Job<>(table.append(Row.class).creatingTable(Map.of("format-version", "3"), "part"), some(all)).run();
        maintain();
        new Job<>(table.delete(Id.class), List.of(new Id(0), new Id(1))).run();
        new Job<>(table.delete(Id.class), List.of(new Id(2))).run();
        lake.load("t").newAppend().commit();

        assertEquals(0, maintain().compactedFiles());

        assertRows(table.scan(), LongStream.range(3, 100).toArray());
    }

    @Test
    void rowsKeepTheirLineage() throws Exception {
        new Job<>(table.append(Row.class).creatingTable(Map.of("format-version", "3")), some(10, 11, 12)).run();
        upsert(11).run();
        maintain();
        append(13).run();
        maintain();
        Table compacted = lake.load("t");
        List<NestedField> columns = List.of(
                compacted.schema().findField("id"),
                MetadataColumns.ROW_ID,
                MetadataColumns.LAST_UPDATED_SEQUENCE_NUMBER);
        DataFile file = Lake.files(compacted, Expressions.alwaysTrue()).get(0);
        List<List<Object>> found = new ArrayList<>();
        new StoredRows(compacted, columns).read(new LiveFile(file, compacted.spec(), List.of()), batch -> {
            for (int row = 0; row < batch.count(); row++) {
                found.add(List.of(batch.value(0, row), batch.value(1, row), batch.value(2, row)));
            }
        });
        assertEquals(List.of(List.of(10L, 0L, 1L), List.of(12L, 2L, 1L), List.of(11L, 3L, 2L)), found.subList(0, 3));
    }

    @Test
    @Tag("full")
    void aCompactionGivesWayToAnUpsertAndKeepsEqualityDeletes() throws Exception {
        append(1).run();
        append(2, 3).run();
        AtomicBoolean met = new AtomicBoolean();
        TableCommitTest.withStorageThatActs(
                () -> {
                    if (!met.getAndSet(true)) {
                        upsert(2).run();
                    }
                },
                () -> assertWarns("Others have changed", maintain()));
        assertRows(table.scan(), 1, 2, 3);

        met.set(false);
        TableCommitTest.withStorageThatActs(
                () -> {
                    if (!met.getAndSet(true)) {
                        Table other = lake.load("t");
                        other.newRowDelta()
                                .addDeletes(new ForeignFiles(other)
                                        .equalTo(List.of(new Id(3)), "id")
                                        .build())
                                .commit();
                    }
                },
                () -> assertEquals(3, maintain().compactedFiles()));
        assertRows(table.scan(), 1, 2);
        assertEquals(1, maintain().removedDeletes());
        assertRows(table.scan(), 1, 2);
    }

    @Test
    void whatPendingJobsNeedStaysAndOnlyRondosOrphansGo() throws Exception {
        Job<Row> over = append(1, 2);
        over.run();
        Path data = files(".parquet").get(0);
        Path orphan = Files.copy(data, data.resolveSibling("9" + data.getFileName()));
        Path foreign = Files.copy(data, data.resolveSibling("00000-0-other.parquet"));
        append(3).run();
        Job<Row> written = append(4).take(RESERVE, PREPARE);
        Job<Row> decided = upsert(1, 5).take(RESERVE, PUBLISH);
        assertEquals(List.of(2, 0, 2, 1), counts(maintain()));

        assertFalse(Files.exists(orphan));
        assertTrue(Files.exists(foreign));
        written.take(PREPARE, END);
        decided.take(PUBLISH, END);
        assertRows(table.scan(), 1, 2, 3, 4, 5);

        Job<Row> overwrite = new Job<>(table.overwrite(Row.class), some(6)).take(RESERVE, PREPARE);
        maintain();
        Table other = lake.load("t");
        other.rewriteManifests().commit();
        assertWarns("needs them for its overwrite", maintain());
        overwrite.take(PREPARE, END);
        assertRows(table.scan(), 6);
    }

    @Test
    void aNamedPositionIsNotStranded() throws Exception {
        append(1).run();
        var source = (IncrementalSource<Long, Row, ?>)
                table.scan().incremental("unused").read(Row.class);
        String at = source.splitsAfter(Optional.empty(), 1 << 20).position();
        append(2).run();
        append(3).run();
        assertWarns("would strand the position p", maintain(false, Map.of("p", List.of(at))));
        assertEquals(1, source.splitsAfter(Optional.of(at), 1 << 20).splits().size());
        String id = at.split(" ", -1)[1];
        assertWarns("would strand the position p", maintain(false, Map.of("p", List.of(id))));
        assertEquals(
                Long.parseLong(id), lake.load("t").snapshot(Long.parseLong(id)).snapshotId());
        assertWarns("--position", maintain());
        assertWarns("p is stranded", maintain(false, Map.of("p", List.of(at))));
        assertWarns("has not read this table", maintain(false, Map.of("p", List.of())));
    }

    @Test
    @Tag("full")
    void eachModeWritesABranchAndLeavesMain() throws Exception {
        new Job<>(table.append(Row.class).creatingTable("part"), some(1, 2)).run();
        new Job<>(table.upsert(Row.class, "id").toBranch("an audit"), some(1, 3)).run();
        IcebergScan audit = table.scan().branch("an audit");
        assertRows(audit, 1, 2, 3);
        new Job<>(table.upsert(Row.class, "id").toBranch("an audit"), some(3)).run();
        Job<Row> partitions =
                new Job<>(table.overwritePartitions(Row.class).toBranch("an audit"), some(4)).take(RESERVE, PREPARE);
        append(6).run();
        partitions.take(PREPARE, END);
        assertRows(audit, 1, 3, 4);
        new Job<>(table.overwrite(Row.class).toBranch("an audit"), some(7)).run();
        new Job<>(table.append(Row.class).toBranch("an audit"), some(8)).run();
        maintain();
        assertRows(audit, 7, 8);
        assertRows(table.scan(), 1, 2, 6);

        Table tagged = lake.load("t");
        tagged.manageSnapshots()
                .createTag("v1", tagged.currentSnapshot().snapshotId())
                .commit();
        refused("is a tag", () -> table.append(Row.class).toBranch("v1").check(List.of()));
    }

    @Test
    void badPropertiesAreRefusedBeforeTheJob() {
        refused(
                "not 4",
                () -> table.append(Row.class)
                        .creatingTable(Map.of("format-version", "4"))
                        .check(List.of()));
        refused(
                "version 1",
                () -> table.upsert(Row.class, "id")
                        .creatingTable(Map.of("format-version", "1"))
                        .check(List.of()));
        refused(
                "large",
                () -> table.append(Row.class)
                        .creatingTable(Map.of("write.target-file-size-bytes", "large"))
                        .check(List.of()));
    }

    @Test
    void aTableIsReadByAFileOfItsMetadata() throws Exception {
        append(1, 2).run();
        upsert(2, 3).run();
        String file =
                ((HasTableOperations) lake.load("t")).operations().current().metadataFileLocation();
        append(4).run();
        assertRows(Iceberg.metadata(Lake.path(file).toString()).scan(), 1, 2, 3);
        refused("can only be read", () -> Iceberg.metadata(file).append(Row.class));
        refused("ends in .metadata.json", () -> Iceberg.metadata(directory.toString()));
        refused(
                "no such file",
                () -> rows(Iceberg.metadata(directory + "/v1.metadata.json").read(Row.class)));
        Path damaged = Files.writeString(directory.resolve("v2.metadata.json"), "{}");
        refused("Cannot parse", () -> rows(Iceberg.metadata(damaged.toString()).read(Row.class)));
    }

    record Part(String partname) {}

    record Product(long id, String productname, List<Part> parts) {}

    record HivePart(String partName) {}

    record HiveProduct(long id, String productName, List<HivePart> parts) {}

    record WidePart(String partName, String colour) {}

    record WideProduct(long id, String productName, List<WidePart> parts) {}

    record Renewed(String productNAME) {}

    private static final HiveProduct TEAPOT = new HiveProduct(1, "teapot", List.of(new HivePart("lid")));

    /** A table with names in lower case, and with a file without ids for each row. */
    private Table migrate(Record... rows) throws Exception {
        new Job<>(table.append(Product.class).creatingTable(), List.of()).run();
        Table migrated = lake.load("t");
        migrated.updateProperties()
                .set(
                        TableProperties.DEFAULT_NAME_MAPPING,
                        NameMappingParser.toJson(MappingUtil.create(migrated.schema())))
                .commit();
        for (Record row : rows) {
            migrated.newAppend()
                    .appendFile(new ForeignFiles(migrated)
                            .dataWithoutIds(List.of(row))
                            .build())
                    .commit();
        }
        return migrated;
    }

    @Test
    void mappedNamesMatchInAnyCaseAndAFileWithAnUnknownColumnStays() throws Exception {
        migrate(TEAPOT, TEAPOT, new WideProduct(1, "teapot", List.of(new WidePart("lid", "red"))));
        assertEquals(List.of(TEAPOT, TEAPOT, TEAPOT), rows(table.read(HiveProduct.class)));
        Report report = maintain();
        assertEquals(2, report.compactedFiles());
        assertTrue(report.warnings().get(0).contains("parts.element.colour"), report.warnings()::toString);
        assertEquals(List.of(TEAPOT, TEAPOT, TEAPOT), rows(table.read(HiveProduct.class)));

        lake.load("t")
                .updateSchema()
                .addColumn("parts", "colour", Types.StringType.get())
                .commit();
        assertEquals(2, maintain().compactedFiles());
        assertTrue(rows(table.read(WideProduct.class)).toString().contains("colour=red"));
    }

    @Test
    void aDroppedColumnKeepsNoFileAndDoesNotReturnInAnotherCase() throws Exception {
        Product teapot = new Product(1, "teapot", List.of());
        Table migrated = migrate(teapot, teapot);
        migrated.updateSchema()
                .deleteColumn("productname")
                .deleteColumn("parts")
                .commit();
        migrated.updateSchema().addColumn("productNAME", Types.StringType.get()).commit();
        assertEquals(2, maintain().compactedFiles());
        assertEquals(List.of(new Renewed(null), new Renewed(null)), rows(table.read(Renewed.class)));
    }

    @Test
    void aFullCompactionLeavesNoDelete() throws Exception {
        append(LongStream.range(0, 100).toArray()).run();
        new Job<>(table.delete(Id.class), List.of(new Id(0))).run();
        assertEquals(0, maintain().removedDeletes());
        assertEquals(1, maintain(true, false, Map.of()).removedDeletes());
        assertRows(table.scan(), LongStream.range(1, 100).toArray());
    }

    @Test
    @Tag("full")
    void filesMoveIntoThePresentPartitioning() throws Exception {
        long[] all = LongStream.range(0, 60).toArray();
        append(all).run();
        upsert(7).run();
        lake.load("t")
                .updateSpec()
                .addField("city", Expressions.ref("place.city"))
                .commit();
        assertEquals(2, maintain().compactedFiles());
        assertEquals(1, files(".parquet").size(), "an old writer's equality deletes would miss rows that have moved");
        assertEquals(1, maintain(true, false, Map.of()).compactedFiles());
        assertEquals(41, files(".parquet").size());
        new Job<>(table.overwritePartitions(Row.class), some(7, 59)).run();
        assertRows(table.scan(), all);
        lake.load("t").updateSpec().removeField("city").commit();
        maintain(true, false, Map.of());
        assertEquals(1, files(".parquet").size());
        assertRows(table.scan(), all);
    }

    @Test
    @Tag("full")
    void equalityDeletesBeyondTheMemoryAreAppliedInShares() throws Exception {
        int fitting = (int) (KeyIndex.memoryAmong(ManifestThreads.COUNT) / KeyIndex.ENTRY_BYTES);
        List<Id> ids = LongStream.range(0, fitting + 10).mapToObj(Id::new).toList();
        IcebergSink<Id> sink = table.append(Id.class).creatingTable();
        new Job<>(sink, ids).run();
        new Job<>(
                        sink,
                        Stream.concat(ids.stream().limit(fitting), Stream.of(new Id(5)))
                                .toList())
                .run();
        Table flink = lake.load("t");
        flink.newRowDelta()
                .addDeletes(new ForeignFiles(flink)
                        .equalTo(ids.subList(1, ids.size()), "id")
                        .build())
                .commit();
        assertEquals(1, maintain().removedDeletes());
        assertEquals(List.of(new Id(0), new Id(0)), rows(table.read(Id.class)));
    }
}
