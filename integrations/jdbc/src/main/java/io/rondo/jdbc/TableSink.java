package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.JointSink;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.SinkFinder;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.runs.Evidence.Fate;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.ScalarType.Kind;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.sql.SqlWords;
import io.rondo.jdbc.write.Change;
import io.rondo.jdbc.write.DatabaseLedger;
import io.rondo.jdbc.write.LoadMarks;
import io.rondo.jdbc.write.LoadRules;
import io.rondo.jdbc.write.Marker;
import io.rondo.jdbc.write.Migration;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.StagingTable;
import io.rondo.jdbc.write.StagingWriter;
import io.rondo.jdbc.write.TableCommitter;
import io.rondo.jdbc.write.TableMarker;
import io.rondo.jdbc.write.Writing;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A table as a sink. The tables of one URL, however it is spelt, share a committer. Dead runs have a digest of this class name. */
record TableSink<R>(Database database, String table, RowType<R> type, LoadRules mode)
        implements JointSink<Object, R>, TrackedSink, SinkFinder, RefusingSink {
    private static final String MISSING = "missing";
    private static final String EMPTY = "empty";
    private static final String FILLED = "filled";

    private static final Set<Kind> NO_VERSIONS =
            Set.of(Kind.BOOLEAN, Kind.FLOAT, Kind.DOUBLE, Kind.BYTES, Kind.FORMATTED);

    TableSink {
        if (!(database.dialect() instanceof Writing)) {
            throw new IllegalPlan("Jdbc writes to PostgreSQL, MariaDB, MySQL and SQLite, not to " + database.url()
                    + ". Write files, or a Sink of your own.");
        }
        StagingTable.fields(type, mode.primaryKey());
        List<Integer> key = StagingTable.fields(type, mode.key());
        for (int field : StagingTable.fields(type, mode.added())) {
            if (key.contains(field) || !Number.class.isAssignableFrom(type.classOf(field))) {
                throw new IllegalPlan("The upsert into " + table + " cannot add to "
                        + type.fields().get(field).component() + ". Name only numbers that are not part of the key.");
            }
        }
        for (int field : StagingTable.fields(type, mode.version())) {
            if (key.contains(field)
                    || !(type.fields().get(field).type() instanceof ScalarType scalar)
                    || NO_VERSIONS.contains(scalar.kind())) {
                throw new IllegalPlan("The component " + mode.version().get(0) + " cannot be a version. Name a whole"
                        + " number, a decimal, a date, a time or a text that is not part of the key.");
            }
        }
        for (int field : StagingTable.fields(type, mode.mark())) {
            if (key.contains(field) || type.classOf(field) != Boolean.class) {
                throw new IllegalPlan("The component " + mode.mark().get(0)
                        + " cannot mark rows. Name a boolean that is not part of the key.");
            }
        }
    }

    @Override
    public String name() {
        return database.nameOf(table);
    }

    @Override
    public Object group() {
        return database.dialect().identity(database.url());
    }

    @Override
    public List<Sink<?, ?>> sinksOf(String participant) {
        return standIns(database, participant);
    }

    /** They need no record and no mode, since the database has the rows and their {@link Change}. */
    static List<Sink<?, ?>> standIns(Database database, String participant) {
        String place = " of " + database.url();
        if (!participant.endsWith(place) || !(database.dialect() instanceof Writing)) {
            return List.of();
        }
        return Pattern.compile(place + Participant.AND, Pattern.LITERAL)
                .splitAsStream(participant + Participant.AND)
                .<Sink<?, ?>>map(
                        table -> new TableSink<>(database, table, RowType.untyped(List.of()), LoadRules.APPEND))
                .toList();
    }

    @Override
    public String target() {
        return name();
    }

    @Override
    public String nameInLedger() {
        return SqlWords.unquoted(table);
    }

    @Override
    public Optional<RunLedger> ledger(List<TrackedSink> group, boolean create) throws Exception {
        return DatabaseLedger.open(
                database,
                group.stream().map(sink -> ((TableSink<?>) sink).table).toList(),
                create);
    }

    @Override
    public List<String> writtenColumns() {
        List<String> mark = columnsOf(mode.mark());
        return type.fields().stream()
                .map(RowType.Field::name)
                .filter(name -> !mark.contains(name))
                .toList();
    }

    @Override
    public List<String> keyColumns() {
        return columnsOf(mode.key());
    }

    private List<String> columnsOf(List<String> components) {
        return StagingTable.fields(type, components).stream()
                .map(field -> type.fields().get(field).name())
                .toList();
    }

    @Override
    public boolean keepsRows() {
        return !mode.replaced().equals(LoadRules.ALL_ROWS);
    }

    /** A table that this user may not read is taken to have rows. What is wrong with a condition, the reservation reports. */
    @Override
    public boolean hasRowsToReplace() throws Exception {
        try (Session session = database.connect();
                Server server = Server.on(session, database.url(), "", "")) {
            return server.exists(table)
                    && !server.rows("SELECT 1 FROM " + table + " WHERE (" + mode.replaced() + "\n) LIMIT 1")
                            .isEmpty();
        } catch (ConnectorRefusal e) {
            return !keepsRows();
        }
    }

    @Override
    public Effect effect() {
        if (!mode.replaced().isEmpty()) {
            return Effect.REPLACES;
        }
        return mode.key().isEmpty() || !mode.added().isEmpty() ? Effect.ADDS : Effect.UPSERTS;
    }

    @Override
    public boolean mirrors() {
        return mode.mirrors();
    }

    @Override
    public long size() throws Exception {
        try (Session session = database.connect();
                Server server = Server.on(session, database.url(), "", "")) {
            return server.exists(table) ? server.number("SELECT count(*) FROM " + table) : 0;
        }
    }

    /** A user may have the right to add rows and not to read them. What else is wrong, the reservation reports. */
    @Override
    public State inspect(Optional<String> earlier) throws Exception {
        try (Session session = database.connect();
                Server server = Server.on(session, database.url(), "", "")) {
            return server.exists(table)
                    ? inspect(server, earlier.orElse(EMPTY))
                    : new State(MISSING, Finding.DROPPED, true, Optional.of(false));
        } catch (SQLException | ConnectorRefusal e) {
            if (mirrors()) {
                throw e;
            }
            return new State(earlier.orElse(EMPTY), Finding.INTACT, false, Optional.empty());
        }
    }

    /** A table that was empty before the last run too is one whose rows others take away. */
    private State inspect(Server server, String earlier) throws SQLException {
        boolean empty = server.rows("SELECT 1 FROM " + table + " LIMIT 1").isEmpty();
        Migration migration = staging("").migration(server);
        String commits =
                mirrors() && server.marker("", List.of(table)) instanceof TableMarker markers ? markers.progress() : "";
        Finding finding = Finding.INTACT;
        if (!migration.added().isEmpty() && (mirrors() || mode.addsColumns())) {
            finding = Finding.LACKS_COLUMNS;
        } else if (empty
                && (mirrors()
                        || earlier.startsWith(FILLED)
                        || (earlier.equals(MISSING) && !mode.key().isEmpty()))) {
            finding = Finding.EMPTIED;
        } else if (!commits.isEmpty() && earlier.contains(" ") && commits.compareTo(earlier.split(" ", 2)[1]) <= 0) {
            finding = Finding.RESTORED;
        }
        return new State(
                ((empty ? EMPTY : FILLED) + " " + commits).strip(), finding, !migration.isEmpty(), Optional.of(!empty));
    }

    @Override
    public String mark(List<TrackedSink> group, String job) throws Exception {
        try (Session session = database.connect();
                Server server = Server.on(session, database.url(), job, "")) {
            Marker marker =
                    server.marker(((TableSink<?>) group.get(0)).staging(job).name(), List.of(table));
            return new LoadMarks(server, table).of(staging(job), marker.receipts());
        }
    }

    @Override
    public Fate since(String mark) throws Exception {
        try (Session session = database.connect();
                Server server = Server.on(session, database.url(), "", "")) {
            return new LoadMarks(server, table).since(mark);
        }
    }

    StagingTable staging(String job) {
        return new StagingTable(StagingTable.nameOf(job, name()), table, type, mode);
    }

    @Override
    public SinkWriter<Object, R> open(Attempt attempt) throws Exception {
        return StagingWriter.open(database, staging(attempt.job()), attempt);
    }

    @Override
    public Committer committer(List<? extends JointSink<?, ?>> sinks, String job, long call) {
        List<StagingTable> tables =
                sinks.stream().map(sink -> ((TableSink<?>) sink).staging(job)).toList();
        return new TableCommitter(database, tables, job, call);
    }
}
