package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.base.log.ProcessLog;
import io.rondo.client.Rondo;
import io.rondo.iceberg.Iceberg;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.jdbc.Databases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs that write only to tables are killed, and a version with another record and fewer tables runs next. */
@Tag("full")
@Timeout(120)
@Isolated("diverts the log")
class NewVersionTest {
    private static final WriteMode SKIPPING = WriteMode.append().allowingSkippedRows();

    @TempDir
    static Path directory;

    private static Postgres postgres;

    record Order(long id) {}

    record Purchase(long id) {}

    /** Takes a directory, a database's URL and its version, which is also the id that it writes. */
    static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Iceberg lake = lake(args.get(0));
            Jdbc shop = Jdbc.database(args.get(1));
            int version = Integer.parseInt(args.get(2));
            if (version == 1) {
                plan.createDataset(List.of(new Order(1)), Order.class)
                        .write(shop.table("dropped", Order.class))
                        .write(shop.table("kept", Order.class, SKIPPING))
                        .write(lake.table("db.dropped").append(Order.class).creatingTable())
                        .write(lake.table("db.kept").overwrite(Order.class).creatingTable());
                return;
            } else if (version >= 4) {
                plan.createDataset(List.of(new Order(version)), Order.class)
                        .write(lake.table(version == 4 ? "db.dropped" : "db.kept")
                                .append(Order.class));
                return;
            }
            var purchases = plan.createDataset(List.of(new Purchase(version)), Purchase.class)
                    .write(lake.table("db.kept").overwrite(Purchase.class).creatingTable());
            if (version == 2) {
                purchases.write(shop.table("kept", Purchase.class, SKIPPING));
            }
        }

        /** Takes a fault point, a directory and a URL for each run. */
        public static void main(String[] args) {
            for (int i = 0; i < args.length; i += 3) {
                String own = args[i + 1];
                String url = args[i + 2];
                Faults.under(DoomedRuns.listener(args[i]), () -> new Thread(() -> run(own, url, 1)))
                        .start();
            }
        }
    }

    private static Iceberg lake(String own) {
        return Iceberg.jdbc("jdbc:sqlite:" + own + ".db", own + "/lake");
    }

    private static String url(String name) {
        return postgres.url() + "&currentSchema=" + name;
    }

    private static void run(String own, String url, int version) {
        try (Rondo rondo = DoomedRuns.engine(own)) {
            assertDoesNotThrow(() -> rondo.run(Load.class, own, url, Integer.toString(version)));
        }
    }

    private static void run(String name, int version) {
        run(directory + "/" + name, url(name), version);
    }

    @BeforeAll
    static void killFirstVersion() throws Exception {
        postgres = new Postgres();
        Map<String, String> points = Map.of(
                "decided",
                "RUN_DECIDED",
                "prepared",
                "RUN_DECIDING",
                "partly",
                "RUN_DECIDED",
                "blocked",
                "RUN_DECIDED",
                "skipping",
                "RUN_DECIDED");
        List<String> command = ChildJvm.command(Load.class.getName());
        points.forEach(
                (name, point) -> command.addAll(List.of(point, directory + "/" + name, postgres.newSchema(name))));
        points.keySet()
                .forEach(name ->
                        Postgres.sql(url(name), "CREATE TABLE dropped (id bigint); CREATE TABLE kept (id bigint)"));
        // A transaction that notifies cannot be prepared, so the rows are copied after the decision.
        Postgres.sql(
                url("skipping"),
                "CREATE FUNCTION skips() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NOTIFY skipped; RETURN NULL; END$$;"
                        + " CREATE TRIGGER skips BEFORE INSERT ON kept FOR EACH ROW WHEN (NEW.id = 1) EXECUTE FUNCTION skips()");
        Process doomed = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES).execute(doomed::destroyForcibly);
        try {
            assertEquals(
                    points.size(),
                    doomed.inputReader()
                            .lines()
                            .filter(DoomedRuns.REACHED::equals)
                            .limit(points.size())
                            .count());
        } finally {
            doomed.destroyForcibly().waitFor();
        }
    }

    @AfterAll
    static void stop() throws IOException {
        postgres.close();
    }

    private static List<Long> inLake(String name, String table) throws Exception {
        return Databases.all(lake(directory + "/" + name).table(table).read(Order.class)).stream()
                .map(Order::id)
                .toList();
    }

    private static List<String> inDatabase(String name, String table) {
        return Postgres.sql(url(name), "SELECT id FROM " + table + " ORDER BY id");
    }

    @Test
    void aCommittedRunIsFinishedAndItsOwnJobDoesNotRepeatIt() throws Exception {
        for (int version : List.of(2, 1)) {
            run("decided", version);
            assertEquals(List.of("1"), inDatabase("decided", "dropped"));
            assertEquals(List.of("1", "2"), inDatabase("decided", "kept"));
            assertEquals(List.of(1L), inLake("decided", "db.dropped"));
            assertEquals(List.of(2L), inLake("decided", "db.kept"));
        }
    }

    @Test
    void aPreparedTransactionIsRolledBack() throws Exception {
        run("prepared", 2);
        assertEquals(List.of("2"), inDatabase("prepared", "kept"));
        assertEquals(List.of(), inLake("prepared", "db.dropped"));
        assertArrayEquals(
                new String[0], directory.resolve("prepared/runs").toFile().list());
    }

    @Test
    void aLateRecoveryPutsNoOldRowsOverNewOnes() throws Exception {
        run("partly", 3);
        run("partly", 1);
        assertEquals(List.of("1"), inDatabase("partly", "kept"));
        assertEquals(List.of(3L), inLake("partly", "db.kept"));
    }

    @Test
    void aTableMayStillSkipRows() {
        run("skipping", 2);
        assertEquals(List.of("1"), inDatabase("skipping", "dropped"));
        assertEquals(List.of("2"), inDatabase("skipping", "kept"));
    }

    @Test
    void anAppendWaitsForABlockedRunOnlyIfThatWouldOverwriteIt() throws Exception {
        Path files = directory.resolve("blocked/lake/db/kept/data");
        Path aside = Files.move(files, directory.resolve("aside"));
        run("blocked", 4);
        assertEquals(
                List.of(1L, 4L),
                inLake("blocked", "db.dropped").stream().sorted().toList());
        ProcessLog.divert(event -> event.message().contains("publication is blocked")
                && aside.toFile().renameTo(files.toFile()));
        try {
            run("blocked", 5);
        } finally {
            ProcessLog.divert(event -> false);
        }
        assertEquals(
                List.of(1L, 5L), inLake("blocked", "db.kept").stream().sorted().toList());
    }
}
