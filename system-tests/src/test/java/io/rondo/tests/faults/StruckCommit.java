package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.JointSink;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.tests.jdbc.WrittenDatabases;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/**
 * One commit of two tables, with a fault at one of its statements. The second table is appended to and has no key, which
 * would hide rows that are written twice.
 */
final class StruckCommit {
    enum Fault {
        /** The process dies before the statement, and its step is called again. */
        KILLED,
        /** It stalls before the statement, and goes on when other calls have ended the job. */
        PAUSED,
        /** The connection breaks after the statement. */
        REPLY_LOST,
        /** The server is killed and restarted before a step. */
        SERVER_KILLED
    }

    enum Mode {
        APPEND(WriteMode.append(), 3, "1:10 2:20 3:5 4:6"),
        REPLACE_ALL(WriteMode.replaceAll(), 2, "2:5 4:6"),
        REPLACE_WHERE(WriteMode.replaceWhere("id > 1"), 3, "1:10 3:5 4:6"),
        UPSERT(WriteMode.upsert("id"), 2, "1:10 2:5 4:6"),
        UPSERT_ADDING(WriteMode.upsert("id").adding("amount"), 2, "1:10 2:25 4:6"),
        /** The job aborts after it has prepared. */
        ABORT(WriteMode.replaceAll(), 2, BEFORE);

        private final WriteMode mode;
        private final long firstKey;
        private final String after;

        Mode(WriteMode mode, long firstKey, String after) {
            this.mode = mode;
            this.firstKey = firstKey;
            this.after = after;
        }
    }

    private enum Step {
        RESERVE,
        WRITE,
        PREPARE,
        PUBLISH,
        CLEAN
    }

    static final int STEPS = Step.values().length;

    private static final String BEFORE = "1:10 2:20";
    private static final Pattern CHANGES_NOTHING =
            Pattern.compile("(SELECT|SHOW|PRAGMA|EXPLAIN|SET|WITH REC|XA REC).*", Pattern.DOTALL);

    record Row(long id, long amount) {}

    private static final class Death extends Error {
        private static final long serialVersionUID = 1L;
    }

    private final WrittenDatabases databases;
    private final Schema schema;
    private final Mode mode;
    private final Fault fault;
    private final int point;
    private final String job = UUID.randomUUID().toString();
    private final List<JointSink<Object, Row>> sinks;
    private Step step = Step.RESERVE;
    private int statements;
    private int calls;
    private boolean inTransaction;
    private boolean aborted;
    private FutureTask<Void> successor;
    private List<String> written;
    private String prepared;

    /** @param point the number of the statement among those that change something, or of the step; -1 for no fault */
    StruckCommit(WrittenDatabases databases, Schema schema, Mode mode, Fault fault, int point) {
        this.databases = databases;
        this.schema = schema;
        this.mode = mode;
        this.fault = fault;
        this.point = point;
        this.aborted = mode == Mode.ABORT;
        Jdbc database = Jdbc.database(schema.url());
        this.sinks = List.of(
                (JointSink<Object, Row>) database.table("totals", Row.class, mode.mode),
                (JointSink<Object, Row>) database.table("entries", Row.class));
    }

    static void createTables(Schema schema) {
        schema.sql("CREATE TABLE totals (id bigint PRIMARY KEY, amount bigint);"
                + "CREATE TABLE entries (id bigint, amount bigint)"
                + (schema.kind().isPostgres() ? "; ALTER TABLE entries REPLICA IDENTITY FULL" : ""));
    }

    /** Returns the number of statements at which a fault can strike. */
    int run() throws Exception {
        schema.sql("DELETE FROM entries; DELETE FROM totals; INSERT INTO totals VALUES (1, 10), (2, 20)");
        StruckDriver.STRIKER.set(this::strike);
        try {
            finish(true);
        } finally {
            StruckDriver.STRIKER.remove();
        }
        assertEquals(aborted ? BEFORE : after(), visible());
        assertEquals(List.of(), schema.leftovers());
        return statements;
    }

