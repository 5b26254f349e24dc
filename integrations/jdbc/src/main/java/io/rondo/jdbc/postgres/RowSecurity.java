package io.rondo.jdbc.postgres;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Refuses a relation of which PostgreSQL's row-level security may hide rows, as pg_dump does. A tenant may mean to read only its
 * share. A user who sets {@code row_security} has said so, and is not refused.
 *
 * @param tables those behind the relation whose policies do not plainly admit every row
 */
record RowSecurity(Relation relation, List<Table> tables) {
    /** A partition that is read through its parent has the parent's policies. */
    private static final String TABLES = Rewrites.WITH_READ + """
            SELECT relation::regclass::text, row_security_active(relation)
            FROM rondo_read JOIN pg_class c ON c.oid = relation
            WHERE (relrowsecurity OR row_security_active(relation))
              AND (relhassubclass OR pg_relation_size(relation) > 0)
              AND relation NOT IN (SELECT inhrelid FROM pg_inherits WHERE inhparent IN (TABLE rondo_read))
              AND (SELECT bool_or(polpermissive AND admits) AND bool_and(polpermissive OR admits)
                FROM pg_policy, LATERAL (SELECT pg_get_expr(polqual, polrelid) = 'true' AS admits) AS policy
                WHERE polrelid = relation AND polcmd IN ('r', '*')
                  AND EXISTS (SELECT FROM unnest(polroles) role WHERE role = 0 OR pg_has_role(role, 'USAGE'))) IS NOT TRUE
              AND (SELECT source FROM pg_settings WHERE name = 'row_security') NOT IN ('client', 'user', 'database user')
            ORDER BY 1""";

    /** @param active whether the policies apply when this user queries it directly */
    record Table(String name, boolean active) {}

    /** The relation must have been queried in the session's transaction. */
    static RowSecurity of(Relation relation) throws SQLException {
        Session session = relation.session();
        return new RowSecurity(relation, session.query(row -> new Table(row.getString(1), row.getBoolean(2)), TABLES));
    }

    /** Whether the user is subject to a policy. The owner of a view may be so while the user is not. */
    boolean bindsUser() {
        return tables.stream().anyMatch(Table::active);
    }

    /** Returns whether policies apply, which the user has then accepted. */
    boolean check() throws SQLException {
        if (tables.isEmpty() || !applies()) {
            return false;
        }
        Connectors.refuse(
                "hidden-rows",
                "Row-level security lets the job read only what the policies of "
                        + tables.stream().map(Table::name).collect(Collectors.joining(", "))
                        + " show. To read all rows, connect as a user with BYPASSRLS.");
        return true;
    }

    /** Asks as pg_dump does, since views and functions may run with the rights of their owners. */
    private boolean applies() throws SQLException {
        Session session = relation.session();
        session.execute("SAVEPOINT trial; SET LOCAL row_security = off");
        boolean refused = false;
        try {
            relation.has(Clause.ALWAYS);
        } catch (SQLException e) {
            if (!Session.NO_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            refused = true;
        }
        session.execute("ROLLBACK TO trial; RELEASE trial");
        return refused;
    }
}
