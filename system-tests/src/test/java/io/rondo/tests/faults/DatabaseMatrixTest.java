package io.rondo.tests.faults;

import static io.rondo.base.fault.FaultPoint.ATTEMPT_DESCRIBED;
import static io.rondo.base.fault.FaultPoint.ATTEMPT_SEALED;
import static io.rondo.base.fault.FaultPoint.ATTEMPT_WRITING;
import static io.rondo.base.fault.FaultPoint.DECISION_WRITING;
import static io.rondo.base.fault.FaultPoint.DECISION_WRITTEN;
import static io.rondo.base.fault.FaultPoint.OUTPUT_PUBLISHED;
import static io.rondo.base.fault.FaultPoint.OUTPUT_PUBLISHING;
import static io.rondo.base.fault.FaultPoint.OUTPUT_READY;
import static io.rondo.base.fault.FaultPoint.SINK_CLEANED;
import static io.rondo.base.fault.FaultPoint.SINK_CLEANING;
import static io.rondo.base.fault.FaultPoint.SINK_PREPARED;
import static io.rondo.base.fault.FaultPoint.SINK_PREPARING;
import static io.rondo.base.fault.FaultPoint.SINK_PUBLISHED;
import static io.rondo.base.fault.FaultPoint.SINK_PUBLISHING;
import static io.rondo.base.fault.FaultPoint.SINK_RESERVED;
import static io.rondo.base.fault.FaultPoint.SINK_RESERVING;
import static io.rondo.base.fault.FaultPoint.STORE_FINISHING;
import static io.rondo.base.fault.FaultPoint.STORE_OUTPUT_PREPARED;
import static io.rondo.base.fault.FaultPoint.STORE_PUBLISHED;
import static io.rondo.base.fault.FaultPoint.STORE_PUBLISHING;
import static io.rondo.base.fault.FaultPoint.STORE_RESERVED;
import static io.rondo.tests.faults.Daemon.Kind.MASTER;
import static io.rondo.tests.faults.Daemon.Kind.NODE;
import static io.rondo.tests.faults.Daemon.Kind.WORKER;
import static io.rondo.tests.faults.MatrixRow.at;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.fault.FaultPoint;
import io.rondo.testing.Rounds;
import io.rondo.tests.jdbc.WrittenDatabases;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The crash points of the commit, for a job with files in the store, files on {@code file:} and rows in PostgreSQL.
 * Cases run and are judged as in {@link FaultMatrixTest}; {@code -Drondo.row=X3} chooses a row. Each database
 * and mode also meets a fault at each of its statements, in a {@link StruckCommit}; there a row is a database,
 * such as {@code SQLITE}.
 */
class DatabaseMatrixTest {
    private static final String ROW = System.getProperty("rondo.row", "");

    private static final List<MatrixRow> ROWS = List.of(
            row(
                    "X1",
                    "the reservation",
                    "a late one leaves no staging table",
                    at(MASTER, STORE_RESERVED),
                    at(WORKER, SINK_RESERVING),
                    at(WORKER, SINK_RESERVED),
                    master(SINK_RESERVED)),
            row(
                    "X2",
                    "a task stages its rows, or loses its map output afterwards",
                    "only the chosen attempt's rows count",
                    at(WORKER, ATTEMPT_WRITING),
                    at(WORKER, ATTEMPT_SEALED),
                    at(WORKER, ATTEMPT_DESCRIBED),
                    at(WORKER, ATTEMPT_WRITING).number(3)),
            row(
                    "X3",
                    "the votes",
                    "one prepared transaction stays, that of the latest call",
                    at(WORKER, SINK_PREPARING),
                    at(WORKER, SINK_PREPARED),
                    master(SINK_PREPARED),
                    at(WORKER, OUTPUT_READY),
                    at(MASTER, STORE_OUTPUT_PREPARED)),
            row(
                    "X4",
                    "the decision",
                    "the next leader has the receipt, and commits",
                    at(MASTER, STORE_PUBLISHING),
                    at(NODE, DECISION_WRITING),
                    at(NODE, DECISION_WRITTEN),
                    at(MASTER, STORE_PUBLISHED)),
            row(
                    "X5",
                    "some outputs are published, others are not",
                    "in the end all of them, and the rows once",
                    at(WORKER, SINK_PUBLISHING),
                    master(SINK_PUBLISHING),
                    at(WORKER, SINK_PUBLISHED),
                    master(SINK_PUBLISHED),
                    at(WORKER, OUTPUT_PUBLISHING),
                    at(WORKER, OUTPUT_PUBLISHED)),
            row(
                    "X6",
                    "the cleaning",
                    "goes on; the rows stay",
                    at(WORKER, SINK_CLEANING),
                    at(WORKER, SINK_CLEANED),
                    master(SINK_CLEANING),
                    at(MASTER, STORE_FINISHING)),
            row(
                    "X7",
                    "an abort",
                    "no row, no file, nothing left",
                    at(MASTER, DECISION_WRITING).ofAFailingJob(),
                    at(MASTER, DECISION_WRITTEN).ofAFailingJob(),
                    at(WORKER, SINK_CLEANING).ofAFailingJob(),
                    at(WORKER, SINK_CLEANED).ofAFailingJob()));

