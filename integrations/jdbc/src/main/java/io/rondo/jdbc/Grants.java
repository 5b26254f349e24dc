package io.rondo.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The statements by which an administrator lets a refused user load some tables, given with the rights that each needs. */
final class Grants {
    private static final List<String> ALL_ON_ROWS = List.of("SELECT", "INSERT", "UPDATE", "DELETE");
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

    private Grants(Session session, JdbcUrl url, String user) {
        this.session = session;
        this.url = url;
        this.user = user;
    }

    static List<String> neededFor(WriteMode mode) {
        if (mode.key().isEmpty()) {
            return mode.replaced().isEmpty() ? List.of("INSERT") : List.of("SELECT", "INSERT", "DELETE");
        }
        return mode.mark().isEmpty() && mode.replaced().isEmpty() ? List.of("SELECT", "INSERT", "UPDATE") : ALL_ON_ROWS;
    }

    /** Only those that the user lacks. */
    static List<String> inPostgres(Session session, JdbcUrl url, Map<String, List<String>> targets)
            throws SQLException {
        PostgresSchemas schemas = new PostgresSchemas(session, url);
        Grants grants = new Grants(session, url, url.quoted(schemas.user()));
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
        grants.addLacking(ALL_ON_ROWS, OF_TABLE, markers.schema(), markers.table());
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
            add(
                    lacking,
                    name.length == 1
                            ? "SCHEMA " + url.quoted(name[0])
                            : url.quoted(name[0]) + "." + url.quoted(name[1]));
        }
        return true;
    }

    /** All that are needed, since the catalog does not show a user the rights of its roles. */
    static List<String> inMariaDb(MariaDbServer server, JdbcUrl url, Map<String, List<String>> targets)
            throws SQLException {
        String account = server.session.texts("SELECT CURRENT_USER()").get(0);
        int at = account.lastIndexOf('@');
        Grants grants = new Grants(
                server.session,
                url,
                url.quoted(account.substring(0, at)) + "@" + url.quoted(account.substring(at + 1)));
        List<String> onOwnTables = List.of("SELECT", "INSERT", "UPDATE", "DELETE", "CREATE", "DROP");
        grants.add(onOwnTables, url.quoted(server.resolve(TableMarker.TABLE).schema()) + ".*");
        url.ownSchema().ifPresent(schema -> grants.add(onOwnTables, url.quoted(schema) + ".*"));
        for (Map.Entry<String, List<String>> target : targets.entrySet()) {
            QualifiedName name = server.resolve(target.getKey());
            if (!name.schema().equals(server.resolve(TableMarker.TABLE).schema())) {
                List<String> rights = new ArrayList<>(target.getValue());
                rights.addAll(rights.contains("SELECT") ? List.of("CREATE") : List.of("SELECT", "CREATE"));
                grants.add(rights, url.quoted(name.schema()) + "." + url.quoted(name.table()));
            }
        }
        return grants.statements;
    }

    private void add(List<String> rights, String object) {
        statements.add("GRANT " + String.join(", ", rights) + " ON " + object + " TO " + user);
    }
}