    private String after() {
        return mode.after + " " + (100 + mode.firstKey) + ":5 104:6";
    }

    private String visible() {
        return String.join(
                " ",
                schema.sql("SELECT concat_ws(':', id, amount) FROM (SELECT id, amount FROM totals"
                        + " UNION ALL SELECT 100 + id, amount FROM entries) AS both_tables ORDER BY id"));
    }

    /** @param first false for the successor of a paused call */
    private void finish(boolean first) throws Exception {
        for (Step each : List.of(Step.values()).subList(step.ordinal(), STEPS)) {
            step = each;
            if (fault == Fault.SERVER_KILLED && point == each.ordinal()) {
                databases.crash(schema.kind());
            }
            try {
                call(each);
            } catch (Death | SQLException | ConnectorRefusal e) {
                if (first && successor != null) {
                    break;
                }
                recover(each, e);
            }
            if (first && successor != null) {
                break;
            }
        }
        if (first && successor != null) {
            successor.get();
        }
    }

    /** Only unlogged rows may be lost, and only before the decision, which is then to abort. */
    private void recover(Step failed, Throwable failure) throws Exception {
        if (failure instanceof ConnectorRefusal refusal) {
            boolean unlogged = schema.kind() == Kind.POSTGRES_PUBLISHED && fault == Fault.SERVER_KILLED;
            if (!unlogged || failed != Step.PREPARE || !refusal.getMessage().contains("has lost data")) {
                throw refusal;
            }
            aborted = true;
            return;
        }
        String seen = visible();
        assertTrue(seen.equals(BEFORE) || (failed.compareTo(Step.PUBLISH) >= 0 && seen.equals(after())), seen);
        call(failed);
    }

    private void call(Step called) throws Exception {
        int call = ++calls;
        try (Committer committer = sinks.get(0).committer(sinks, job, call)) {
            switch (called) {
                case RESERVE -> committer.reserve();
                case WRITE -> written = write(call);
                case PREPARE -> {
                    prepared = committer.prepare(written);
                    boolean late = successor != null && successor.isDone();
                    assertTrue(late || visible().equals(BEFORE), "rows appeared before the decision");
                }
                case PUBLISH -> {
                    if (!aborted) {
                        committer.publish(prepared);
                    }
                }
                case CLEAN -> committer.clean(aborted ? Optional.empty() : Optional.of(prepared));
            }
        }
    }

    private List<String> write(int attempt) throws Exception {
        List<String> receipts = new ArrayList<>();
        for (JointSink<Object, Row> sink : sinks) {
            try (SinkWriter<Object, Row> writer = sink.open(new Attempt(job, 0, attempt, Row.class))) {
                writer.write(null, new Row(mode.firstKey, 5));
                writer.write(null, new Row(4, 6));
                receipts.add(writer.prepare());
            }
        }
        return receipts;
    }

    private Object strike(Connection connection, String sql, Callable<Object> statement) throws Exception {
        boolean holdsFile = schema.kind() == Kind.SQLITE && inTransaction;
        inTransaction = sql.startsWith("BEGIN") || (inTransaction && !sql.matches("COMMIT|ROLLBACK"));
        if (CHANGES_NOTHING.matcher(sql).matches() || statements++ != point || fault == Fault.SERVER_KILLED) {
            return statement.call();
        } else if (fault == Fault.KILLED || (fault == Fault.PAUSED && holdsFile)) {
            connection.close(); // SQLite's lock ends only with its owner, so a stalled one is killed in the end
            throw new Death();
        } else if (fault == Fault.REPLY_LOST) {
            statement.call();
            connection.close();
            throw new SQLException("The connection broke.", "08006");
        }
        successor = new FutureTask<>(() -> {
            finish(false);
            return null;
        });
        Thread thread = new Thread(successor);
        thread.start();
        thread.join();
        return statement.call();
    }
}
