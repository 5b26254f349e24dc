package io.rondo.iceberg;

import static io.rondo.iceberg.Lake.Job.CLEAN;
import static io.rondo.iceberg.Lake.Job.END;
import static io.rondo.iceberg.Lake.Job.PREPARE;
import static io.rondo.iceberg.Lake.Job.PUBLISH;
import static io.rondo.iceberg.Lake.Job.RESERVE;
import static io.rondo.iceberg.Lake.Job.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.iceberg.Lake.Job;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The steps of the commit, when they are late, repeated or met by other writers. */
@Tag("slow")
class TableCommitTest {
    record Sale(long id, String country) {}

    interface Action {
        void run() throws Exception;
    }

    @TempDir
    Path directory;

    Lake lake;

    TestCatalog catalog() throws Exception {
        return TestCatalog.sqlite(directory);
    }

    @BeforeEach
    void open() throws Exception {
        lake = new Lake(catalog());
    }

    @AfterEach
    void close() throws IOException {
        lake.close();
    }

    private static List<Sale> sales(String... countries) {
        return Arrays.stream(countries).map(country -> new Sale(1, country)).toList();
    }

    Job<Sale> append(String... countries) {
        return new Job<>(lake.table("t").append(Sale.class).creatingTable("country"), sales(countries));
    }

    private Job<Sale> overwrite(String... countries) {
        return new Job<>(lake.table("t").overwrite(Sale.class), sales(countries));
    }

    private Job<Sale> partitions(String... countries) {
        return new Job<>(lake.table("t").overwritePartitions(Sale.class), sales(countries));
    }

    void assertTable(long rows, int snapshots, String when) throws IOException {
        assertEquals(rows, lake.rows("t"), when);
        assertEquals(snapshots, lake.snapshots("t"), when);
        lake.assertTidy("t", when);
    }

    private static void assertRefused(String words, Executable action) {
        String message = assertThrows(ConnectorRefusal.class, action).getMessage();
        assertTrue(message.contains(words), message);
    }

    private String metadataFile() {
        return ((HasTableOperations) lake.load("t")).operations().current().metadataFileLocation();
    }

    @Test
    void eachModeMakesOneSnapshot() throws Exception {
        Job<Sale> first = append("NL", "NL", "DE", null).take(RESERVE, PUBLISH);
        assertEquals(0, lake.rows("t"));
        first.take(PUBLISH, END);
        assertTable(4, 1, "appended");
        partitions("NL", null, "FR").run();
        assertTable(4, 2, "partitions");
        assertEquals(
                1,
                Lake.files(lake.load("t"), Expressions.equal("country", "NL")).size());
        overwrite("BE").run();
        assertTable(1, 3, "overwritten");
        overwrite().run();
        assertTable(0, 4, "emptied");
    }

    @Test
    void aCommitLeavesNoThreadOfTheLibrary() throws Exception {
        append("NL").run();
        Thread caller = Thread.currentThread();
        Set<String> writers = ConcurrentHashMap.newKeySet();
        Job<Sale> job = partitions("NL").take(RESERVE, PUBLISH);
        withStorageThatActs(() -> writers.add(Thread.currentThread().getName()), () -> job.step(PUBLISH));
        writers.remove(caller.getName());
        assertEquals(Set.of("iceberg-manifests"), writers);
    }

    @Test
    void aJobWithoutRowsChangesNothing() throws Exception {
        append("NL").run();
        String before = metadataFile();
        append().run();
        partitions().run();
        assertEquals(before, metadataFile());
        assertTable(1, 1, "afterwards");
    }

    @Test
    void anAbortAfterAnyStepLeavesOnlyTheEmptyTableThatItCreated() throws Exception {
        for (int step = WRITE; step <= PUBLISH; step++) {
            Job<Sale> job = append("NL", "DE").take(RESERVE, step);
            job.abort();
            job.abort();
            assertRefused("reservation", () -> job.step(WRITE));
            if (step > WRITE) {
                assertRefused("reservation", () -> job.step(PREPARE));
            }
            assertTable(0, 0, "before step " + step);
            try (Stream<Path> left = Files.list(Lake.path(lake.load("t").location() + "/data"))) {
                assertEquals(List.of(), left.toList());
            }
        }
    }

    @Test
    void aPublicationIsNotRepeatedAfterItsSnapshotHasExpired() throws Exception {
        Job<Sale> job = append("NL").take(RESERVE, CLEAN);
        append("DE").run();
        lake.load("t").expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();
        job.take(PUBLISH, END);
        assertRefused("has lost its property", () -> job.step(PUBLISH));
        job.step(CLEAN);
        assertTable(2, 1, "afterwards");
    }

