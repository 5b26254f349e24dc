package io.rondo.jdbc.postgres;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.jdbc.write.Load;
import io.rondo.jdbc.write.StagingTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * A table that the loading transaction has just created in PostgreSQL. Its staging table takes its place, name, constraints
 * and grants, so that the rows are written only once. A rollback undoes all of that, and leaves the staging table as it was.
 */
final class NewTable {
    /** An event trigger may have given the new table anything, and an unlogged table would have to be rewritten. */
    private static final String IS_REPLACEABLE = """
            (SELECT s.relpersistence = 'p' AND s.relowner = t.relowner AND s.reltablespace = t.reltablespace
             FROM pg_class s, pg_class t WHERE s.oid = %s::regclass AND t.oid = %s::regclass)
            AND NOT EXISTS (SELECT FROM pg_event_trigger WHERE evtenabled <> 'D')""";

    private static final String CONSTRAINTS = """
            SELECT format('ALTER %I SET NOT NULL', attname) FROM pg_attribute
            WHERE attrelid = to_regclass(?) AND attnum > 0 AND attnotnull
            UNION ALL SELECT 'ADD ' || pg_get_constraintdef(oid) FROM pg_constraint
            WHERE conrelid = to_regclass(?) AND contype = 'p'""";

    private static final String GRANTS = """
            SELECT format('GRANT %s ON %s TO %I', privilege_type, c.oid::regclass, coalesce(rolname, 'public'))
              || CASE WHEN is_grantable THEN ' WITH GRANT OPTION' ELSE '' END
            FROM pg_class c CROSS JOIN aclexplode(relacl) LEFT JOIN pg_roles r ON r.oid = grantee
            WHERE c.oid = to_regclass(?)""";

    private final PostgresServer server;
    private final Load load;
    private final String table;
    private final String staging;

    NewTable(PostgresServer server, Load load) throws SQLException {
        this.server = server;
        this.load = load;
        this.table = load.table();
        this.staging = server.staging(load.stagingName());
    }

    /**
     * Returns false if the rows must be copied instead, and has then changed nothing. A backup or a stopped task may hold the
     * staging table for long. And since these statements are not always rehearsed, their refusal must not stop a commit.
     */
    boolean replaceByStagingTable() throws SQLException {
        if (!isReplaceable()) {
            return false;
        }
        server.run("SAVEPOINT renaming");
        try {
            replace();
            server.run("RELEASE renaming");
            return true;
        } catch (SQLException | ConnectorRefusal e) {
            if (e instanceof SQLException && !PostgresServer.LOCK_TIMEOUT_STATE.equals(PostgresServer.stateOf(e))) {
                throw e;
            }
            server.run("ROLLBACK TO renaming; RELEASE renaming");
            return false;
        }
    }

    private void replace() throws SQLException {
        server.run("LOCK TABLE " + staging + " NOWAIT");
        load.requireAllRows();
        server.run("DELETE FROM " + staging + " WHERE " + load.isLeftOut());

        List<String> place = server.rows("SELECT relnamespace::regnamespace, quote_ident(relname) FROM pg_class"
                        + " WHERE oid = " + PostgresServer.literal(table) + "::regclass")
                .get(0);
        List<String> grants = server.session.texts(GRANTS, table);
        List<String> actions = new ArrayList<>(
                List.of("DROP rondo_attempt", "DROP IF EXISTS " + StagingTable.MARKED, "RESET (autovacuum_enabled)"));
        actions.addAll(server.session.texts(CONSTRAINTS, table, table));

        server.run("DROP TABLE " + table);
        server.revokeGrants(staging, "true");
        server.run("COMMENT ON TABLE " + staging + " IS NULL");
        server.run("ALTER TABLE " + staging + " SET SCHEMA " + place.get(0));
        server.run("ALTER TABLE " + place.get(0) + "." + load.stagingName() + " RENAME TO " + place.get(1));
        server.run("ALTER TABLE " + table + " " + String.join(", ", actions));
        for (String grant : grants) {
            server.run(grant);
        }
    }

    /** The staged columns may be those of a table that was dropped since, and the job may name its table in two ways. */
    private boolean isReplaceable() throws SQLException {
        return load.change().version().isEmpty()
                && server.holds(
                        IS_REPLACEABLE.formatted(PostgresServer.literal(staging), PostgresServer.literal(table)))
                && !server.isPublished(table)
                && List.copyOf(load.types().entrySet())
                        .equals(List.copyOf(server.columns(table).entrySet()))
                && !server.holds("EXISTS (SELECT FROM " + table + ")");
    }
}
