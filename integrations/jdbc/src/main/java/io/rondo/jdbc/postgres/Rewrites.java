package io.rondo.jdbc.postgres;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.Relation;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.List;

/**
 * Finds the changes from which PostgreSQL's snapshots do not isolate a reader. After TRUNCATE or an ALTER TABLE that
 * rewrites it, a table looks empty to older snapshots, and so does a new table that takes its place.
 *
 * <p>A query of the catalog sees it as of the snapshot, while the catalog's functions see it as it is now.
 */
final class Rewrites {
    static final String SOURCE_CHANGED = "source-changed";

    /**
     * The relations that this transaction has read, also through views, parents and functions. It leaves out the scratch
     * tables that a function has made or truncated.
     */
    static final String WITH_READ = """
            WITH rondo_read AS (
              SELECT relation FROM pg_locks WHERE pid = pg_backend_pid() AND locktype = 'relation' AND relation >= 16384
              GROUP BY relation HAVING bool_and(mode <> 'AccessExclusiveLock'))
            """;

    private static final String CHANGED = WITH_READ + """
            SELECT * FROM (
              SELECT relation, present.identity, c.xmax, CASE
                WHEN pg_relation_filenode(relation) IS DISTINCT FROM c.relfilenode AND present.type <> 'table'
                  THEN 'REFRESHED'
                WHEN EXISTS (SELECT FROM pg_class WHERE relname = (parse_ident(present.name))[1]::name
                  AND relnamespace = to_regnamespace(present.schema) AND oid <> relation) THEN 'REPLACED'
                WHEN c.oid IS NULL THEN 'CREATED'
                WHEN pg_relation_filenode(relation) <> c.relfilenode THEN 'REWRITTEN' END AS kind
              FROM rondo_read LEFT JOIN pg_class c ON c.oid = relation,
                pg_identify_object('pg_class'::regclass, relation, 0) present
              WHERE present.type IN ('table', 'materialized view')) AS tables
            WHERE kind IS NOT NULL""";

    /** The partitions that have been dropped or detached, and whether another one with rows has been attached. */
    private static final String DETACHED = WITH_READ + """
            SELECT relname, EXISTS (SELECT FROM rondo_read WHERE pg_partition_root(relation) = pg_partition_root(inhparent)
                AND relation NOT IN (SELECT inhrelid FROM pg_inherits) AND pg_relation_size(relation) > 0)
            FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid
            WHERE inhparent IN (TABLE rondo_read) AND relkind IN ('r', 'p', 'f')
              AND pg_partition_root(inhrelid) IS DISTINCT FROM pg_partition_root(inhparent)""";

    private static final int FIRST_VERSION_WITH_PARTITION_ROOT = 12;

    private static final String PARENTS = WITH_READ
            + "SELECT 1 FROM rondo_read JOIN pg_class c ON c.oid = relation WHERE relkind = 'r' AND relhassubclass OR relkind = 'p'";

    /** The table itself, or its nearest ancestor that the user may query. */
    private static final String NEAREST_READABLE = """
            WITH RECURSIVE line (relation, depth) AS (
              SELECT ?::oid, 0 UNION SELECT inhparent, depth + 1 FROM line JOIN pg_inherits ON inhrelid = relation)
            SELECT relation::regclass::text FROM line JOIN pg_class c ON c.oid = relation
            WHERE has_table_privilege(relation, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE')
            ORDER BY depth LIMIT 1""";

    private enum Kind {
        REFRESHED,
        REPLACED,
        CREATED,
        REWRITTEN
    }

    /** @param transaction the id of the one that has changed it */
    private record Table(long oid, String name, String transaction, Kind kind) {}

    private record Detached(String name, boolean replaced) {}

    private final Session session;
    private final boolean shared;

    private Rewrites(Session session, boolean shared) {
        this.session = session;
        this.shared = shared;
    }

    /** As {@link Reading#checkRewrites}. The transaction's locks keep its tables as they are. */
    static void check(Session session, boolean shared) throws SQLException {
        Rewrites rewrites = new Rewrites(session, shared);
        rewrites.checkTables();
        if (rewrites.knowsPartitionRoots()) {
            rewrites.checkPartitions();
        }
    }

    private boolean knowsPartitionRoots() throws SQLException {
        return session.connection().getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION_WITH_PARTITION_ROOT;
    }

    /** Whether a table that is newer than the snapshot may have been read through a parent. */
    private boolean mayBePartition(Table table) throws SQLException {
        List<String> parents = knowsPartitionRoots()
                ? session.texts(PARENTS + " AND pg_partition_root(relation) = pg_partition_root(?::oid)", table.oid)
                : session.texts(PARENTS);
        return !parents.isEmpty();
    }

    private void checkTables() throws SQLException {
        List<Table> changed = session.query(
                row -> new Table(row.getLong(1), row.getString(2), row.getString(3), Kind.valueOf(row.getString(4))),
                CHANGED);
        for (Table table : changed) {
            switch (table.kind) {
                case REFRESHED -> report("The materialized view " + table.name + " was refreshed", false);
                case REPLACED -> report("The table " + table.name + " was replaced", true);
                case CREATED -> {
                    if (!mayBePartition(table)) { // a new partition hides no older row
                        report("The table " + table.name + " was created or replaced", true);
                    }
                }
                case REWRITTEN -> {
                    if (!showsOlderRows(table)) {
                        report("The table " + table.name + " was truncated or rewritten", true);
                    }
                }
            }
        }
    }

    /** VACUUM FULL and CLUSTER keep all rows of a snapshot. COPY FREEZE shows it new rows in their place. */
    private boolean showsOlderRows(Table table) throws SQLException {
        List<String> readable = session.texts(NEAREST_READABLE, table.oid);
        return !readable.isEmpty()
                && new Relation(session, readable.get(0))
                        .has(Clause.of("tableoid = " + table.oid + " AND xmin <> '" + table.transaction + "'::xid"));
    }

    private void checkPartitions() throws SQLException {
        for (Detached partition : session.query(row -> new Detached(row.getString(1), row.getBoolean(2)), DETACHED)) {
            report(
                    "The partition " + partition.name + " was "
                            + (partition.replaced ? "replaced" : "dropped or detached"),
                    partition.replaced);
        }
    }

    private void report(String change, boolean hidesRows) throws SQLException {
        if (!shared) {
            throw new SQLRecoverableException(change + " while the query began.");
        } else if (hidesRows) {
            throw new ConnectorRefusal(
                    change + " after the job's snapshot was taken, which has lost its rows. Run the job again.");
        }
        Connectors.refuse(
                SOURCE_CHANGED,
                change
                        + " after the job's snapshot was taken, so only some tasks would see its earlier rows. Run the job again.");
    }
}