    /** Acts before each creation or deletion of a file. Between two of these there is at most one change of the catalog. */
    static void withStorageThatActs(Action action, Action work) throws Exception {
        LocalStorage local = new LocalStorage();
        OutputStorage acting = (OutputStorage) Proxy.newProxyInstance(
                Lake.class.getClassLoader(), new Class<?>[] {OutputStorage.class}, (proxy, method, arguments) -> {
                    if (method.getName().matches("makeDirectories|deleteTree")) {
                        JobStorages.Use plain = JobStorages.use(uri -> local);
                        try (plain) {
                            action.run();
                        }
                    }
                    try {
                        return method.invoke(local, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        JobStorages.Use use = JobStorages.use(uri -> acting);
        try (use) {
            work.run();
        }
    }

    @Test
    @Tag("full")
    void aCallThatStallsAnywhereIsRepeatedAndThenDoesNoHarm() throws Exception {
        append("NL").run();
        int jobs = 1;
        for (int number = RESERVE; number < END; number++) {
            int step = number;
            AtomicInteger left = new AtomicInteger(-1);
            for (int changes = 0; left.get() < 0; changes++) {
                Job<Sale> job = (changes % 2 == 0 ? append("NL") : partitions("new " + jobs)).take(RESERVE, step);
                left.set(changes);
                try {
                    withStorageThatActs(
                            () -> {
                                if (left.getAndDecrement() == 0) {
                                    job.take(step, END);
                                }
                            },
                            () -> job.step(step));
                } catch (ConnectorRefusal | IOException e) {
                    assertTrue(left.get() < 0, e.toString()); // nobody waits for a late call's report
                }
                if (left.get() >= 0) {
                    job.take(step, END);
                }
                assertTable(++jobs, jobs, "step " + step + ", change " + changes);
            }
        }
    }

    /** Runs work on a storage that loses one file that is written, or ignores one deletion: that with this number. */
    private static void withStorageThatLies(AtomicInteger left, Path elsewhere, Action work) throws Exception {
        LocalStorage local = new LocalStorage();
        OutputStorage lying = (OutputStorage) Proxy.newProxyInstance(
                Lake.class.getClassLoader(), new Class<?>[] {OutputStorage.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("create") && left.getAndDecrement() == 0) {
                        return local.create(Files.createTempDirectory(elsewhere, "lost") + "/file");
                    } else if (method.getName().equals("deleteTree")
                            && arguments[0].toString().matches(".*(\\.parquet|/_(list|attempt)-.*)")
                            && left.getAndDecrement() == 0) {
                        return null;
                    }
                    try {
                        return method.invoke(local, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        JobStorages.Use use = JobStorages.use(uri -> lying);
        try (use) {
            work.run();
        }
    }

    @Test
    @Tag("full")
    void aStepFailsIfTheStorageOnlyPretendsToWriteOrDelete() throws Exception {
        append("NL").run();
        int jobs = 1;
        for (int number = RESERVE; number < END; number++) {
            int step = number;
            AtomicInteger left = new AtomicInteger(-1);
            for (int changes = 0; left.get() < 0; changes++) {
                String when = "step " + step + ", change " + changes;
                Job<Sale> job = overwrite("DE").take(RESERVE, step);
                left.set(changes);
                try {
                    withStorageThatLies(left, directory, () -> job.step(step));
                    assertTrue(left.get() >= 0, when);
                } catch (IOException e) {
                    assertTrue(left.get() < 0, e::toString);
                }
                assertEquals(1, lake.rows("t"), when);
                job.take(step, END);
                assertTable(1, ++jobs, when);
            }
        }
    }

    @Test
    void aPublicationThatIsOvertakenByAnotherCallOrWriterTakesEffectOnce() throws Exception {
        Job<Sale> job = append("NL").take(RESERVE, PUBLISH);
        AtomicBoolean met = new AtomicBoolean();
        withStorageThatActs(() -> once(met, () -> job.take(PUBLISH, END)), () -> job.step(PUBLISH));
        assertTable(1, 1, "overtaken by itself");

        Job<Sale> next = append("NL").take(RESERVE, PUBLISH);
        met.set(false);
        withStorageThatActs(() -> once(met, () -> append("DE").run()), () -> next.step(PUBLISH));
        next.step(CLEAN);
        assertTable(3, 3, "overtaken by another");
    }

    @Test
    @Tag("full")
    void anUpsertThatIsOvertakenReplacesTheOtherWritersRowToo() throws Exception {
        append("NL", "DE").run();
        Job<Sale> job = new Job<>(lake.table("t").upsert(Sale.class, "id"), sales("BE")).take(RESERVE, PUBLISH);
        AtomicBoolean met = new AtomicBoolean();
        withStorageThatActs(() -> once(met, () -> append("FR").run()), () -> job.step(PUBLISH));
        job.step(CLEAN);
        assertEquals(sales("BE"), TableReadingTest.rows(lake.table("t").read(Sale.class)));
        lake.assertTidy("t", "afterwards");
    }

    private static void once(AtomicBoolean done, Action action) throws Exception {
        if (!done.getAndSet(true)) {
            action.run();
        }
    }

    @Test
    @Tag("full")
    void callsOfTwoJobsAtOnceAddEachFileOnce() throws Exception {
        List<Job<Sale>> jobs =
                List.of(append("NL").take(RESERVE, PUBLISH), append("DE").take(RESERVE, PUBLISH));
        ExecutorService threads = Executors.newFixedThreadPool(6);
        try {
            for (int step : List.of(PUBLISH, CLEAN)) {
                List<Callable<String>> calls = new ArrayList<>();
                for (int i = 0; i < 6; i++) {
                    Job<Sale> job = jobs.get(i % 2);
                    calls.add(() -> {
                        JobStorages.use(uri -> new LocalStorage());
                        try {
                            return job.step(step);
                        } catch (IOException e) {
                            return job.step(step); // as an engine does
                        }
                    });
                }
                for (Future<String> call : threads.invokeAll(calls)) {
                    call.get();
                }
            }
        } finally {
            threads.shutdownNow();
        }
        assertTable(2, 2, "afterwards");
    }

    @Test
    void anOverwriteFailsIfWhatItReplacesHasChanged() throws Exception {
        append("NL", "DE").run();
        Job<Sale> all = overwrite("NL").take(RESERVE, PREPARE);
        Job<Sale> dutch = partitions("NL").take(RESERVE, PREPARE);
        Job<Sale> german = partitions("DE").take(RESERVE, PREPARE);
        append("DE").run();
        for (Job<Sale> job : List.of(all, german)) {
            assertRefused("changed rows that it would replace", () -> job.step(PREPARE));
            job.abort();
        }
        dutch.take(PREPARE, END);
        assertTable(3, 3, "afterwards");

        Job<Sale> undone = overwrite("NL").take(RESERVE, PREPARE);
        Table table = lake.load("t");
        table.manageSnapshots().rollbackTo(table.currentSnapshot().parentId()).commit();
        assertRefused("rolled back", () -> undone.step(PREPARE));
    }

    @Test
    void partitionsAreNotOverwrittenWhileFilesOfAnotherPartitioningAreLive() throws Exception {
        append("NL").run();
        Job<Sale> running = partitions("NL").take(RESERVE, WRITE);
        lake.load("t").updateSpec().addField("id").commit();
        running.take(WRITE, PREPARE);
        TableReadingTest.refused("more than one partitioning", () -> running.step(PREPARE));
        running.abort();
        TableReadingTest.refused(
                "more than one partitioning", () -> partitions("NL").step(RESERVE));
        overwrite("NL", "DE").run();
        partitions("NL").run();
        assertTable(2, 3, "afterwards");
    }

    @Test
    void aTableThatHasChangedIsWrittenOnlyIfTheFilesStillSuitIt() throws Exception {
        Job<Sale> early = append("NL").take(RESERVE, PREPARE);
        Job<Sale> decided = append("NL").take(RESERVE, PUBLISH);
        lake.load("t")
                .updateSchema()
                .allowIncompatibleChanges()
                .addRequiredColumn("must", Types.IntegerType.get())
                .commit();
        assertRefused("must is required", () -> early.step(PREPARE));
        assertRefused("must is required", () -> decided.step(PUBLISH));
        lake.load("t")
                .updateSchema()
                .makeColumnOptional("must")
                .renameColumn("id", "number")
                .commit();
        early.take(PREPARE, END);
        decided.take(PUBLISH, END);
        assertTable(2, 2, "afterwards");
    }

    @Test
    void aTableThatIsDroppedOrReplacedIsNotWritten() throws Exception {
        Job<Sale> early = append("NL").take(RESERVE, PREPARE);
        Job<Sale> decided = append("NL").take(RESERVE, PUBLISH);
        lake.catalog.catalog().dropTable(TableIdentifier.of("db", "t"), false);
        assertRefused("no such table", () -> decided.step(PUBLISH));
        early.abort();
        append("DE").run();
        assertThrows(ConnectorRefusal.class, () -> early.step(PREPARE));
        assertRefused("replaced by another", () -> decided.step(PUBLISH));
        assertEquals(1, lake.rows("t"));
    }

    @Test
    void aFileThatIsGoneIsNeverNamedByASnapshot() throws Exception {
        Job<Sale> job = append("NL").take(RESERVE, PUBLISH);
        try (Stream<Path> files = Files.list(Lake.path(lake.load("t").location() + "/data/" + job.id))) {
            files.filter(file -> file.toString().endsWith(".parquet"))
                    .forEach(file -> assertTrue(file.toFile().delete()));
        }
        assertRefused("is gone", () -> job.step(PREPARE));
        assertRefused("is gone", () -> job.step(PUBLISH));
        assertFalse(lake.load("t").snapshots().iterator().hasNext());
    }
}
