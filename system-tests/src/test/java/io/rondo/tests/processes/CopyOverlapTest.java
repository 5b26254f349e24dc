package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.fault.FaultPoint;
import io.rondo.cli.CopyCommand;
import io.rondo.testing.database.Clients;
import io.rondo.testing.fault.Faults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mirror with {@code --keep-deleted} keeps its rows, also if the source or the mirror changes after a run's survey. */
@Tag("full")
@Tag("own-jvm")
class CopyOverlapTest {
    private static final String TABLE = "CREATE TABLE t (id int PRIMARY KEY, changed bigint);";

    /** Row 0 stays, since a table that is emptied during a run can fail that run as a truncation. */
    private static final String NEXT_DAY = "DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (2, 2);";

    /** Leaves no connection for a held transaction, so that the tasks see what changes after the job is planned. */
    private static final String WITHOUT_MOMENT = "--connections 1";

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path directory;

    private Path source;
    private Path mirror;
    private String target;

    @BeforeEach
    void createTables() throws Exception {
        source = directory.resolve("a.db");
        mirror = directory.resolve("b.db");
        target = "jdbc:sqlite:" + mirror;
        Clients.sqlite(source, "PRAGMA journal_mode = WAL;" + TABLE + "INSERT INTO t VALUES (0, 1), (1, 1);");
        Clients.sqlite(mirror, TABLE);
    }

    @AfterEach
    void endAllRuns() {
        release();
        processes.forEach(Process::destroyForcibly);
    }

    private void release() {
        released.complete(null);
    }

    @ParameterizedTest
    @CsvSource({"--run-id b, 0 1 2", "--run-id b --overwrite, 0 1 2", "--run-id a --overwrite, 0 1"})
    void aRunThatWaitsForTheFirstKeepsItsRows(String options, String ids) throws Exception {
        FutureTask<Integer> first = heldAt(FaultPoint.RUN_DECIDING, "--run-id a");
        Clients.sqlite(source, NEXT_DAY);
        Process second = start(options);
        assertTrue(CompletableFuture.supplyAsync(
                        () -> second.errorReader().lines().anyMatch(line -> line.contains("Waiting up to")))
                .get());

        release();

        assertEquals(0, first.get());
        assertEquals(0, second.waitFor());
        assertEquals(List.of(ids.split(" ")), mirroredIds());
    }

    @Test
    void aRunThatIsOvertakenByTheFirstKeepsItsRows() throws Exception {
        overtake("");
    }

    /** A first run replaces a table that lacks the key. The other table gives the mirror a position. */
    @Test
    void aRunThatIsOvertakenByTheFirstDoesNotReplaceItsTable() throws Exception {
        Clients.sqlite(source, TABLE.replace(" t ", " u ") + "INSERT INTO u VALUES (1, 1);");
        Clients.sqlite(mirror, "DROP TABLE t; CREATE TABLE t (other int);");
        overtake(" --overwrite");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunThatRewritesATableForATypeDoesNotDropARowDeletedSinceItsSurvey(boolean hasRejects) throws Exception {
        mirrorIntoLakeAndChangeAType();
        String options = WITHOUT_MOMENT + " --run-id a" + (hasRejects ? " --rejects " + directory.resolve("bad") : "");
        FutureTask<Integer> rewrite = heldAt(FaultPoint.RUN_PLACED, options);
        Clients.sqlite(source, "DELETE FROM t WHERE id = 1;");

        release();

        assertEquals(1, rewrite.get());
        assertEquals(1, start(options).waitFor());
        assertEquals(List.of("0", "1", "2"), idsInLake());
        assertEquals(0, start(options + " --accept kept-rows-lost").waitFor());
        assertEquals(List.of("0", "2"), idsInLake());
    }

    @Test
    void aRewriteDoesNotTakeARejectForADeletedRow() throws Exception {
        mirrorIntoLakeAndChangeAType();
        FutureTask<Integer> rewrite =
                heldAt(FaultPoint.RUN_PLACED, WITHOUT_MOMENT + " --run-id a --rejects " + directory.resolve("bad"));
        Clients.sqlite(source, "UPDATE t SET changed = 'no number' WHERE id = 1;");

        release();

        assertEquals(0, rewrite.get());
        assertEquals(List.of("0", "2"), idsInLake());
    }

    private void mirrorIntoLakeAndChangeAType() throws Exception {
        target = "iceberg:jdbc:sqlite:@/lake.db --warehouse @/lake --to-schema s".replace("@", directory.toString());
        Clients.sqlite(source, "ALTER TABLE t ADD fee int; INSERT INTO t VALUES (2, 2, 2);");
        assertEquals(0, start("").waitFor());
        Clients.sqlite(source, "ALTER TABLE t DROP fee; ALTER TABLE t ADD fee text; UPDATE t SET fee = 'none';");
    }

    private List<String> idsInLake() throws Exception {
        String lake = target.replace("--to-schema", "--from-schema");
        Clients.sqlite(mirror, "DROP TABLE t;");
        String[] back = (lake + " jdbc:sqlite:" + mirror).split(" ");
        assertEquals(0, new CopyCommand().execute(back).number());
        return mirroredIds();
    }

    private void overtake(String options) throws Exception {
        FutureTask<Integer> overtaken = heldAt(FaultPoint.RUN_PLACED, "--run-id b" + options);
        assertEquals(0, start("--run-id a" + options).waitFor());
        Clients.sqlite(source, NEXT_DAY);

        release();

        assertEquals(0, overtaken.get());
        assertEquals(List.of("0", "1", "2"), mirroredIds());
    }

    private String[] copy(String options) {
        return "jdbc:sqlite:%s %s --keep-deleted --incremental %s %s"
                .formatted(source, target, directory.resolve("position"), options)
                .split(" ");
    }

    /** Returns once a copy in this process has reached the point. The result is its exit code after {@link #release}. */
    private FutureTask<Integer> heldAt(FaultPoint point, String options) throws Exception {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        FutureTask<Integer> run = new FutureTask<>(() -> Faults.under(
                passed -> {
                    if (passed == point && reached.complete(null)) {
                        released.join();
                    }
                },
                () -> {
                    int exit = new CopyCommand().execute(copy(options)).number();
                    reached.completeExceptionally(new AssertionError("The copy has exited with " + exit));
                    return exit;
                }));
        new Thread(run).start();
        reached.get();
        return run;
    }

    private Process start(String options) throws IOException {
        List<String> command = ChildJvm.command(CopyCommand.class.getName());
        command.addAll(List.of(copy(options)));
        Process process = new ProcessBuilder(command).start();
        processes.add(process);
        return process;
    }

    private List<String> mirroredIds() throws Exception {
        return Clients.sqlite(mirror, "SELECT id FROM t ORDER BY id;");
    }
}
