package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.lang.ref.Reference;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** @param schema empty for that of the connection */
record JdbcTables(Jdbc jdbc, Database database, Optional<String> schema, Loading loading) implements Tables {
    private static final Pattern OF_RONDO = Pattern.compile("rondo_(commits(_[0-9a-f]{8})?|[0-9a-f]{32}.*)");
    private static final int SQLITE_CANNOT_OPEN = 14;

    /** Those of extensions belong to the server's installation, as pg_dump has it. */
    private static final String OF_POSTGRES = """
            SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE nspname = coalesce(CAST(? AS text), current_schema()) AND relkind IN ('r', 'p') AND NOT relispartition
            AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')""";

    private static final String REFERENCES_OF_POSTGRES = """
            SELECT CASE WHEN c.relnamespace = n.oid THEN '' ELSE c.relnamespace::regnamespace || '.' END || c.relname,
              p.relname, confdeltype NOT IN ('a', 'r')
            FROM pg_constraint JOIN pg_class c ON c.oid = coalesce(pg_partition_root(conrelid), conrelid)
            JOIN pg_class p ON p.oid = confrelid JOIN pg_namespace n ON n.oid = p.relnamespace
            WHERE nspname = coalesce(CAST(? AS text), current_schema())""";

    private static final String REFERENCES_OF_MARIADB = """
            SELECT concat_ws('.', nullif(constraint_schema, unique_constraint_schema), table_name), referenced_table_name,
              delete_rule NOT IN ('NO ACTION', 'RESTRICT')
            FROM information_schema.referential_constraints WHERE unique_constraint_schema = coalesce(?, database())""";

    private static final String REFERENCES_OF_SQLITE = """
            SELECT c.name, p.name, k.on_delete NOT IN ('NO ACTION', 'RESTRICT')
            FROM pragma_foreign_keys, pragma_table_list c, pragma_foreign_key_list(c.name) k, pragma_table_list p
            WHERE foreign_keys AND p.name = k.[table] COLLATE NOCASE""";

    public static final class Opener implements Location.Opener {
        @Override
        public Optional<Tables> open(Location.Parts location) {
            if (!location.address().startsWith(Location.JDBC)) {
                return Optional.empty();
            }
            Jdbc jdbc = Jdbc.database(location.address())
                    .password(location.password())
                    .maxConnections(location.connections());
            return Optional.of(location.schema().map(jdbc::tables).orElseGet(jdbc::tables));
        }
    }

    JdbcTables {
        if (schema.isPresent() && database.dialect() == Dialect.SQLITE) {
            throw new IllegalPlan("SQLite has no schemas. Leave out " + schema.get() + ".");
        }
    }

    JdbcTables(Jdbc jdbc, Database database, Optional<String> schema) {
        this(jdbc, database, schema, Loading.USUAL);
    }

    @Override
    public Tables loading(ZoneId zone, boolean ofFiles) {
        return new JdbcTables(jdbc, database, schema, new Loading(zone, ofFiles));
    }

