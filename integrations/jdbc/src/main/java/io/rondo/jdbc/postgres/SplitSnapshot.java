package io.rondo.jdbc.postgres;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import java.sql.SQLException;
import java.util.OptionalLong;

/**
 * What a split knows of the job's snapshot. If that is lost or was never held, a task can tell by this whether its rows are still the
 * snapshot's.
 *
 * @param id empty if none was held
 * @param visible the transactions that the snapshot sees, as {@code txid_current_snapshot} gives them; empty if the split is the job's
 *     only one, so that any moment will do, or is of a release before 0.8.0
 * @param rows how many rows the table must still have; empty if they were not counted
 */
record SplitSnapshot(String id, String visible, OptionalLong rows) {
    static final String VISIBLE_NOW = "SELECT txid_current_snapshot()::text";

    private static final String TABLES = Rewrites.WITH_READ + """
            SELECT relation::regclass::text FROM rondo_read JOIN pg_class c ON c.oid = relation
            WHERE relkind = 'r' AND has_table_privilege(relation, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE')""";

    static SplitSnapshot parse(String text) {
        String[] parts = (text + "@@").split("@", -1);
        return new SplitSnapshot(
                parts[0],
                parts[1],
                parts[2].isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(parts[2])));
    }

    String text() {
        return visible.isEmpty() ? id : id + "@" + visible + "@" + (rows.isPresent() ? rows.getAsLong() : "");
    }

    /**
     * For a transaction that has read some rows outside the snapshot.
     *
     * @param isTable whether the relation's rows show their versions; otherwise the tables behind it are asked
     */
    void requireUnchanged(Relation relation, Clause range, boolean isTable) throws SQLException {
        Session session = relation.session();
        if (visible.isEmpty() || session.texts(VISIBLE_NOW).contains(visible)) {
            return;
        }
        boolean counted = isTable && rows.isPresent();
        boolean changed = isTable ? relation.has(range.and(newer())) : hasNewerTable(session);
        String why = id.isEmpty()
                ? "The job had no second connection to hold a snapshot on"
                : "The job's snapshot has ended with its submitter's connection";
        if (changed || (counted && rows.getAsLong() > 0 && relation.count(Clause.ALWAYS) < rows.getAsLong())) {
            Connectors.refuse(
                    Rewrites.SOURCE_CHANGED,
                    why + ", and " + relation.sql() + " has changed since, so rows could be missed or read twice. "
                            + (id.isEmpty()
                                    ? "Allow the job two connections."
                                    : "Run the job again, and keep its submitter connected: leave out --detach."));
        } else if (!counted) {
            Connectors.warn(why + ", so the job lacks any rows that were deleted from " + relation.sql()
                    + " since, and may lack those whose key has changed.");
        }
    }

    private boolean hasNewerTable(Session session) throws SQLException {
        for (String table : session.texts(TABLES)) {
            if (new Relation(session, table).has(newer())) {
                return true;
            }
        }
        return false;
    }

    /** The rows whose writers the snapshot does not see. A row has only 32 bits of its writer's id, and their age gives the rest. */
    private Clause newer() {
        long oldest = Long.parseLong(visible.substring(0, visible.indexOf(':')));
        String age = "age('" + (oldest & 0xFFFF_FFFFL) + "'::xid)";
        return Clause.of("age(xmin) BETWEEN 0 AND " + age + " AND NOT txid_visible_in_snapshot(" + oldest
                + "::bigint + " + age + " - age(xmin), '" + visible + "')");
    }
}
