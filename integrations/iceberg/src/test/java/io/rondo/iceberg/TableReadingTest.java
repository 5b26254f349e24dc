package io.rondo.iceberg;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.plan.compress.UnreadableInput;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables that Iceberg's library has made, read through the source as an engine would. */
class TableReadingTest {
    static final Schema ITEMS =
            new Schema(optional(1, "id", Types.LongType.get()), optional(2, "name", Types.StringType.get()));
    static final TableIdentifier NAME = TableIdentifier.of("db", "t");
    private static final long LARGE = 1 << 30;

    record Item(long id, String name) {}

    record Id(long id) {}

    @TempDir
    Path directory;

    private TestCatalog address;
    private OpenCatalog catalog;
    private IcebergTable subject;
    private JobStorages.Use storages;
    private Table table;
    private ForeignFiles files;

    @BeforeEach
    void open() throws Exception {
        address = TestCatalog.sqlite(directory);
        catalog = address.open();
        subject = address.iceberg().table("db.t");
        storages = JobStorages.use(uri -> new LocalStorage());
    }

    @AfterEach
    void close() throws Exception {
        storages.close();
        catalog.close();
    }

    private void create(Schema schema, int format) {
        table = catalog.catalog()
                .createTable(NAME, schema, PartitionSpec.unpartitioned(), Map.of("format-version", "" + format));
        files = new ForeignFiles(table);
    }

    static List<Item> items(long from, long to) {
        return LongStream.range(from, to).mapToObj(id -> new Item(id, "n" + id)).toList();
    }

    static <R, S extends Split> List<R> rows(Source<Long, R, S> source, long splitLength) throws Exception {
        return rows(source, source.splits(splitLength));
    }

    static <R> List<R> rows(Source<Long, R, ?> source) throws Exception {
        return rows(source, LARGE);
    }

    private static <R, S extends Split> List<R> rows(Source<Long, R, S> source, List<S> splits) throws Exception {
        List<R> rows = new ArrayList<>();
        for (S split : splits) {
            try (RecordReader<Long, R> reader = source.open(split)) {
                while (reader.next()) {
                    rows.add(reader.value());
                }
            }
        }
        return rows;
    }

    static String refused(String words, Executable call) {
        String message = assertThrows(IllegalPlan.class, call).getMessage();
        assertTrue(message.contains(words), message);
        return message;
    }

    @Test
    void readsTheSnapshotThatIsNamed() throws Exception {
        create(ITEMS, 2);
        assertEquals(List.of(), rows(subject.read(Item.class)));
        long first = files.append(items(0, 2));
        Instant then = Instant.ofEpochMilli(table.currentSnapshot().timestampMillis());
        table.manageSnapshots()
                .createTag("one", first)
                .createBranch("side", first)
                .commit();
        table.newAppend()
                .appendFile(files.data(items(7, 8)).build())
                .toBranch("side")
                .commit();
        files.append(items(2, 4));

        assertEquals(items(0, 4), rows(subject.read(Item.class)));
        assertEquals(items(0, 2), rows(subject.scan().snapshot(first).read(Item.class)));
        assertEquals(items(0, 2), rows(subject.scan().tag("one").read(Item.class)));
        assertEquals(items(0, 2), rows(subject.scan().asOf(then).read(Item.class)));
        assertEquals(items(0, 4), rows(subject.scan().asOf(Instant.MAX).read(Item.class)));
        assertEquals(
                List.of(new Id(0), new Id(1), new Id(7)),
                rows(subject.scan().branch("side").read(Id.class)));
        refused("no snapshot 5", () -> rows(subject.scan().snapshot(5).read(Id.class)));
        refused("no tag side. It has one", () -> rows(subject.scan().tag("side").read(Id.class)));
        refused(
                "no snapshot as old",
                () -> rows(subject.scan().asOf(Instant.MIN).read(Id.class)));
        refused("cannot read both", () -> subject.scan().tag("one").snapshot(first));
    }

