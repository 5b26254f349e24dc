package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.engine.planned.io.SinkFinder;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectingSource;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.connection.Moment;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.HeldMoment;
import io.rondo.jdbc.read.JobSnapshots;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.KeyOrigin;
import io.rondo.jdbc.read.Range;
import io.rondo.jdbc.read.RangeScan;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.TableReader;
import io.rondo.jdbc.read.TableSample;
import io.rondo.jdbc.sql.SqlWords;
import io.rondo.jdbc.write.Writing;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Cuts a table or a query into ranges of its key.
 *
 * @param key its expressions; empty for the primary key
 * @param asksForRanges whether the program has named the key, and so wants several tasks even if they share no moment
 */
record TableSource<R>(
        Database database, String table, RowType<R> type, Optional<List<String>> key, boolean asksForRanges)
        implements Source<Long, R, Split>, SinkFinder, RejectingSource {
    private static final long MAX_SPLITS = 100_000;

    TableSource(Database database, String table, RowType<R> type, Optional<List<String>> key) {
        this(database, table, type, key, key.isPresent());
    }

    @Override
    public Class<Long> keyType() {
        return Long.class;
    }

    @Override
    public Class<R> valueType() {
        return type.javaClass();
    }

    @Override
    public String name() {
        return database.nameOf(table);
    }

    @Override
    public boolean keysArePositions() {
        return key.filter(columns -> columns.size() != 1).isPresent();
    }

    @Override
    public List<Split> splits(long length) throws Exception {
        requireReachable();
        JobSnapshots snapshots =
                database.snapshot().isPresent() ? new JobSnapshots() : reading().snapshots(database);
        awaitMigration(snapshots);
        String snapshot = database.snapshot().isPresent() ? database.snapshot().get() : snapshots.forTasks(database);
        Optional<Moment> moment = moment(snapshots);
        boolean inOneStatement = snapshots instanceof HeldMoment && moment.isEmpty() && !asksForRanges;
        try (Link link = new Link(database).at(moment)) {
            return link.call(session -> {
                Relation relation = begin(session, snapshot);
                TableSample sample = TableSample.of(relation);
                List<RowRange> ranges = cut(relation, sample, length, snapshot, inOneStatement);
                reading().checkRewrites(session, !snapshot.isEmpty());
                reading().checkHiddenRows(relation);
                OptionalLong rows = sample.oneIn() == 1 ? OptionalLong.of(sample.rows()) : OptionalLong.empty();
                List<Split> splits = named(ranges, snapshots, session, snapshot, rows);
                if (ranges.stream().allMatch(range -> range.rows() == 0)) {
                    requireNoLoad(relation);
                }
                return splits;
            });
        }
    }

    /** The ranges with their snapshot's name, as {@link JobSnapshots#forSplits} gives it. */
    static List<Split> named(
            List<RowRange> ranges, JobSnapshots snapshots, Session session, String id, OptionalLong rows)
            throws SQLException {
        boolean alone = ranges.size() == 1
                && HeldResources.plan()
                        .filter(plan -> plan.inputs().stream()
                                        .filter(input -> input.source().isPresent())
                                        .count()
                                == 1)
                        .isPresent();
        String name = snapshots.forSplits(session, id, rows, alone);
        return ranges.stream().<Split>map(range -> range.in(name)).toList();
    }

    /** There is none for a table that the job writes, and so may alter, nor for a job that only shows its first rows. */
    Optional<Moment> moment(JobSnapshots snapshots) throws Exception {
        Optional<JobPlan> plan = HeldResources.plan();
        List<TableSink<?>> sinks = plan.stream()
                .flatMap(job -> job.outputs().stream())
                .flatMap(output -> TrackedSink.of(output.destination()).stream())
                .filter(TableSink.class::isInstance)
                .<TableSink<?>>map(TableSink.class::cast)
                .toList();
        if (!HeldResources.reachesTasks()
                || plan.filter(JobPlan::onlyShows).isPresent()
                || sinks.stream()
                        .anyMatch(sink -> sink.database().nameOf(sink.table()).equals(name()))) {
            return Optional.empty();
        }
        List<Database> written = new ArrayList<>(
                sinks.stream().map(TableSink::database).distinct().toList());
        if (plan.stream()
                .flatMap(job -> job.outputs().stream())
                .flatMap(output -> output.sink().stream())
                .anyMatch(this::mayWriteFile)) {
            written.add(database);
        }
        boolean takesOnlyConnection = database.limits().connections() == 1
                && plan.filter(job -> job.inputs().stream()
                                .flatMap(input -> input.source().stream())
                                .allMatch(this::isBeside))
                        .isPresent()
                && written.stream().noneMatch(other -> other.dialect().equals(database.dialect()));
        return snapshots.moment(database, table, written, takesOnlyConnection ? 0 : 1);
    }

    /** A sink of the program's own may write anywhere, and an Iceberg table to its catalog. */
    private boolean mayWriteFile(Sink<?, ?> sink) {
        return database.dialect() instanceof Writing writing
                && writing.isFile()
                && (!sink.getClass().getName().startsWith("io.rondo.")
                        || sink.name().contains(database.url().toString()));
    }

    /** Whether another source is a table at the same URL, and so reads the same moment. */
    private boolean isBeside(Source<?, ?, ?> other) {
        Source<?, ?, ?> whole = other instanceof NewRows<?> news ? news.all() : other;
        return whole instanceof TableSource<?> rows && rows.database.url().equals(database.url());
    }

    /** A moment would go on seeing the table empty, so it cannot wait for the load. */
    private void requireNoLoad(Relation empty) throws Exception {
        if (!empty.session().lent()) {
            reading().requireNoLoad(empty);
            return;
        }
        try (Session own = database.connect()) {
            reading().begin(own, database, "");
            reading().requireNoLoad(new Relation(own, table));
        } catch (SQLRecoverableException e) {
            throw new ConnectorRefusal(e.getMessage() + " Run the job again when it has.", e);
        }
    }

    Reading reading() {
        return Reading.of(database.dialect());
    }

    /** A snapshot or a moment that is taken during a migration or a reload would be of no use. */
    private void awaitMigration(JobSnapshots snapshots) throws Exception {
        if (reading().awaitsRewrites() || snapshots.lacksMoment()) {
            try (Link link = new Link(database)) {
                link.call(session -> {
                    Relation relation = begin(session, "");
                    if (snapshots.lacksMoment() && relation.isNamed() && !relation.has(Clause.ALWAYS)) {
                        reading().requireNoLoad(relation);
                    }
                    return null;
                });
            }
        }
    }

    /** Refuses a wrong URL at once. A link would wait for it, or create the database's file. */
    void requireReachable() throws Exception {
        database.connectToExisting().close();
    }

    /** Begins a transaction, and refuses a record that does not fit before the job exists. */
    Relation begin(Session session, String snapshot) throws SQLException {
        reading().begin(session, database, snapshot);
        Relation relation = new Relation(session, table);
        TableReader.positions(type, relation.columnsFor(type));
        reading().lock(relation, Clause.ALWAYS);
        return relation;
    }

    private List<RowRange> cut(
            Relation relation, TableSample sample, long length, String snapshot, boolean inOneStatement)
            throws SQLException {
        List<String> expressions = key.isPresent() ? key.get() : relation.primaryKey();
        long rows = sample.rowsOfTable();
        if (expressions.isEmpty()) {
            Range.Order none = new Range.Order(List.of(), false, false);

            return List.of(new RowRange(0, Clause.ALWAYS, rows, none, snapshot, Optional.empty()));
        }
        Key columns = new Key(relation, relation.columns(expressions));
        boolean bounded = isStable(relation, expressions) && !inOneStatement;

        if (rows == 0) {
            return List.of();
        }
        Range.Order order = order(columns, expressions, Clause.ALWAYS);
        long wanted = bounded ? wantedSplits(rows, length, snapshot) : 1;
        long nulls = wanted > 1 ? relation.count(columns.hasNull()) : 0;
        List<Clause> ranges = new Key(sample.relation(), columns.columns())
                .ranges(sample.where().and(columns.hasNoNull()), sample.rows() - nulls / sample.oneIn(), wanted);
        if (order.whole() && bounded) { // rows that are added above stay out, so that a repeated task reads the same
            Clause last = ranges.remove(ranges.size() - 1);
            ranges.add(columns.greatest()
                    .map(greatest -> last.and(columns.compared("<=", greatest)))
                    .orElse(last));
        }
        boolean several = ranges.size() > 1;
        List<RowRange> splits = new ArrayList<>();
        for (Clause range : ranges) {
            Clause where = several && !order.whole() ? columns.hasNoNull().and(range) : range;
            long share = several ? Math.max(1, (rows - nulls) / ranges.size()) : rows;
            splits.add(new RowRange(splits.size(), where, share, order, snapshot, Optional.empty()));
        }
        if (several && nulls > 0) {
            splits.add(new RowRange(splits.size(), columns.hasNull(), nulls, order, snapshot, Optional.empty()));
        }
        return splits;
    }

    /** Whether each task will find the same key for a row. Refuses a key that is made up. */
    static boolean isStable(Relation relation, List<String> key) throws SQLException {
        KeyOrigin.Kind kind = KeyOrigin.of(relation).kindOf(String.join(", ", key));
        if (kind == KeyOrigin.Kind.MADE_UP) {
            throw new IllegalPlan("The key " + String.join(", ", key) + " is made up anew each time the query runs, as"
                    + " random values and row_number() without an order are, so tasks would lose and repeat rows."
                    + " Name stored columns of any type, or no key to read in one task.");
        }
        return kind == KeyOrigin.Kind.STABLE;
    }

    static Range.Order order(Key key, List<String> expressions, Clause rows) throws SQLException {
        List<String> primary = names(key.relation().primaryKey());
        boolean unique = !primary.isEmpty() && names(expressions).containsAll(primary);
        return new Range.Order(expressions, unique, key.isWhole(rows));
    }

    private static List<String> names(List<String> expressions) {
        return expressions.stream().map(SqlWords::name).toList();
    }

    /** More tasks than connections would only wait. */
    long wantedSplits(long rows, long length, String snapshot) {
        int held = snapshot.isEmpty() || database.snapshot().isPresent() ? 0 : 1;
        long bySize = Math.max(0, rows * Range.ROW_BYTES - 1) / length + 1;
        return Math.min(bySize, Math.min(MAX_SPLITS, database.limits().connections() - held));
    }

    @Override
    public RecordReader<Long, R> open(Split split) throws Exception {

        return reading().open(new RangeScan(database, table, ((RowRange) split).range()), type);
    }

    @Override
    public List<Sink<?, ?>> sinksOf(String participant) {
        return TableSink.standIns(database, participant);
    }
}
