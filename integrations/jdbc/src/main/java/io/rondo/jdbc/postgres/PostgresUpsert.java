package io.rondo.jdbc.postgres;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.jdbc.sql.SqlWords;
import io.rondo.jdbc.write.Load;
import io.rondo.jdbc.write.Written;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An upsert at READ COMMITTED. A row that the statement's snapshot shows may be deleted, or get another key, while the
 * statement waits for it. So a key counts as present only if its row is locked, and all other keys are inserted.
 */
final class PostgresUpsert {
    /** Another transaction has added a key, has moved a row to another partition, or waits for this one in a circle. */
    private static final Set<String> RACE_STATES = Set.of("23505", "40001", "40P01");

    private static final int TRIES = 10;

    /** As in {@code Key (id)=(2) already exists}. */
    private static final Pattern VIOLATED_COLUMNS = Pattern.compile("\\(([^()]+)\\)=\\(");

    /** The INSERT cannot return the counts of its WITH queries, since a table with a rule may forbid RETURNING. */
    private static final String COUNTS = "'rondo.upserted'";

    private final PostgresServer server;
    private final Load load;
    private final String source;
    private final String assignments;

    PostgresUpsert(PostgresServer server, Load load) throws SQLException {
        this.server = server;
        this.load = load;
        this.source = load.source();
        this.assignments = load.assignments("", true);
    }

    /** Starts anew after a race. A violation of another index that comes twice in the same words is none. */
    Written run() throws SQLException {
        String violation = "";
        for (int tries = 1; ; tries++) {
            server.run("SAVEPOINT upsert");
            try {
                Written written = assignments.isEmpty() ? insertKeys() : updateAndInsert();
                server.run("RELEASE upsert");
                return written;
            } catch (SQLException | ConnectorRefusal e) {
                String state = PostgresServer.stateOf(e);
                if (!RACE_STATES.contains(state) || tries == TRIES || violation.equals(e.getMessage())) {
                    throw e;
                }
                violation = e instanceof ConnectorRefusal && !namesKey(e.getMessage()) ? e.getMessage() : "";
                server.run("ROLLBACK TO upsert; RELEASE upsert");
            }
        }
    }

    private boolean namesKey(String violation) {
        Matcher columns = VIOLATED_COLUMNS.matcher(violation);
        return columns.find()
                && names(List.of(columns.group(1).split(", ")))
                        .equals(names(load.change().key()));
    }

    private static Set<String> names(List<String> columns) {
        return columns.stream().map(SqlWords::name).collect(Collectors.toSet());
    }

    /** Rows that are all key need no update. The lock waits for a deletion that is under way. */
    private Written insertKeys() throws SQLException {
        if (canLock()) {
            server.run("SELECT count(*) FROM (" + locked("1") + ") AS rondo_locked");
        }
        long before = server.rowsChanged();
        long present = load.countPresent(source, load.sameKey());
        long inserted = server.run(load.insertMissing(source));
        if (present + inserted < load.rows()) { // another transaction may have added a key between the two
            present = Math.max(present, load.countPresent(source, load.sameKey()) - inserted);
        }
        return new Written(inserted, present, before);
    }

    private Written updateAndInsert() throws SQLException {
        boolean plain = load.change().version().isEmpty() && !server.mayDivert(load.table());
        boolean locks = !plain && canLock();
        if (locks && mayHideRows() && hidesRows() && hidesRows()) { // the first look may have met a deletion
            throw new ConnectorRefusal("Row-level security keeps this user from updating some rows of " + load.table()
                    + " that have the job's keys. Change the policy, or filter those keys out.");
        }
        long before = server.rowsChanged();
        long inserted = server.run(plain ? plainStatement() : guardedStatement(locks));
        String[] counts = server.rows("SELECT current_setting(" + COUNTS + ")")
                .get(0)
                .get(0)
                .split(" ");
        return new Written(inserted + Long.parseLong(counts[0]), Long.parseLong(counts[1]), before);
    }

    /** What an EXPLAIN can check. */
    List<String> statements() {
        return List.of(assignments.isEmpty() ? load.insertMissing(source) : plainStatement());
    }

    /** The update itself locks each row that is still there, and returns its key. */
    private String plainStatement() {
        return "WITH " + updated("") + insertExcept("rondo_updated", "0");
    }

    /**
     * A trigger or a newer version may keep a row that is there from its update, so the rows are locked first. The count
     * makes that happen before the update, after which the lock would pass them over.
     */
    private String guardedStatement(boolean locks) {
        String columns = newKey() + ", " + load.changesNothing("%s::text IS NOT DISTINCT FROM %s::text", true)
                + " AS rondo_same";
        return "WITH rondo_found AS (" + (locks ? locked(columns) : matched(columns)) + "), "
                + updated(" AND (SELECT count(*) FROM rondo_found) >= 0")
                + insertExcept(
                        "rondo_found",
                        "(SELECT count(*) FROM (SELECT " + key() + " FROM rondo_found WHERE rondo_same EXCEPT SELECT "
                                + key() + " FROM rondo_updated) AS rondo_keys)");
    }

    private String updated(String condition) {
        return "rondo_updated AS (UPDATE " + load.table() + " AS rondo_old SET " + assignments + " FROM " + source
                + " WHERE " + load.supersedes() + condition + " RETURNING " + newKey() + ") ";
    }

    /** The counts are taken before the first row is inserted, which also makes the update run first. */
    private String insertExcept(String present, String unchanged) {
        return load.insert(source) + " WHERE NOT EXISTS (SELECT FROM " + present + " AS rondo_old WHERE "
                + load.sameKey() + ") AND (SELECT set_config(" + COUNTS + ", count(*) || ' ' || " + unchanged
                + ", true) FROM (SELECT DISTINCT " + key() + " FROM rondo_updated) AS rondo_keys) IS NOT NULL";
    }

    private String key() {
        return String.join(", ", load.change().key());
    }

    private String newKey() {
        return Load.each(load.change().key(), column -> "rondo_new." + column, ", ");
    }

    private String matched(String columns) {
        return "SELECT " + columns + " FROM " + source + " JOIN " + load.table() + " AS rondo_old ON " + load.sameKey();
    }

    private String locked(String columns) {
        return matched(columns) + (assignments.isEmpty() ? " FOR KEY SHARE" : " FOR NO KEY UPDATE") + " OF rondo_old";
    }

    /** A view that groups or unites rows cannot be locked, nor a table that the user may not update. */
    private boolean canLock() throws SQLException {
        server.run("SAVEPOINT trial");
        try {
            server.run("EXPLAIN " + locked("1"));
            return true;
        } catch (ConnectorRefusal refused) {
            return false;
        } finally {
            server.quietly("ROLLBACK TO trial; RELEASE trial");
        }
    }

    private boolean mayHideRows() throws SQLException {
        return server.holds("(SELECT relrowsecurity OR relkind = 'v' FROM pg_class WHERE oid = "
                + PostgresServer.literal(load.table()) + "::regclass)");
    }

    /** A policy for updates makes a lock pass rows over, and their keys would be inserted a second time. */
    private boolean hidesRows() throws SQLException {
        return server.holds("(SELECT count(*) FROM (" + matched("1") + ") AS rondo_seen) > (SELECT count(*) FROM ("
                + locked("1") + ") AS rondo_locked)");
    }
}