    @Override
    public List<String> names() throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            return names(session).stream()
                    .filter(OF_RONDO.asMatchPredicate().negate())
                    .sorted()
                    .toList();
        } catch (SQLException e) {
            if (database.dialect() == Dialect.SQLITE && e.getErrorCode() == SQLITE_CANNOT_OPEN) {
                return List.of();
            }
            throw e;
        }
    }

    private List<String> names(Session session) throws SQLException {
        return switch (session.dialect()) {
            case POSTGRES -> session.texts(OF_POSTGRES, schema.orElse(null));
            case MARIADB ->
                session.texts(
                        "SELECT table_name FROM information_schema.tables WHERE table_schema = coalesce(?, database())"
                                + " AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')",
                        schema.orElse(null));
            case SQLITE ->
                session.texts(
                        "SELECT name FROM pragma_table_list WHERE type IN ('table', 'virtual') AND name NOT GLOB 'sqlite_*'");
            case OTHER -> namesFromDriver(session.connection());
        };
    }

    private List<String> namesFromDriver(Connection connection) throws SQLException {
        String wanted = schema.orElse(connection.getSchema());
        List<String> names = new ArrayList<>();
        try (ResultSet tables = connection
                .getMetaData()
                .getTables(connection.getCatalog(), wanted, "%", new String[] {"TABLE", "BASE TABLE"})) {
            while (tables.next()) {
                if (wanted == null
                        || wanted.equals(tables.getString("TABLE_SCHEM"))) { // the driver takes it for a pattern
                    names.add(tables.getString("TABLE_NAME"));
                }
            }
        }
        return names;
    }

    @Override
    public List<Table> describe(List<String> names) throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            List<Table> tables = new ArrayList<>();
            for (String name : names) {
                Relation table = new Relation(session, sql(name));
                try {
                    var columns = ColumnShapes.of(table);
                    List<String> key = hasHeirs(table) ? List.of() : table.primaryKeyNames();
                    tables.add(new Table(name, columns, columns.names().containsAll(key) ? key : List.of()));
                } catch (SQLException e) {
                    List<String> all = Outage.passes(e) ? names : names(session);
                    if (all.contains(name)) {
                        throw e;
                    }
                    throw new IllegalPlan(
                            String.valueOf(e.getMessage()).split("\n", 2)[0] + ". The tables are: "
                                    + String.join(", ", new TreeSet<>(all)) + ".",
                            e);
                }
            }
            return tables;
        }
    }

    /** The rows of tables that inherit from it are read with its own, and its key does not bind them. */
    private static boolean hasHeirs(Relation table) throws SQLException {
        return table.session().dialect() == Dialect.POSTGRES
                && !table.session()
                        .texts(
                                "SELECT 1 FROM pg_class WHERE oid = to_regclass(?) AND relkind = 'r' AND relhassubclass",
                                table.sql())
                        .isEmpty();
    }

    @Override
    public List<Map<String, String>> declaredTypes(List<String> names) throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            List<Map<String, String>> types = new ArrayList<>();
            for (String name : names) {
                types.add(DeclaredTypes.of(new Relation(session, sql(name))).types());
            }
            return types;
        }
    }

    @Override
    public String storedName(String name) throws Exception {
        if (database.dialect() != Dialect.POSTGRES || !PostgresServer.mayBeCut(name)) {
            return name;
        }
        try (Session session = database.connect()) {
            return PostgresServer.storedName(session, name);
        }
    }

    @Override
    public List<Reference> references() throws Exception {
        Session.RowReader<Reference> reader =
                row -> new Reference(row.getString(1), row.getString(2), row.getBoolean(3));
        try (Session session = TableSource.connectToExisting(database)) {
            return switch (session.dialect()) {
                case POSTGRES -> session.query(reader, REFERENCES_OF_POSTGRES, schema.orElse(null));
                case MARIADB -> session.query(reader, REFERENCES_OF_MARIADB, schema.orElse(null));
                case SQLITE -> session.query(reader, REFERENCES_OF_SQLITE);
                case OTHER -> List.of();
            };
        }
    }

    @Override
    public List<String> notices(Role role, List<String> names) throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            return CatalogNotices.of(session, schema, role, names);
        }
    }

    @Override
    public boolean hasNulls(String table, String rising) throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            return new Relation(session, sql(table)).has(Clause.of(jdbc.quoted(rising) + " IS NULL"));
        }
    }

    private String sql(String name) {
        return schema.isPresent() ? jdbc.quoted(schema.get(), name) : jdbc.quoted(name);
    }

    @Override
    public Source<Long, Row, ?> read(Table table) {
        return jdbc.rows(
                sql(table.name()),
                table.key().stream().map(jdbc::quoted).toList(),
                table.schema().rowClass());
    }

    @Override
    public Source<Long, Row, ?> readNew(Table table, Optional<String> rising, String position) {
        return jdbc.incrementalRows(
                sql(table.name()),
                rising.map(jdbc::quoted).orElse(""),
                table.schema().rowClass(),
                position);
    }

    @Override
    public Sink<Object, Row> append(Table table) {
        return sink(table, creating(table, WriteMode.append().addingColumns()));
    }

    @Override
    public Sink<Object, Row> replace(Table table) {
        return sink(table, creating(table, WriteMode.replaceAll()).mirroring());
    }

    @Override
    public Sink<Object, Row> replaceKeepingTypes(Table table, Set<String> retyped) {
        return sink(table, creating(table, WriteMode.replaceAll()).mirroring().keepingTypesBut(retyped));
    }

    @Override
    public Sink<Object, Row> replaceRows(Table table) {
        return sink(table, creating(table, WriteMode.replaceAll()));
    }

    @Override
    public Optional<String> timeZone() throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            return SessionZone.USER.unlessUtc(session);
        }
    }

    @Override
    public boolean readsOtherTime(List<String> texts) throws Exception {
        return new TargetColumns(database).readsOtherTime(texts);
    }

    @Override
    public UnaryOperator<Object> timesAsStored(boolean zoned) {
        return new TargetColumns(database).timesAsStored(zoned ? loading.zone() : ZoneOffset.UTC);
    }

    @Override
    public boolean hasRules(String table) throws Exception {
        return new TargetColumns(database).hasRules(schema, table, sql(table));
    }

    @Override
    public Optional<String> documentType() {
        return database.dialect() == Dialect.POSTGRES ? Optional.of(DeclaredTypes.JSONB) : Optional.empty();
    }

    @Override
    public Schema typesOf(String table) throws Exception {
        return new TargetColumns(database).typesOf(sql(table));
    }

    @Override
    public List<Changes> changesBy(List<Sink<Object, Row>> sinks) throws Exception {
        return new TargetColumns(database).changesBy(sinks);
    }

    @Override
    public Sink<Object, Row> upsert(Table table, Optional<String> mark) {
        WriteMode mode = WriteMode.upsert(
                        table.key().get(0), table.key().stream().skip(1).toArray(String[]::new))
                .mirroring();
        return sink(table, mark.map(mode::deletingMarked).orElse(mode));
    }

    private static WriteMode creating(Table table, WriteMode mode) {
        List<String> key = table.key();
        return key.isEmpty()
                ? mode.creatingTable()
                : mode.creatingTable(key.get(0), key.stream().skip(1).toArray(String[]::new));
    }

    private Sink<Object, Row> sink(Table table, WriteMode mode) {
        return jdbc.table(
                sql(table.name()),
                table.schema().rowClass(),
                mode.copying(new DeclaredTypes(table.declaredTypes()), loading));
    }

    @Override
    public String toString() {
        return schema.map(name -> name + " of ").orElse("") + database.url();
    }
}