    @TempDir
    Path directory;

    private static MatrixRow row(String id, String where, String outcome, MatrixRow.Spot... spots) {
        return MatrixRow.row(id, where, outcome)
                .tried(Stream.of(spots)
                        .map(spot -> spot.in(FaultCase.Outputs.DATABASE))
                        .toArray(MatrixRow.Spot[]::new));
    }

    /** The leading master is struck when a worker reaches the point. */
    private static MatrixRow.Spot master(FaultPoint point) {
        return at(WORKER, point)
                .strikes(FaultCase.Victim.LEADING_MASTER)
                .only(FaultCase.Fault.KILL, FaultCase.Fault.PAUSE);
    }

    @Test
    @Tag("faults")
    void rowsAndFilesAgreeInAllCases() throws Exception {
        List<FaultCase> cases = ROWS.stream()
                .filter(row -> ROW.isEmpty() || row.id().equals(ROW))
                .flatMap(row -> row.cases().stream())
                .toList();
        try (FaultMatrix matrix = new FaultMatrix(directory, cases, Integer.getInteger("rondo.faults.clusters", 3))) {
            List<FaultRun.Result> results = matrix.results();
            MatrixReport.publish("xa-matrix", results, report(results));
            assertEquals(
                    List.of(),
                    results.stream().filter(result -> !result.right()).toList());
        }
    }

    @Test
    @Tag("full")
    @Tag("smoke")
    void someFaultsAtTheStatementsOfEachDatabaseAndModeDoNoHarm() throws Exception {
        strikeStatements(Integer.getInteger("rondo.one-in", Rounds.of(400, 100)), new StringBuilder());
    }

    @Test
    @Tag("faults")
    void noFaultAtAStatementOfAnyDatabaseAndModeDoesHarm() throws Exception {
        StringBuilder report = new StringBuilder("""
                # Crash points of each database and mode

                A job's steps write two tables, with a fault at one of the statements that change something. The caller is
                killed, or paused until others have ended the job, or its reply is lost; or the server is killed before a step.
                A case passes if no row appears before the decision, all appear once and together, and nothing is left behind.
                The numbers count the cases, all of which passed.

                | Database | Mode | Killed | Paused | Reply lost | Server killed |
                |---|---|---|---|---|---|
                """);
        int cases = strikeStatements(1, report);
        String count = String.format(Locale.ROOT, "%,d", cases);
        FaultsPage.publish("sql-matrix", count + " cases", count + " passed", report.toString());
    }

    /** Returns the number of cases, of which each is run with a chance of one in this many. */
    private int strikeStatements(int oneIn, StringBuilder report) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        int cases = 0;
        try (WrittenDatabases databases = new WrittenDatabases(directory)) {
            for (WrittenDatabases.Kind kind : WrittenDatabases.Kind.values()) {
                if (!ROW.isEmpty() && !ROW.equals(kind.name())) {
                    continue;
                }
                WrittenDatabases.Schema schema = databases.newSchema(kind);
                StruckCommit.createTables(schema);
                thread.setContextClassLoader(StruckDriver.loader(directory));
                for (StruckCommit.Mode mode : StruckCommit.Mode.values()) {
                    int statements = new StruckCommit(databases, schema, mode, StruckCommit.Fault.KILLED, -1).run();
                    report.append("| " + kind.title + " | "
                            + mode.name().toLowerCase(Locale.ROOT).replace('_', ' '));
                    for (StruckCommit.Fault fault : StruckCommit.Fault.values()) {
                        int steps = kind == WrittenDatabases.Kind.SQLITE ? 0 : StruckCommit.STEPS;
                        int points = fault == StruckCommit.Fault.SERVER_KILLED ? steps : statements;
                        for (int point = 0; point < points; point++) {
                            if (random.nextInt(oneIn) == 0) {
                                StruckCommit commit = new StruckCommit(databases, schema, mode, fault, point);
                                assertDoesNotThrow(
                                        commit::run, kind + " " + mode + " " + fault + " " + point + ", seed " + seed);
                                cases++;
                            }
                        }
                        report.append(" | ").append(points);
                    }
                    report.append(" |\n");
                }
            }
        } finally {
            thread.setContextClassLoader(before);
        }
        return cases;
    }

    private static String report(List<FaultRun.Result> results) {
        StringBuilder text = new StringBuilder("""
                # Crash points of a commit with a database

                One job writes files to the store and to `file:`, and rows to two PostgreSQL tables. Faults and checks are those
                of [the main matrix](matrix.md). In addition, a reader must always see both tables filled or both empty, and no
                prepared transaction or staging table may be left behind.

                | Row | Failure | Required outcome | Killed | Paused | Reply lost |
                |---|---|---|---|---|---|
                """);
        for (MatrixRow row : ROWS) {
            text.append("| ").append(String.join(" | ", row.id(), row.where(), row.outcome()));
            for (FaultCase.Fault fault : FaultCase.Fault.values()) {
                text.append(" | ").append(MatrixReport.count(results, row, fault));
            }
            text.append(" |\n");
        }
        return text.toString();
    }
}
