package io.rondo.iceberg;

import static io.rondo.iceberg.TableReadingTest.ITEMS;
import static io.rondo.iceberg.TableReadingTest.NAME;
import static io.rondo.iceberg.TableReadingTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.iceberg.TableReadingTest.Item;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.TestJobFailed;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole jobs that read tables on a cluster. */
@MiniClusterTest(shared = true)
@Tag("slow")
class TableJobsTest {
    @TempDir
    Path directory;

    record Named(long id, String name) {}

    /** The table has names that are no numbers. */
    record Numbered(long id, int name) {}

    static final class Ids implements Program {
        @Override
        public void define(Plan plan, Args args) {
            IcebergTable table =
                    new TestCatalog(args.get(0), args.get(1)).iceberg().table("db.t");
            if (args.get(3).equals("numbered")) {
                plan.read(table.read(Numbered.class)).map(Numbered::id).write(Text.values(args.get(2)));
            } else if (args.get(3).equals("late")) {
                plan.read(table.read(Named.class))
                        .filter(row -> row.id() > 10)
                        .map(Named::id)
                        .write(Text.values(args.get(2)));
            } else {
                plan.read(table.read(Named.class)).map(Named::id).write(Text.values(args.get(2)));
            }
        }
    }

    static final class NewIds implements Program {
        @Override
        public void define(Plan plan, Args args) {
            IcebergTable table =
                    new TestCatalog(args.get(0), args.get(1)).iceberg().table("db.t");
            plan.read(table.scan().incremental(args.get(3)).read(Item.class))
                    .map(Item::id)
                    .write(Text.values(args.get(2)));
        }
    }

