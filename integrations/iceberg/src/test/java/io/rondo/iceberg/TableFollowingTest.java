package io.rondo.iceberg;

import static io.rondo.iceberg.TableReadingTest.ITEMS;
import static io.rondo.iceberg.TableReadingTest.NAME;
import static io.rondo.iceberg.TableReadingTest.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Split;
import io.rondo.api.local.TestJob;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.formats.parquet.Where;
import io.rondo.iceberg.TableReadingTest.Item;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.ExpireSnapshots;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An incremental reader of the partitions above "a", while others delete, overwrite, compact and expire. */
@MiniClusterTest(shared = true)
@Tag("slow")
class TableFollowingTest {
    private static final Pattern SET =
            Pattern.compile("position set position 'Iceberg table db.t' (?:-- )?'?([-0-9a-z, ]+)");

    @TempDir
    Path directory;

    private TestCatalog address;
    private OpenCatalog catalog;
    private JobStorages.Use storages;
    private Table table;
    private ForeignFiles files;
    private IcebergScan scan;
    private Optional<String> position = Optional.empty();

    @BeforeEach
    void open() throws Exception {
        address = TestCatalog.sqlite(directory);
        catalog = address.open();
        storages = JobStorages.use(uri -> new LocalStorage());
        table = catalog.catalog()
                .createTable(
                        NAME,
                        ITEMS,
                        PartitionSpec.builderFor(ITEMS).identity("name").build());
        files = new ForeignFiles(table);
        scan = address.iceberg()
                .table("db.t")
                .scan()
                .where(Where.greaterThan("name", "a"))
                .incremental("position");
    }

    @AfterEach
    void close() throws Exception {
        storages.close();
        catalog.close();
    }

    private DataFile file(String name, long... ids) throws Exception {
        Function<Long, Map<Integer, ByteBuffer>> bound =
                id -> Map.of(1, Conversions.toByteBuffer(Types.LongType.get(), id));
        return files.data(LongStream.of(ids).mapToObj(id -> new Item(id, name)).toList())
                .withPartitionPath("name=" + name)
                .withMetrics(new Metrics(
                        (long) ids.length,
                        null,
                        null,
                        null,
                        null,
                        bound.apply(ids[0]),
                        bound.apply(ids[ids.length - 1])))
                .build();
    }

    private DataFile append(String name, long... ids) throws Exception {
        DataFile file = file(name, ids);
        table.newAppend().appendFile(file).commit();
        return file;
    }

    private void update(DataFile old, DataFile added) throws Exception {
        table.newRowDelta()
                .addDeletes(files.deletes(Map.of(old, LongStream.of(0)))
                        .withPartition(old.partition())
                        .build())
                .addRows(added)
                .commit();
    }

    private void expire() {
        table.expireSnapshots()
                .expireOlderThan(Long.MAX_VALUE)
                .cleanupLevel(ExpireSnapshots.CleanupLevel.NONE)
                .commit();
    }

    private List<Long> next() throws Exception {
        return next((IncrementalSource<Long, Item, ?>) scan.read(Item.class));
    }

    private <S extends Split> List<Long> next(IncrementalSource<Long, Item, S> source) throws Exception {
        Increment<S> news = source.splitsAfter(position, 1 << 30);
        List<Long> ids = new ArrayList<>();
        for (S split : news.splits()) {
            try (RecordReader<Long, Item> reader = source.open(split)) {
                while (reader.next()) {
                    ids.add(reader.value().id());
                }
            }
        }
        position = Optional.of(news.position());
        return ids;
    }

    /** Sets the position as the refusal says first. */
    private void obey(String refusal) {
        Matcher command =
                SET.matcher(refused(refusal, this::next).replace("position -- 'Iceberg", "position 'Iceberg"));
        assertTrue(command.find());
        position = Optional.of(command.group(1));
    }

    @Test
    void snapshotsThatRemoveNoneOfItsRowsArePassed() throws Exception {
        DataFile other = append("a", 1, 2);
        append("b", 3);
        assertEquals(List.of(3L), next());

        table.newReplacePartitions().addFile(file("c", 4)).commit();
        table.newDelete().commit();
        update(other, file("d", 5));
        table.updateSchema().addColumn("more", Types.StringType.get()).commit();
        table.newDelete().deleteFile(other).commit();
        append("b", 6);
        assertEquals(List.of(4L, 5L, 6L), next());

        table.newReplacePartitions().addFile(file("e", 7)).commit();
        expire();
        assertEquals(List.of(7L), next());
    }

    @Test
    void statisticsShowThatARemovedFileHadNoneOfItsRows() throws Exception {
        scan = scan.where(Where.atLeast("id", 10));
        DataFile low = append("b", 1, 2);
        append("b", 10);
        assertEquals(List.of(10L), next());
        table.newOverwrite().deleteFile(low).addFile(file("b", 2, 11)).commit();
        assertEquals(List.of(11L), next());
    }

    @Test
    void deletesAreSkippedOnRequestAndRewritesOnAnother() throws Exception {
        DataFile first = append("b", 1);
        DataFile second = append("c", 2, 3);
        next();
        update(second, file("c", 20));
        refused("add skippingDeletes() to", this::next);
        table.newDelete().deleteFile(first).commit();
        DataFile third = append("d", 4, 5);
        scan = scan.skippingDeletes();
        assertEquals(List.of(20L, 4L, 5L), next());

        table.newOverwrite().deleteFile(third).addFile(file("d", 5)).commit();
        append("d", 6);
        refused("add skippingOverwrites() to", this::next);
        scan = scan.skippingOverwrites();
        assertEquals(List.of(6L), next());
    }

    @Test
    void eachRefusalNamesAPositionFromWhichItGoesOn() throws Exception {
        DataFile first = append("b", 1);
        next();
        append("b", 2);
        table.newDelete().deleteFile(first).commit();
        append("b", 3);
        obey("by the delete of snapshot");
        assertEquals(List.of(2L, 3L), next());

        long good = table.currentSnapshot().snapshotId();
        append("b", 4);
        next();
        table.manageSnapshots().rollbackTo(good).commit();
        append("b", 5);
        obey("rolled back");
        assertEquals(List.of(5L), next());

        append("b", 6);
        append("b", 7);
        expire();
        obey("has expired");
        assertEquals(List.of(7L), next());

        position = Optional.of("yesterday");
        refused("SNAPSHOT", this::next);
    }

    static final class Follow implements Program {
        @Override
        public void define(Plan plan, Args args) {
            IcebergScan all = new TestCatalog(args.get(0), args.get(1))
                    .iceberg()
                    .table("db.t")
                    .scan();
            plan.read(all.where(Where.greaterThan("name", "a"))
                            .incremental(args.get(2))
                            .read(Item.class))
                    .map(Item::id)
                    .write(Text.values(args.get(3)).mode(SaveMode.APPEND));
        }
    }

    @Test
    @Tag("full")
    void aReaderThatMissesNoRunOutlivesEachExpiry(MiniCluster cluster) throws Exception {
        Path out = directory.resolve("out");
        TestJob job = TestJob.of(
                Follow.class,
                address.uri(),
                address.warehouse(),
                directory.resolve("position").toUri(),
                out.toUri());
        DataFile small = append("b", 1);
        cluster.run(job);
        table.newRewrite().deleteFile(small).addFile(file("b", 1)).commit();
        cluster.run(job);
        append("a", 2);
        cluster.run(job);
        append("b", 3);
        expire();
        cluster.run(job);
        assertEquals(List.of(1L, 3L), TableJobsTest.ids(out));
    }
}
