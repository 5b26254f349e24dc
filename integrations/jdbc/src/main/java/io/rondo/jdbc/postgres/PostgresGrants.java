package io.rondo.jdbc.postgres;

import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.sql.QualifiedName;
import io.rondo.jdbc.write.Grants;
import io.rondo.jdbc.write.Server;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the rights that a refused user lacks. */
final class PostgresGrants {
    private static final List<String> TO_CREATE = List.of("USAGE", "CREATE");

    private static final String OF_SCHEMA =
            "SELECT has_schema_privilege(oid, ?) FROM pg_namespace WHERE nspname = CAST(? AS name)";

    private static final String OF_TABLE = """
            SELECT has_table_privilege(c.oid, ?) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE nspname = CAST(? AS name) AND relname = CAST(? AS name)""";

    private final Session session;
    private final JdbcUrl url;
    private final String user;
    private final List<String> statements = new ArrayList<>();

    private PostgresGrants(Session session, JdbcUrl url, String user) {
        this.session = session;
        this.url = url;
        this.user = user;
    }

    /** As {@link Server#grantsFor}. */
    static List<String> lacking(Session session, JdbcUrl url, Map<String, List<String>> targets) throws SQLException {
        PostgresSchemas schemas = new PostgresSchemas(session, url);
        PostgresGrants grants = new PostgresGrants(session, url, url.quoted(schemas.user()));
        List<String> tables = List.copyOf(targets.keySet());
        String home = schemas.home(tables).orElse(schemas.current());
        if (!home.isEmpty() && !grants.addLacking(TO_CREATE, OF_SCHEMA, home)) {
            grants.statements.add("CREATE SCHEMA " + url.quoted(home) + " AUTHORIZATION " + grants.user);
        }
        for (String table : tables) {
            QualifiedName name = schemas.resolve(table);
            boolean exists = grants.addLacking(targets.get(table), OF_TABLE, name.schema(), name.table());
            grants.addLacking(exists ? List.of("USAGE") : TO_CREATE, OF_SCHEMA, name.schema());
        }
        QualifiedName markers = schemas.resolve(schemas.markerTable(tables));
        grants.addLacking(Grants.ALL_ON_ROWS, OF_TABLE, markers.schema(), markers.table());
        return grants.statements.stream().distinct().toList();
    }

    /** Returns false if there is no such schema or table. */
    private boolean addLacking(List<String> rights, String query, String... name) throws SQLException {
        List<String> lacking = new ArrayList<>();
        for (String right : rights) {
            Object[] parameters =
                    name.length == 1 ? new Object[] {right, name[0]} : new Object[] {right, name[0], name[1]};
            List<Boolean> has = session.query(row -> row.getBoolean(1), query, parameters);
            if (has.isEmpty()) {
                return false;
            } else if (!has.get(0)) {
                lacking.add(right);
            }
        }
        if (!lacking.isEmpty()) {
            statements.add(Grants.statement(
                    lacking,
                    name.length == 1
                            ? "SCHEMA " + url.quoted(name[0])
                            : url.quoted(name[0]) + "." + url.quoted(name[1]),
                    user));
        }
        return true;
    }
}
