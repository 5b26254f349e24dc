package io.rondo.jdbc.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.sql.SqlType;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The table in which all attempts of a job leave their rows for one target, each row with the number of its attempt. It
 * has the types of the target's columns and none of its constraints, so attempts never wait for each other.
 *
 * @param table the SQL that names the target
 */
public record StagingTable(String name, String table, RowType<?> type, LoadRules mode) {
    /** The column that has an upsert's mark, whether or not the target has one for it. */
    public static final String MARKED = "rondo_marked";

    /** What one attempt has staged. */
    record Receipt(String table, long attempt, long rows) {
        static Receipt parse(String text) {
            String[] words = text.split(" ", 3);
            return new Receipt(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]));
        }

        String text() {
            return table + " " + attempt + " " + rows;
        }
    }

    /** The column of a record's component. */
    public record Column(int field, String quoted, SqlType type) {}

    /** A digest keeps the name within PostgreSQL's 63 bytes. */
    public static String nameOf(String job, String sink) {
        return "rondo_" + RunLedger.digest(job + " " + sink);
    }

    public static List<String> names(List<Column> columns) {
        return columns.stream().map(Column::quoted).toList();
    }

    /** The places of components that are called by their own names or by those of their columns. */
    public static List<Integer> fields(RowType<?> type, List<String> names) {
        List<String> components =
                type.fields().stream().map(RowType.Field::component).toList();
        List<Integer> fields = new ArrayList<>();
        for (String name : names) {
            int field = components.contains(name) ? components.indexOf(name) : type.fieldOf(name);
            if (field < 0) {
                throw new IllegalPlan("The upsert names " + name + ", which " + type + " does not have. Choose among "
                        + String.join(", ", components) + ".");
            }
            fields.add(field);
        }
        return fields.stream().distinct().toList();
    }

    /** Creates the table, and fails early if the job's statements will not be accepted. */
    void create(Server server) throws SQLException {
        requireWholeNames(server);
        if (mode.createsTable() && !server.exists(table)) {
            server.createStaging(
                    name,
                    table,
                    declarations(server, false, Optional.empty())
                            + mark(server).map(", "::concat).orElse(""));
            Load load = load(server, List.of());
            server.requireCreatable(table, load.change().definition());
            load.checkRows();
        } else if (mode.mirrors()) {
            server.requireTransactional(table);
            createForMirror(server);
        } else {
            server.requireTransactional(table);
            if (mode.addsColumns()) {
                addColumns(server);
            }
            List<Column> columns = match(server, server.columns(table));
            server.createStaging(name, table, names(columns), mark(server));
            load(server, List.of()).explain();
        }
    }

    private void requireWholeNames(Server server) throws SQLException {
        for (int i = 0; i < type.fields().size(); i++) {
            int field = i;
            String column = type.fields().get(i).name();
            Optional<String> limit = server.exceededLimit(column);
            if (limit.isPresent()
                    && !written().hasDefault(i)
                    && !(server.exists(table)
                            && server.columns(table).keySet().stream()
                                    .anyMatch(present -> type.fieldOf(present) == field))) {
                throw new IllegalPlan("The name of the column " + column + " for " + table + " is longer than "
                        + limit.get() + ". Shorten it in the source.");
            }
        }
    }

    /** It has the columns that the target will have after its migration. */
    private void createForMirror(Server server) throws SQLException {
        Migration migration = migration(server);
        if (migration.kept().isEmpty()) {
            server.createStaging(
                    name,
                    table,
                    migration.changed().entrySet().stream()
                                    .map(column -> server.quoted(column.getKey()) + " " + column.getValue())
                                    .collect(Collectors.joining(", "))
                            + mark(server).map(", "::concat).orElse(""));
        } else {
            server.createStaging(
                    name, table, migration.kept().stream().map(server::quoted).toList(), mark(server));
        }
        Set<String> staged = server.stagedColumns(name).keySet();
        for (Map.Entry<String, String> column : migration.changed().entrySet()) {
            if (!staged.contains(column.getKey())) {
                server.run(server.addition(server.staging(name), column.getKey(), column.getValue()));
            }
        }
        if (migration.isEmpty()) {
            load(server, List.of()).explain();
        }
    }

    /** The target must exist. Throws {@link IllegalPlan} if it is a mirror with another key. */
    public Migration migration(Server server) throws SQLException {
        Migration migration = new Migration(server, table, written(), fields(type, mode.primaryKey()), mode);
        if (mode.mirrors()) {
            migration.requireSameKey(fields(type, mode.key()).stream()
                    .map(field -> type.fields().get(field).name())
                    .toList());
        }
        return migration;
    }

    /** For a job that has published. If a reader holds the table, they are left to the next job. */
    void dropColumns(Server server, List<String> dropped) {
        try {
            if (!dropped.isEmpty() && server.exists(table)) {
                List<String> old = dropped.stream()
                        .filter(server.columns(table)::containsKey)
                        .toList();
                server.transaction(() -> server.alter(
                        table,
                        old.stream()
                                .map(column -> "ALTER TABLE " + table + " DROP COLUMN " + server.quoted(column))
                                .toList()));
            }
        } catch (SQLException | IllegalPlan e) {
            Connectors.warn("The table " + table + " keeps columns that the record lacks: " + e.getMessage());
        }
    }

    /** Adds none unless all other components have theirs. */
    private void addColumns(Server server) throws SQLException {
        int[] positions = positionsIn(List.copyOf(server.columns(table).keySet()));
        for (int i = 0; i < positions.length; i++) {
            if (positions[i] < 0 && !written().hasDefault(i)) {
                RowType.Field field = type.fields().get(i);
                server.addColumn(table, field.name(), mode.declared().declare(server, field, 0));
            }
        }
    }

    private int[] positionsIn(List<String> columns) {
        try {
            return written().positionsIn(columns);
        } catch (BadValue e) {
            throw new IllegalPlan(e.getMessage() + ".", e);
        }
    }

    /** The declaration of {@link #MARKED}. */
    private Optional<String> mark(Server server) {
        return fields(type, mode.mark()).stream()
                .findFirst()
                .map(field ->
                        MARKED + " " + server.declare(type.fields().get(field).type(), 0));
    }

    /** The staged columns, in the order of the components, and then {@link #MARKED} if there is a mark. */
    List<Column> columns(Server server) throws SQLException {
        List<Column> columns = match(server, server.stagedColumns(name));
        for (int field : fields(type, mode.mark())) {
            columns.add(new Column(
                    field, MARKED, server.columns(server.staging(name)).get(MARKED)));
        }
        return columns;
    }

    /** The quoted columns in which the target will refuse a row's null. An upsert that adds a null keeps the old sum. */
    List<String> required(Server server, List<Column> columns) throws SQLException {
        if (!server.exists(table)) {
            return List.of();
        }
        List<String> relaxed = mode.mirrors() && !mode.keepsTypes() ? server.requiredColumns(table) : List.of();
        List<String> sums = quoted(columns, mode.added());
        return server.refusingNull(table).stream()
                .filter(column -> !relaxed.contains(column))
                .map(server::quoted)
                .filter(column -> !sums.contains(column))
                .toList();
    }

    /** The record, whose mark has a default, and so needs no column. */
    private RowType<?> written() {
        return type.withDefaults(fields(type, mode.mark()).stream()
                .collect(Collectors.toMap(field -> type.fields().get(field).name(), field -> "false")));
    }

    private List<Column> match(Server server, Map<String, SqlType> present) {
        RowType<?> written = written();
        List<String> names = List.copyOf(present.keySet());
        int[] positions = positionsIn(names);
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < positions.length; i++) {
            RowType.Field field = type.fields().get(i);
            if (positions[i] < 0 && written.hasDefault(i)) {
                continue;
            } else if (positions[i] < 0) { // only an input may lack an optional column
                throw new IllegalPlan("The table " + table + " has no column " + field.name() + ", so the values of "
                        + field.component() + " in " + type + " would be lost. Run "
                        + server.addition(table, field.name(), server.declare(field.type(), 0))
                        + ", or write with WriteMode.addingColumns(), or write a record without that component.");
            }
            String column = names.get(positions[i]);
            columns.add(new Column(i, server.quoted(column), present.get(column)));
        }
        return columns;
    }

    /** @param receipts of the chosen attempts, for this table and others */
    Load load(Server server, List<String> receipts) throws SQLException {
        Load plain = load(server, receipts, Optional.empty(), List.of(), List.of());
        if (!mode.createsTable()) {
            return plain;
        } else if (!server.exists(table)) {
            return load(server, receipts, Optional.of(plain.source()), List.of(), List.of());
        } else if (!mode.mirrors()) {
            return plain;
        }
        Migration migration = migration(server);
        return load(server, receipts, Optional.empty(), migration.statements(plain.source()), migration.dropped());
    }

    private Load load(
            Server server,
            List<String> receipts,
            Optional<String> staged,
            List<String> alterations,
            List<String> dropped)
            throws SQLException {
        List<Column> columns = columns(server);
        boolean fills = mode.copies() && server.exists(table);
        Change change = new Change(
                mode.replaced(),
                quoted(columns, mode.key()),
                quoted(columns, mode.added()),
                mode.createsTable() ? declarations(server, true, staged) : "",
                version(columns),
                !mode.mark().isEmpty(),
                alterations,
                dropped,
                fills ? staged(server, columns, server.generatedColumns(table)) : List.of(),
                fills ? staged(server, columns, server.sequenceColumns(table)) : List.of());
        return new Load(server, this, change, receipts);
    }

    /** Quotes those of the target's columns that are staged. */
    private static List<String> staged(Server server, List<Column> columns, List<String> ofTarget) {
        return ofTarget.stream()
                .map(server::quoted)
                .filter(names(columns)::contains)
                .toList();
    }

    private List<String> quoted(List<Column> columns, List<String> components) {
        return names(chosen(columns, components));
    }

    private List<Column> chosen(List<Column> columns, List<String> components) {
        return fields(type, components).stream()
                .flatMap(field -> columns.stream().filter(column -> column.field() == field))
                .toList();
    }

    /** As texts, 10 would be older than 9, and 0.5 seconds older than 0. */
    private String version(List<Column> columns) {
        for (Column column : chosen(columns, mode.version())) {
            Class<?> values = type.classOf(column.field());
            if (column.type().kind().matches("|.*(text|char).*")
                    && (Number.class.isAssignableFrom(values) || values == Instant.class)) {
                throw new IllegalPlan("The column " + column.quoted() + " of " + table + " would compare versions as"
                        + " texts. Give it a type of numbers or times.");
            }
        }
        return String.join("", quoted(columns, mode.version()));
    }

    /**
     * The columns of a table that is made from the record.
     *
     * @param staged the rows to which their types are {@linkplain Server#fitted fitted}
     */
    private String declarations(Server server, boolean withConstraints, Optional<String> staged) throws SQLException {
        List<Integer> key = fields(type, mode.primaryKey());
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < type.fields().size(); i++) {
            RowType.Field field = type.fields().get(i);
            if (fields(type, mode.mark()).contains(i)) {
                continue;
            }
            // A mirror leaves constraints to its source, and SQLite could not drop this one later.
            boolean required = key.contains(i) || !(field.type().nullable() || mode.mirrors());
            String declared = mode.declared().declare(server, field, key.contains(i) ? key.size() : 0);
            parts.add(server.quoted(field.name()) + " "
                    + (staged.isPresent() ? server.fitted(table, field, declared, staged.get()) : declared)
                    + (withConstraints && required ? " NOT NULL" : ""));
        }
        if (withConstraints && !key.isEmpty()) {
            List<String> names = key.stream()
                    .map(field -> server.quoted(type.fields().get(field).name()))
                    .toList();
            parts.add("PRIMARY KEY (" + String.join(", ", names) + ")");
        }
        return String.join(", ", parts);
    }
}
