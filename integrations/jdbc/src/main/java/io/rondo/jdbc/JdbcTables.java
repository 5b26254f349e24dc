package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.formats.row.RowType;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.Tables.Role;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.UserZone;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.CatalogNotices;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.write.DeclaredTypes;
import io.rondo.jdbc.write.LoadRules;
import io.rondo.jdbc.write.Loading;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.TableZones;
import io.rondo.jdbc.write.Writing;
import java.lang.ref.Reference;
import java.sql.SQLException;
import java.time.ZoneId;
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
        schema.ifPresent(database.dialect()::checkSchema);
    }

    JdbcTables(Jdbc jdbc, Database database, Optional<String> schema) {
        this(jdbc, database, schema, Loading.USUAL);
    }

    @Override
    public Tables loading(ZoneId zone, boolean ofFiles) {
        return new JdbcTables(jdbc, database, schema, new Loading(Optional.of(zone), ofFiles, zone.getId()));
    }

    @Override
    public Tables loadingAsFound(Optional<ZoneId> zone, boolean ofFiles) {
        return new JdbcTables(jdbc, database, schema, new Loading(zone, ofFiles, TableZones.OF_DATABASE));
    }

    @Override
    public List<String> names() throws Exception {
        try (Session session = database.connectToExisting()) {
            return catalog().tables(session, schema).stream()
                    .filter(OF_RONDO.asMatchPredicate().negate())
                    .sorted()
                    .toList();
        } catch (SQLException e) {
            if (database.dialect().isMissing(e)) {
                return List.of();
            }
            throw e;
        }
    }

    private Catalog catalog() {
        return Reading.of(database.dialect()).catalog();
    }

    @Override
    public List<Table> describe(List<String> names) throws Exception {
        try (Session session = database.connectToExisting()) {
            List<Table> tables = new ArrayList<>();
            for (String name : names) {
                Relation table = new Relation(session, sql(name));
                try {
                    var columns = catalog().schemaOf(table, database);
                    List<String> key =
                            catalog().hasHeirs(table) ? List.of() : catalog().primaryKey(table);
                    tables.add(new Table(name, columns, columns.names().containsAll(key) ? key : List.of()));
                } catch (SQLException e) {
                    List<String> all =
                            database.dialect().passes(e) ? names : catalog().tables(session, schema);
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

    @Override
    public List<Map<String, String>> declaredTypes(List<String> names) throws Exception {
        try (Session session = database.connectToExisting()) {
            List<Map<String, String>> types = new ArrayList<>();
            for (String name : names) {
                types.add(DeclaredTypes.of(new Relation(session, sql(name))).types());
            }
            return types;
        }
    }

    @Override
    public String storedName(String name) throws Exception {
        if (!catalog().mayCut(name)) {
            return name;
        }
        try (Session session = database.connect()) {
            return catalog().storedName(session, name);
        }
    }

    @Override
    public List<Reference> references() throws Exception {
        try (Session session = database.connectToExisting()) {
            return catalog().references(session, schema);
        }
    }

    @Override
    public List<String> notices(Role role, List<String> names) throws Exception {
        try (Session session = database.connectToExisting()) {
            return CatalogNotices.of(session, schema, role, names);
        }
    }

    @Override
    public boolean hasNulls(String table, String rising) throws Exception {
        try (Session session = database.connectToExisting()) {
            return new Relation(session, sql(table)).has(Clause.of(jdbc.quoted(rising) + " IS NULL"));
        }
    }

    private String sql(String name) {
        return schema.isPresent() ? jdbc.quoted(schema.get(), name) : jdbc.quoted(name);
    }

    @Override
    public Source<Long, Row, ?> read(Table table) {
        List<String> key = table.key().stream().map(jdbc::quoted).toList();
        return new TableSource<>(
                database, sql(table.name()), RowType.of(table.schema().rowClass()), Optional.of(key), false);
    }

    @Override
    public Source<Long, Row, ?> readNew(Table table, Optional<String> rising, String position) {
        return jdbc.newRows(
                sql(table.name()),
                rising.map(jdbc::quoted).orElse(""),
                table.schema().rowClass(),
                position,
                Optional.empty(),
                true);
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
        return sink(
                table,
                creating(table, WriteMode.replaceAll()).mirroring().rules().keepingTypesBut(retyped));
    }

    @Override
    public Sink<Object, Row> replaceRows(Table table) {
        return sink(table, creating(table, WriteMode.replaceAll()));
    }

    @Override
    public Optional<ZoneId> timeZone() throws Exception {
        try (Session session = database.connectToExisting()) {
            return UserZone.of(session);
        }
    }

    @Override
    public Map<String, Optional<ZoneId>> timeZonesOf(List<String> tables, Optional<ZoneId> own) throws Exception {
        return new TargetColumns(database)
                .zonesOf(tables.stream().map(this::sql).toList(), own);
    }

    @Override
    public boolean readsOtherTime(List<String> texts) throws Exception {
        return new TargetColumns(database).readsOtherTime(texts);
    }

    @Override
    public UnaryOperator<Object> timesAsStored(boolean zoned) {
        return new TargetColumns(database).timesAsStored((zoned ? loading : Loading.USUAL).zone());
    }

    @Override
    public List<String> columnNames(String table) throws Exception {
        try (Session session = database.connectToExisting();
                Server server = Server.on(session, database.url(), "", "")) {
            return List.copyOf(server.columns(sql(table)).keySet());
        }
    }

    @Override
    public List<String> filledWithoutDefault(String table, List<String> columns) throws Exception {
        try (Session session = database.connectToExisting()) {
            Relation relation = new Relation(session, sql(table));
            List<String> filled = new ArrayList<>();
            for (String column : catalog().columnsWithoutDefault(relation, schema, table)) {
                if (columns.contains(column) && relation.has(Clause.of(relation.quoted(column) + " IS NOT NULL"))) {
                    filled.add(column);
                }
            }
            return filled;
        } catch (SQLException e) {
            if (catalog().isDenied(e)) { // a user may add rows without the right to read any
                return List.of();
            }
            throw e;
        }
    }

    @Override
    public Optional<String> documentType() {
        return database.dialect() instanceof Writing writing
                ? writing.documentType().map(type -> DeclaredTypes.text(writing, Catalog.DeclaredType.of(type)))
                : Optional.empty();
    }

    @Override
    public Optional<String> instantType() {
        return database.dialect() instanceof Writing writing
                ? writing.instantType().map(type -> DeclaredTypes.text(writing, Catalog.DeclaredType.of(type)))
                : Optional.empty();
    }

    @Override
    public Schema typesOf(String table) throws Exception {
        return new TargetColumns(database).typesOf(sql(table));
    }

    @Override
    public Map<String, Spelling> spellings(String table) throws Exception {
        return new TargetColumns(database).spellings(sql(table));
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
        return sink(table, mode.rules());
    }

    private Sink<Object, Row> sink(Table table, LoadRules rules) {
        return new TableSink<>(
                database,
                sql(table.name()),
                RowType.of(table.schema().rowClass()),
                rules.copying(new DeclaredTypes(table.declaredTypes()), loading));
    }

    @Override
    public String toString() {
        return schema.map(name -> name + " of ").orElse("") + database.url();
    }
}