    @Test
    void cutsLargeFilesAndPacksSmallOnes() throws Exception {
        create(ITEMS, 2);
        files.append(items(0, 5000));
        files.append(items(5000, 5001));
        files.append(items(5001, 5002));
        assertEquals(1, subject.read(Item.class).splits(LARGE).size());
        assertTrue(subject.read(Item.class).splits(10_000).size() > 5);
        assertEquals(items(0, 5002), rows(subject.read(Item.class), 10_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void leavesDeletedRowsOut(int format) throws Exception {
        create(ITEMS, format);
        DataFile one = files.data(items(0, 5000)).build();
        DataFile other = files.data(items(5000, 5010)).build();
        table.newAppend().appendFile(one).commit();
        table.newAppend().appendFile(other).commit();
        Map<DataFile, LongStream> positions = Map.of(
                one, LongStream.range(0, 5000).filter(row -> row % 3 == 0 || row / 1000 == 2), other, LongStream.of(9));
        RowDelta delta = table.newRowDelta();
        (format == 2 ? List.of(files.deletes(positions).build()) : files.vectors(positions)).forEach(delta::addDeletes);
        delta.commit();

        List<Item> left = items(0, 5009).stream()
                .filter(item -> item.id >= 5000 || item.id % 3 != 0 && item.id / 1000 != 2)
                .toList();
        assertEquals(left, rows(subject.read(Item.class)));
        assertEquals(left, rows(subject.read(Item.class), 3000));
        assertEquals(
                left.stream().filter(item -> item.id > 2500).toList(),
                rows(subject.scan().where(Where.greaterThan("id", 2500)).read(Item.class), 3000));
    }

    @Test
    void aDeletedRowNeedNotFitTheRecord() throws Exception {
        record Numbered(int name) {}
        create(ITEMS, 2);
        DataFile file = files.data(List.of(new Item(0, "x"), new Item(1, null), new Item(2, "7")))
                .build();
        table.newAppend().appendFile(file).commit();
        table.newRowDelta()
                .addDeletes(files.deletes(Map.of(file, LongStream.of(0, 1))).build())
                .commit();
        assertEquals(List.of(new Numbered(7)), rows(subject.read(Numbered.class)));
        assertEquals(
                List.of(new Numbered(7)),
                rows(subject.scan().where(Where.atLeast("name", 0)).read(Numbered.class)));
    }

    record OldPart(int a, String b) {}

    record Old(
            int id,
            String x,
            String y,
            float f,
            @Decimal(precision = 9, scale = 2) BigDecimal d,
            OldPart s,
            List<OldPart> l,
            Map<String, OldPart> m) {}

    record Part(long renamed, String b, Integer added) {}

    record New(
            long id,
            String x,
            String y,
            double f,
            BigDecimal d,
            Part t,
            List<Part> l,
            Map<String, Part> m,
            LocalDate day,
            byte[] bytes,
            @Column(optional = true) String name) {}

    private static Types.StructType part(int id) {
        return Types.StructType.of(
                optional(id, "a", Types.IntegerType.get()), optional(id + 1, "b", Types.StringType.get()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void followsChangesOfTheSchemaByIdsOrMappedNames(boolean ids) throws Exception {
        create(
                new Schema(
                        optional(1, "id", Types.IntegerType.get()),
                        optional(2, "x", Types.StringType.get()),
                        optional(3, "y", Types.StringType.get()),
                        optional(4, "f", Types.FloatType.get()),
                        optional(5, "d", Types.DecimalType.of(9, 2)),
                        optional(6, "s", part(10)),
                        optional(7, "l", Types.ListType.ofOptional(20, part(21))),
                        optional(8, "m", Types.MapType.ofOptional(30, 31, Types.StringType.get(), part(32)))),
                3);
        OldPart part = new OldPart(5, "dropped");
        List<Old> old = List.of(
                new Old(1, "was x", "was y", 0.1f, new BigDecimal("1.50"), part, List.of(part), Map.of("k", part)),
                new Old(2, null, null, 0, null, null, null, null));
        table.newAppend()
                .appendFile((ids ? files.data(old) : files.dataWithoutIds(old)).build())
                .commit();
        String mapping = NameMappingParser.toJson(MappingUtil.create(table.schema()));
        table.updateSchema().renameColumn("x", "z").renameColumn("y", "x").commit();
        var change = table.updateSchema()
                .renameColumn("z", "y")
                .updateColumn("id", Types.LongType.get())
                .updateColumn("f", Types.DoubleType.get())
                .updateColumn("d", Types.DecimalType.of(30, 2))
                .addColumn("day", Types.DateType.get(), Literal.of("2024-02-29"))
                .addColumn("bytes", Types.BinaryType.get(), Literal.of(new byte[] {7}));
        for (String struct : List.of("s", "l.element", "m.value")) {
            change.renameColumn(struct + ".a", "renamed")
                    .deleteColumn(struct + ".b")
                    .addColumn(struct, "b", Types.StringType.get())
                    .addColumn(struct, "added", Types.IntegerType.get(), Literal.of(42));
        }
        change.commit();
        table.updateSchema().renameColumn("s", "t").commit();
        if (!ids) {
            String message = assertThrows(UnreadableInput.class, () -> rows(subject.read(New.class)))
                    .getMessage();
            assertTrue(message.contains("no ids"), message);
            table.updateProperties()
                    .set(TableProperties.DEFAULT_NAME_MAPPING, mapping)
                    .commit();
        }

        List<New> read = rows(subject.read(New.class));
        Part now = new Part(5, null, 42);
        LocalDate day = LocalDate.of(2024, 2, 29);
        assertEquals(
                List.of(
                        new New(
                                1,
                                "was y",
                                "was x",
                                (double) 0.1f,
                                new BigDecimal("1.50"),
                                now,
                                List.of(now),
                                Map.of("k", now),
                                day,
                                read.get(0).bytes,
                                null),
                        new New(2, null, null, 0, null, null, null, null, day, read.get(1).bytes, null)),
                read);
        assertEquals(7, read.get(1).bytes[0]);
        assertNotSame(read.get(0).bytes, read.get(1).bytes);
        assertEquals(
                2,
                rows(subject.scan().where(Where.equalTo("day", day)).read(New.class))
                        .size());
        assertEquals(
                1,
                rows(subject.scan().where(Where.equalTo("y", "was x")).read(New.class))
                        .size());
        IcebergScan before = subject.scan().snapshot(table.currentSnapshot().snapshotId());
        assertEquals(
                old.subList(0, 1),
                rows(before.where(Where.equalTo("x", "was x")).read(Old.class)));
    }

    private static Metrics ids(long rows, long least, long greatest) {
        Map<Integer, ByteBuffer> lower = Map.of(1, Conversions.toByteBuffer(Types.LongType.get(), least));
        Map<Integer, ByteBuffer> upper = Map.of(1, Conversions.toByteBuffer(Types.LongType.get(), greatest));
        return new Metrics(rows, null, Map.of(1, rows), Map.of(1, 0L), null, lower, upper);
    }

    @Test
    void skipsFilesByPartitionsAndStatisticsAndTakesValuesFromPartitions() throws Exception {
        create(ITEMS, 2);
        table.updateSpec().addField("name").commit();
        List<DataFile> all = new ArrayList<>();
        for (String name : List.of("a", "b", "__HIVE_DEFAULT_PARTITION__")) {
            long id = 10L * all.size();
            all.add(files.data(List.of(new Id(id), new Id(id + 1)))
                    .withPartitionValues(List.of(name))
                    .withMetrics(ids(2, id, id + 1))
                    .build());
            table.newAppend().appendFile(all.get(all.size() - 1)).commit();
        }
        table.io().deleteFile(all.get(0).location());

        assertEquals(List.of(new Item(10, "b"), new Item(11, "b")), where(Where.equalTo("name", "b")));
        assertEquals(List.of(new Item(20, null), new Item(21, null)), where(Where.isNull("name")));
        assertEquals(List.of(new Item(11, "b"), new Item(20, null)), where(Where.between("id", "11", 20)));
        assertEquals(
                List.of(new Item(10, "b"), new Item(21, null)),
                where(Where.in("id", List.of(21)).or(Where.greaterThan("id", 1).and(Where.lessThan("id", 11)))));
        assertEquals(List.of(), where(Where.in("id", Collections.emptyList()).and(Where.atLeast("id", 10))));
        String message =
                assertThrows(UnreadableInput.class, () -> where(Where.ALL)).getMessage();
        assertTrue(message.contains("is missing"), message);
    }

    private List<Item> where(Where condition) throws Exception {
        return rows(subject.scan().where(condition).read(Item.class));
    }

    @Test
    void doesNotSkipByAnOrderThatIsNotTheRecords() throws Exception {
        record Text(String id) {}
        create(ITEMS, 2);
        table.newAppend()
                .appendFile(
                        files.data(items(10, 11)).withMetrics(ids(1, 10, 10)).build())
                .commit();
        assertEquals(
                List.of(new Text("10")),
                rows(subject.scan().where(Where.lessThan("id", "9")).read(Text.class)));
    }

    @Test
    void doesNotSkipFilesThatAreOlderThanAColumnWithADefault() throws Exception {
        record Ranked(int rank) {}
        create(ITEMS, 3);
        table.newAppend()
                .appendFile(files.data(items(1, 2)).withMetrics(ids(1, 1, 1)).build())
                .commit();
        table.updateSchema()
                .addColumn("rank", Types.IntegerType.get(), Literal.of(3))
                .commit();
        for (Where condition :
                List.of(Where.equalTo("rank", 3), Where.isNotNull("rank"), Where.atMost("rank", 1L << 30))) {
            assertEquals(
                    List.of(new Ranked(3)), rows(subject.scan().where(condition).read(Ranked.class)));
        }
    }

    @Test
    void refusesWhatItCannotRead() throws Exception {
        record Missing(long number) {}
        record Listed(List<Long> id) {}
        record Bytes(byte[] id) {}
        record Odd(String odd) {}
        create(ITEMS, 3);
        table.updateSchema().addColumn("odd", Types.VariantType.get()).commit();
        long good = files.append(items(0, 1));
        assertEquals(items(0, 1), rows(subject.read(Item.class)));
        refused("no column number", () -> rows(subject.read(Missing.class)));
        refused("in column id, long cannot be read as a list", () -> rows(subject.read(Listed.class)));
        refused("in column id, long cannot be read as byte[]", () -> rows(subject.read(Bytes.class)));
        refused("cannot read the type variant", () -> rows(subject.read(Odd.class)));
        refused("metadata", () -> rows(address.iceberg().table("db.t.files").read(Id.class)));

        table.newRowDelta()
                .addDeletes(files.deletes(Map.of(files.data(items(0, 1)).build(), LongStream.of(0)))
                        .ofEqualityDeletes(1)
                        .withFormat(FileFormat.AVRO)
                        .build())
                .commit();
        refused("format AVRO", () -> rows(subject.read(Item.class)));
        table.manageSnapshots().rollbackTo(good).commit();
        table.newAppend()
                .appendFile(files.data(items(0, 1)).withFormat(FileFormat.ORC).build())
                .commit();
        refused("format ORC", () -> rows(subject.read(Item.class)));
        table.manageSnapshots().rollbackTo(good).commit();
        table.newAppend()
                .appendFile(files.data(items(0, 1))
                        .withEncryptionKeyMetadata(ByteBuffer.allocate(4))
                        .build())
                .commit();
        refused("encrypted", () -> rows(subject.read(Item.class)));
    }

    record Name(String name) {}

    @Test
    void equalityDeletesApplyToOlderRowsEvenByADroppedColumn() throws Exception {
        create(ITEMS, 2);
        files.append(items(0, 3000));
        files.append(List.of(new Item(-1, null)));
        table.newRowDelta()
                .addRows(files.data(List.of(new Item(1, "again"))).build())
                .addDeletes(files.equalTo(items(1, 2998), "id").build())
                .commit();
        assertEquals(
                List.of(
                        new Item(0, "n0"),
                        new Item(2998, "n2998"),
                        new Item(2999, "n2999"),
                        new Item(-1, null),
                        new Item(1, "again")),
                rows(subject.read(Item.class), 4000));

        table.newRowDelta()
                .addDeletes(files.equalTo(List.of(new Name(null), new Name("n0")), "name")
                        .build())
                .addDeletes(files.equalTo(List.of(new Item(2998, "n2998"), new Item(2999, "other")), "name", "id")
                        .build())
                .commit();
        table.updateSchema().deleteColumn("name").commit();
        table.updateSchema()
                .addColumn("name", Types.StringType.get())
                .renameColumn("id", "i_d")
                .commit();
        assertEquals(List.of(new Item(2999, null), new Item(1, null)), rows(subject.read(Item.class)));
    }

    @Test
    void refusesAFormatThatItDoesNotKnow() {
        create(ITEMS, 4);
        refused("format version 4", () -> rows(subject.read(Item.class)));
    }

    @Test
    void refusesSettingsForBucketsThatWouldHaveNoEffect() {
        create(ITEMS, 2);
        Iceberg lake = address.iceberg();
        refused(
                "AWS_ENDPOINT_URL",
                () -> rows(lake.property("s3.endpoint", "http://127.0.0.1:1")
                        .table("db.t")
                        .read(Id.class)));
        refused(
                "s3.sse.type",
                () -> lake.property("s3.sse.type", "custom")
                        .table("db.t")
                        .append(Item.class)
                        .check(List.of()));
    }

    @Test
    void readsAnEarlierSnapshotThatIsPartitionedByADroppedColumn() throws Exception {
        create(ITEMS, 2);
        table.updateSpec().addField("name").commit();
        table.newAppend()
                .appendFile(files.data(items(1, 2))
                        .withPartitionValues(List.of("n1"))
                        .build())
                .commit();
        IcebergScan then = subject.scan().snapshot(table.currentSnapshot().snapshotId());
        table.updateSpec().removeField("name").commit();
        table.updateSchema().deleteColumn("name").commit();
        assertEquals(List.of(new Id(1)), rows(subject.read(Id.class)));
        assertEquals(items(1, 2), rows(then.read(Item.class)));
        files.append(List.of(new Id(2)));
        assertEquals(items(1, 2), rows(then.read(Item.class)));
        assertEquals(List.of(new Id(1), new Id(2)), rows(subject.read(Id.class)));
    }

    @Test
    void skipsFilesOfAnEarlierSnapshotByTheColumnsThatItHad() throws Exception {
        create(ITEMS, 2);
        table.updateSpec().addField("name").commit();
        table.newAppend()
                .appendFile(files.data(items(1, 2))
                        .withPartitionValues(List.of("n1"))
                        .withMetrics(ids(1, 1, 1))
                        .build())
                .commit();
        IcebergScan then = subject.scan().snapshot(table.currentSnapshot().snapshotId());
        table.updateSchema().renameColumn("name", "label").commit();
        Where one = Where.equalTo("name", "n1").and(Where.equalTo("id", 1));
        assertEquals(items(1, 2), rows(then.where(one).read(Item.class)));
        table.newAppend().commit();
        assertEquals(items(1, 2), rows(then.where(one).read(Item.class)));
    }

    @Test
    void saysWhatIsMissing() throws Exception {
        create(ITEMS, 2);
        catalog.namespaces().createNamespace(Namespace.of("empty"));
        Iceberg lake = address.iceberg();
        refused("no such table", () -> rows(lake.table("empty.t").read(Id.class)));
        refused("no namespace other", () -> rows(lake.table("other.t").read(Id.class)));
        refused(
                ".name(\"default\")",
                () -> rows(lake.name("spark").table("db.t").read(Id.class)));
        refused("NAMESPACE.TABLE", () -> lake.table("t"));
        refused(
                "--libjars",
                () -> rows(Iceberg.jdbc("jdbc:none:x", "w").table("db.t").read(Id.class)));
        refused(
                "holds no Iceberg catalog",
                () -> rows(
                        Iceberg.jdbc("jdbc:sqlite::memory:", "w").table("db.t").read(Id.class)));
        assertFalse(Iceberg.jdbc("jdbc:postgresql://db/x?password=sesame", "w")
                .table("a.b")
                .toString()
                .contains("sesame"));

        files.append(items(0, 1));
        Files.delete(Path.of(table.currentSnapshot().manifestListLocation().substring("file://".length())));
        refused("is missing", () -> rows(subject.read(Id.class)));
    }

    /** An incremental input whose runs all commit. */
    private final class Runs {
        private Optional<String> position = Optional.empty();

        List<Item> next() throws Exception {
            return next((IncrementalSource<Long, Item, ?>)
                    subject.scan().incremental("position").read(Item.class));
        }

        private <S extends Split> List<Item> next(IncrementalSource<Long, Item, S> source) throws Exception {
            Increment<S> news = source.splitsAfter(position, LARGE);
            position = Optional.of(news.position());
            return rows(source, news.splits());
        }
    }

    @Test
    void readsEachAppendOnceDespiteCompactionAndExpiry() throws Exception {
        create(ITEMS, 2);
        Runs runs = new Runs();
        assertEquals(List.of(), runs.next());
        long first = files.append(items(0, 2));
        assertEquals(items(0, 2), runs.next());
        assertEquals(List.of(), runs.next());

        DataFile small = files.data(items(2, 4)).build();
        table.newAppend().appendFile(small).commit();
        table.newRewrite()
                .deleteFile(small)
                .addFile(files.data(items(2, 4)).build())
                .commit();
        files.append(items(4, 5));
        table.expireSnapshots().expireSnapshotId(first).expireOlderThan(0).commit();
        assertEquals(items(2, 5), runs.next());

        long unread = files.append(items(5, 6));
        files.append(items(6, 7));
        table.expireSnapshots().expireSnapshotId(unread).expireOlderThan(0).commit();
        refused("has expired", runs::next);
    }

    @Test
    void refusesAnIncrementThatIsNoAppend() throws Exception {
        create(ITEMS, 2);
        Runs runs = new Runs();
        long first = files.append(items(0, 1));
        long second = files.append(items(1, 2));
        runs.next();
        table.newReplacePartitions().addFile(files.data(items(0, 1)).build()).commit();
        files.append(items(2, 3));
        refused("by the overwrite of snapshot", runs::next);
        table.manageSnapshots().rollbackTo(second).commit();
        assertEquals(List.of(), runs.next());
        table.manageSnapshots().rollbackTo(first).commit();
        refused("replaced or rolled back", runs::next);
        catalog.catalog().newReplaceTableTransaction(NAME, ITEMS, false).commitTransaction();
        refused("replaced or rolled back", runs::next);
        catalog.catalog().dropTable(NAME, false);
        create(ITEMS, 2);
        refused("an earlier table of this name", runs::next);
    }
}
