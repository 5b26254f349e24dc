package io.rondo.jdbc.postgres;

import io.rondo.engine.planned.io.RunLedger;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.sql.QualifiedName;
import io.rondo.jdbc.sql.SqlWords;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.TableMarker;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where Rondo's own tables lie in PostgreSQL. New ones go to the URL's {@linkplain JdbcUrl#ownSchema own schema}, else to the
 * current schema, and to a target's schema if the user may not create tables in the current one.
 *
 * <p>The usual table of markers is the {@code rondo_commits} of the search path. It knows tables by their names as jobs spell
 * them, which mean something else in another search path. A user who cannot write to it, or has named a schema, gets a table
 * {@code rondo_commits_…} instead. That knows only qualified names, so it is asked from any search path, and no id is lost when
 * rights or URLs change. If a job names one schema for all its targets, that schema's {@code rondo_commits} is asked too, since a bare
 * name in it means the same table. For one thread.
 */
final class PostgresSchemas {
    private static final String FACTS = """
            SELECT current_user, coalesce(has_schema_privilege((SELECT oid FROM pg_namespace WHERE nspname = current_schema()), 'CREATE'), false),
              to_regclass('rondo_commits') IS NOT NULL, coalesce(has_table_privilege(to_regclass('rondo_commits'), 'INSERT'), false)""";

    private static final String OTHER_MARKER_TABLES = """
            SELECT format('%I.%I', nspname, relname) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE relname LIKE 'rondo_commits%' AND relkind = 'r'
              AND (relname ~ '^rondo_commits_[0-9a-f]{8}$'
                OR (relname = 'rondo_commits' AND nspname = CAST(? AS name) AND NOT pg_table_is_visible(c.oid)))
              AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'INSERT') ORDER BY 1""";

    private static final String READABLE_MARKER_TABLES = """
            SELECT format('%I.%I', nspname, relname) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE relname LIKE 'rondo_commits%' AND relkind = 'r' AND relname ~ '^rondo_commits(_[0-9a-f]{8})?$'
              AND c.oid IS DISTINCT FROM to_regclass(?)
              AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT') ORDER BY 1""";

    private static final String WRITERS_WITHOUT_SIGHT = """
            SELECT DISTINCT coalesce(quote_ident(rolname), 'public')
            FROM pg_class markers, pg_class target
              CROSS JOIN aclexplode(coalesce(target.relacl, acldefault('r', target.relowner))) LEFT JOIN pg_roles r ON r.oid = grantee
            WHERE markers.oid = to_regclass(?) AND target.oid = to_regclass(?) AND privilege_type = 'INSERT'
              AND pg_has_role(markers.relowner, 'USAGE') AND NOT has_table_privilege(coalesce(rolname, 'public'), markers.oid, 'SELECT')""";

    /** A restore gives out the same numbers again, but in another cluster or database. */
    private static final String LASTING_NAME = """
            SELECT (SELECT system_identifier FROM pg_control_system()) || '/' || oid || '/' || to_regclass(?)::oid
            FROM pg_database WHERE datname = current_database()""";

    private static final String MAY_ASK_FOR_CLUSTER = "SELECT has_function_privilege('pg_control_system()', 'EXECUTE')";

    private static final String FIND = """
            SELECT format('%I.%I', nspname, relname) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE relname = CAST(? AS name) AND (pg_table_is_visible(c.oid) OR pg_has_role(relowner, 'USAGE'))
            ORDER BY nspname = CAST(? AS name) DESC, pg_table_is_visible(c.oid) DESC, nspname""";

    /** Unlike {@code to_regclass} on a qualified name, it needs no right on the schema. A missing table gets the schema in which it would be made. */
    private static final String RESOLVE = """
            SELECT coalesce(parts[cardinality(parts) - 1],
                (SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
                 WHERE relname = CAST(parts[1] AS name) AND pg_table_is_visible(c.oid)), current_schema(), ''),
              CAST(parts[cardinality(parts)] AS name)
            FROM parse_ident(?, false) AS parts""";

    private static final String CREATABLE =
            "SELECT 1 FROM pg_namespace WHERE nspname = CAST(? AS name) AND has_schema_privilege(oid, 'CREATE')";

    private static final int USER_DIGITS = 8;

    private record Facts(String user, boolean mayCreate, boolean hasUsualTable, boolean mayWriteUsualTable) {}

    private final Session session;
    private final JdbcUrl url;

    /** Null until they are needed. */
    private Facts facts;

    PostgresSchemas(Session session, JdbcUrl url) {
        this.session = session;
        this.url = url;
    }

    private Facts facts() throws SQLException {
        if (facts == null) {
            facts = session.query(
                            row -> new Facts(row.getString(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4)),
                            FACTS)
                    .get(0);
        }
        return facts;
    }

    String user() throws SQLException {
        return facts().user();
    }

    /** Empty if the search path has no schema that the user may use. */
    String current() throws SQLException {
        return session.texts("SELECT coalesce(current_schema(), '')").get(0);
    }

    QualifiedName resolve(String table) throws SQLException {
        return session.query(row -> new QualifiedName(row.getString(1), row.getString(2)), RESOLVE, table)
                .get(0);
    }

    /** The schema for the new tables of a job with these targets; empty for the current one. */
    Optional<String> home(List<String> targets) throws SQLException {
        if (url.ownSchema().isPresent() || facts().mayCreate()) {
            return url.ownSchema();
        }
        for (String target : targets) {
            String schema = resolve(target).schema();
            if (!session.texts(CREATABLE, schema).isEmpty()) {
                return Optional.of(schema);
            }
        }
        return Optional.empty();
    }

    /** The SQL that names a new relation of such a job. */
    String inHome(String name, List<String> targets) throws SQLException {
        return home(targets).map(schema -> url.quoted(schema) + "." + name).orElse(name);
    }

    /** The SQL that names a staging table, in whichever schema its job has made it. */
    Optional<String> find(String name) throws SQLException {
        return session.texts(FIND, name, url.ownSchema().orElse("")).stream().findFirst();
    }

    private static Optional<String> namedForAll(List<String> targets) {
        List<String> schemas = targets.stream()
                .map(SqlWords::of)
                .map(words -> words.size() < 3 ? "" : SqlWords.name(words.get(words.size() - 3)))
                .distinct()
                .toList();
        return schemas.size() == 1 ? Optional.of(schemas.get(0)).filter(schema -> !schema.isEmpty()) : Optional.empty();
    }

    /** The condition that a row of {@code pg_class} lies where a job with these targets seeks a {@link CommentMarker}. */
    String isAtHand(List<String> targets) throws SQLException {
        String others = Stream.concat(home(targets).stream(), namedForAll(targets).stream())
                .map(PostgresServer::literal)
                .collect(Collectors.joining(", "));
        return others.isEmpty()
                ? "pg_table_is_visible(oid)"
                : "(pg_table_is_visible(oid) OR relnamespace IN (SELECT n.oid FROM pg_namespace n WHERE nspname IN ("
                        + others + ") AND has_schema_privilege(n.oid, 'USAGE')))";
    }

    /** As {@link Server#markerTable}. */
    String markerTable(List<String> targets) throws SQLException {
        boolean usual = url.ownSchema().isEmpty()
                && (facts().hasUsualTable()
                        ? facts().mayWriteUsualTable()
                        : home(targets).isEmpty());
        return usual
                ? TableMarker.TABLE
                : inHome(TableMarker.TABLE + "_" + RunLedger.digest(user()).substring(0, USER_DIGITS), targets);
    }

    /** As {@link Server#lastingName}. */
    Optional<String> lastingName(String table) throws SQLException {
        return session.query(row -> row.getBoolean(1), MAY_ASK_FOR_CLUSTER).get(0)
                ? Optional.ofNullable(session.texts(LASTING_NAME, table).get(0))
                : Optional.empty();
    }

    /** As {@link Server#readableMarkerTables}. */
    List<String> readableMarkerTables(List<String> targets) throws SQLException {
        return session.texts(READABLE_MARKER_TABLES, markerTable(targets));
    }

    /** As {@link Server#showMarkersToWriters}. */
    void showMarkersToWriters(List<String> targets) throws SQLException {
        String markers = markerTable(targets);
        for (String target : targets) {
            for (String role : session.texts(WRITERS_WITHOUT_SIGHT, markers, target)) {
                try {
                    session.execute("GRANT SELECT ON " + markers + " TO " + role);
                } catch (SQLException e) { // of two grants at once, one fails
                    if (session.texts(WRITERS_WITHOUT_SIGHT, markers, target).contains(role)) {
                        throw e;
                    }
                }
            }
        }
    }

    /** As {@link Server#markerTables}. */
    List<String> markerTables(List<String> targets) throws SQLException {
        List<String> tables = new ArrayList<>(
                session.texts(OTHER_MARKER_TABLES, namedForAll(targets).orElse("")));
        if (facts().mayWriteUsualTable() || !facts().hasUsualTable()) {
            tables.add(0, TableMarker.TABLE);
        }
        return tables;
    }
}