    static List<Long> ids(Path output) throws IOException {
        List<Long> ids = new ArrayList<>();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("part"))
                    .toList()) {
                Files.readAllLines(file).forEach(line -> ids.add(Long.valueOf(line)));
            }
        }
        return ids.stream().sorted().toList();
    }

    @Test
    void batchesCheckTheUnusedColumnsOfATableInTheStore(MiniCluster cluster) throws Exception {
        TestCatalog address = new TestCatalog(TestCatalog.sqlite(directory).uri(), "rondo:/" + directory.getFileName());
        try (OpenCatalog catalog = address.open(cluster.storages()::of)) {
            Table table = catalog.catalog().createTable(NAME, ITEMS);
            ForeignFiles files = new ForeignFiles(table);
            DataFile file = files.data(items(0, 3000)).build();
            table.newAppend().appendFile(file).commit();
            table.newRowDelta()
                    .addDeletes(files.deletes(Map.of(file, LongStream.range(5, 2999)))
                            .build())
                    .commit();
        }
        Path out = directory.resolve("out");
        TestJob unfit = TestJob.of(Ids.class, address.uri(), address.warehouse(), out.toUri(), "numbered");
        String message =
                assertThrows(TestJobFailed.class, () -> cluster.run(unfit)).getMessage();
        assertTrue(message.contains("in column name, \"n0\" cannot be read as int"), message);
        cluster.run(TestJob.of(Ids.class, address.uri(), address.warehouse(), out.toUri(), "named")
                .setting("rondo.split-size", "16k"));
        assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 2999L), ids(out));
    }

    @Test
    void aFilterSkipsDataFilesAndTheirRowsStillCount(MiniCluster cluster) throws Exception {
        TestCatalog address = TestCatalog.sqlite(directory);
        try (OpenCatalog catalog = address.open()) {
            Table table = catalog.catalog().createTable(NAME, ITEMS);
            ForeignFiles files = new ForeignFiles(table);
            DataFile early = files.data(items(0, 10)).build();
            table.newAppend().appendFile(early).commit();
            files.append(items(10, 13));
            table.newRowDelta()
                    .addDeletes(
                            files.deletes(Map.of(early, LongStream.range(2, 5))).build())
                    .commit();
        }
        Path out = directory.resolve("out");
        var result = cluster.run(TestJob.of(Ids.class, address.uri(), address.warehouse(), out.toUri(), "late"));
        assertEquals(List.of(11L, 12L), ids(out));
        assertEquals(7, result.counters().get("rondo.map-skipped-records"));
        assertEquals(10, result.counters().get("rondo.map-input-records"));
    }

    @Test
    void eachRunReadsWhatWasAppendedSinceTheLast(MiniCluster cluster) throws Exception {
        TestCatalog address = TestCatalog.sqlite(directory);
        try (OpenCatalog catalog = address.open()) {
            Table table = catalog.catalog().createTable(NAME, ITEMS);
            for (long day = 0; day < 2; day++) {
                new ForeignFiles(table).append(items(day, day + 1));
                cluster.run(newIds(address, "out" + day));
                assertEquals(List.of(day), ids(directory.resolve("out" + day)));
            }
            table.newReplacePartitions()
                    .addFile(new ForeignFiles(table).data(items(0, 1)).build())
                    .commit();
        }
        RondoException refusal = assertThrows(RondoException.class, () -> cluster.submit(newIds(address, "out")));
        assertEquals(ErrorKind.USER, refusal.kind());
        assertTrue(refusal.getMessage().contains("skippingOverwrites()"), refusal.getMessage());
    }

    record Word(String word) {}

    static final class NewWords implements Program {
        @Override
        public void define(Plan plan, Args args) {
            IcebergTable table =
                    new TestCatalog(args.get(0), args.get(1)).iceberg().table("db.words");
            plan.read(Text.lines(args.get(2)).incremental(args.get(3)))
                    .map(Word::new)
                    .write(table.overwritePartitions(Word.class).creatingTable("word"));
        }
    }

    @Test
    void anIncrementalJobReplacesNoPartitionThatHasRows(MiniCluster cluster) throws Exception {
        TestCatalog address = TestCatalog.sqlite(directory);
        Path in = Files.createDirectory(directory.resolve("in"));
        TestJob job = TestJob.of(
                NewWords.class,
                address.uri(),
                address.warehouse(),
                in.toUri(),
                directory.resolve("position").toUri());
        Files.writeString(in.resolve("1"), "mon\n");
        assertEquals(JobState.SUCCEEDED, cluster.run(job).state());
        Files.writeString(in.resolve("2"), "tue\n");
        assertEquals(JobState.SUCCEEDED, cluster.run(job).state());
        Files.writeString(in.resolve("3"), "wed\nmon\n");
        var failure = failureOf(cluster, job);
        assertEquals("late-rows", failure.code());
        assertTrue(failure.message().contains("in word=mon of "), failure.message());
    }

    private static Failure failureOf(MiniCluster cluster, TestJob job) {
        return assertThrows(TestJobFailed.class, () -> cluster.run(job))
                .status()
                .failure();
    }

    record Entry(String day, int amount) {}

    /** Divides lines such as "mon 5" between a directory and a table, by their signs. Further arguments name days. */
    static final class BySign implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var entries = plan.read(Text.lines(args.get(2)))
                    .map(line -> new Entry(line.substring(0, 3), Integer.parseInt(line.substring(4))));
            IcebergSink<Entry> debts = new TestCatalog(args.get(0), args.get(1))
                    .iceberg()
                    .table("db.debts")
                    .overwritePartitions(Entry.class)
                    .creatingTable("day");
            entries.filter(entry -> entry.amount() >= 0)
                    .write(Text.values(args.get(3)).mode(SaveMode.OVERWRITE_PARTITIONS), "day", Entry::day);
            entries.filter(entry -> entry.amount() < 0)
                    .write(args.get(4).isEmpty() ? debts : debts.replacingPartition(args.get(4)));
        }
    }

    @Test
    void aNamedPartitionIsEmptiedWhereASiblingWouldKeepIt(MiniCluster cluster) throws Exception {
        TestCatalog address = TestCatalog.sqlite(directory);
        Path in = Files.writeString(directory.resolve("in"), "mon -1\ntue -2\n");
        Function<String, TestJob> naming = day -> TestJob.of(
                BySign.class,
                address.uri(),
                address.warehouse(),
                in.toUri(),
                directory.resolve("credits").toUri(),
                day);
        assertEquals(JobState.SUCCEEDED, cluster.run(naming.apply("")).state());
        assertEquals(
                "partition-not-named", failureOf(cluster, naming.apply("tue")).code());
        Files.writeString(in, "");
        assertEquals(
                "replaced-by-nothing",
                assertThrows(RondoException.class, () -> cluster.run(naming.apply("tue")))
                        .code());

        Files.writeString(in, "tue 2\n");
        assertEquals("stale-partition", failureOf(cluster, naming.apply("")).code());
        assertEquals(JobState.SUCCEEDED, cluster.run(naming.apply("tue")).state());
        assertEquals(JobState.SUCCEEDED, cluster.run(naming.apply("")).state());
        try (Lake lake = new Lake(address)) {
            assertEquals(
                    List.of(new Entry("mon", -1)),
                    TableReadingTest.rows(lake.table("debts").read(Entry.class)));
        }
    }

    record Change(long id, String name, int version, boolean gone) {}

    static final class Mirror implements Program {
        @Override
        public void define(Plan plan, Args args) {
            IcebergTable table =
                    new TestCatalog(args.get(0), args.get(1)).iceberg().table("db.t");
            plan.read(Text.lines(args.get(2)))
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Change(
                            Long.parseLong(words[0]), words[1], Integer.parseInt(words[2]), words[1].equals("-")))
                    .write(table.upsert(Change.class, "id")
                            .keepingNewer("version")
                            .deletingMarked("gone")
                            .creatingTable("name"));
        }
    }

    @Test
    void theNewestRowOfAllTasksCounts(MiniCluster cluster) throws Exception {
        TestCatalog address = TestCatalog.sqlite(directory);
        Path in = Files.createDirectory(directory.resolve("in"));
        TestJob job = TestJob.of(Mirror.class, address.uri(), address.warehouse(), in.toUri())
                .setting("rondo.split-size", "1k");
        Files.writeString(in.resolve("1"), "1 a 1\n".repeat(200) + "2 a 1\n3 b 1\n1 b 2\n");
        cluster.run(job);
        Files.writeString(in.resolve("2"), "2 - 2\n3 c 0\n");
        cluster.run(job);
        try (Lake lake = new Lake(address)) {
            assertEquals(
                    Set.of(new Named(1, "b"), new Named(3, "b")),
                    Set.of(TableReadingTest.rows(lake.table("t").read(Named.class))
                            .toArray()));
            lake.assertTidy("t", "afterwards");
        }
    }

    private TestJob newIds(TestCatalog address, String output) {
        return TestJob.of(
                NewIds.class,
                address.uri(),
                address.warehouse(),
                directory.resolve(output).toUri(),
                directory.resolve("position").toUri());
    }
}
