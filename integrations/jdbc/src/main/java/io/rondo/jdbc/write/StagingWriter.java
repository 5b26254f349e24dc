package io.rondo.jdbc.write;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.engine.recorded.reject.RowText;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.sql.SqlType;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Sends an attempt's rows to a staging table. Each batch is committed, so no transaction lasts as long as a task. */
public class StagingWriter<R> implements SinkWriter<Object, R>, RefusingSink.Judge {
    private record EncodedColumn(
            int field,
            String quoted,
            SqlType type,
            boolean inKey,
            boolean required,
            UnaryOperator<Object> encoder,
            boolean asTheyAre) {}

    /** What the staging table asks of the rows. */
    private record Layout(List<EncodedColumn> columns, Batch batch, boolean hasRanges, ServerTimes times) {}

    private final Link link;
    private final Database database;
    private final String job;
    private final StagingTable staging;
    private final RowType<?> type;
    private final EncodedColumn[] columns;
    private final Object[] values;
    private final Batch batch;
    private final long attempt;
    private final boolean hasRanges;
    private final ServerTimes times;
    private long rows;
    private long sentRows;
    private boolean inDoubt;

    private StagingWriter(Link link, Database database, StagingTable staging, Attempt attempt, Layout layout) {
        this.link = link;
        this.database = database;
        this.hasRanges = layout.hasRanges();
        this.times = layout.times();
        this.job = attempt.job();
        this.staging = staging;
        this.type = staging.type();
        this.columns = layout.columns().toArray(EncodedColumn[]::new);
        this.values = new Object[columns.length];
        this.batch = layout.batch();
        this.attempt = (long) attempt.task() << Integer.SIZE | attempt.number();
    }

    public static <R> StagingWriter<R> open(Database database, StagingTable staging, Attempt attempt) throws Exception {
        // The connection is given back until the first batch: a reducer may wait for maps that need it.
        try (Link link = new Link(database)) {
            Layout layout = link.call(session -> {
                try (Server server = Server.on(session, database.url(), attempt.job(), staging.name())) {
                    return layout(server, staging, link);
                }
            });
            RowType<?> type = staging.type();
            return type.javaClass().isRecord() && type.javaClass() == attempt.valueType() && !type.converts()
                    ? new OfColumns<>(link, database, staging, attempt, layout)
                    : new StagingWriter<>(link, database, staging, attempt, layout);
        }
    }

    private static Layout layout(Server server, StagingTable staging, Link link) throws SQLException {
        var times = new ServerTimes();
        List<EncodedColumn> columns = new ArrayList<>();
        List<Integer> key = StagingTable.fields(staging.type(), staging.mode().key());
        List<StagingTable.Column> staged = staging.columns(server);
        List<String> required = staging.required(server, staged);
        for (StagingTable.Column column : staged) {
            RowType.Field field = staging.type().fields().get(column.field());
            UnaryOperator<Object> own = server.encoder(column.type(), field.type());
            UnaryOperator<Object> encoder = staging.mode()
                    .loading()
                    .around(
                            own,
                            server,
                            staging.table(),
                            column,
                            field.type(),
                            (query, text) -> times.of(query, text, link));
            columns.add(new EncodedColumn(
                    column.field(),
                    column.quoted(),
                    column.type(),
                    key.contains(column.field()),
                    required.contains(column.quoted()),
                    encoder,
                    encoder.equals(own)));
        }
        return new Layout(columns, server.newBatch(staging.name(), staged), server.hasWidths(), times);
    }

    @Override
    public void write(Object key, R row) throws Exception {
        add(row);
        count();
    }

    private void add(Object row) {
        if (!type.javaClass().isInstance(row)) {
            throw new IllegalPlan("A row must be " + type + ", and this one is "
                    + (row == null ? "null" : "a " + row.getClass().getName()) + ".");
        }
        for (int i = 0; i < columns.length; i++) {
            try {
                Object value = type.get(row, columns[i].field());
                values[i] = value == null ? null : columns[i].encoder().apply(value);
            } catch (BadValue e) {
                throw Advice.ON_TYPES.on(new IllegalPlan(
                        "A row cannot be written: " + e.in(columns[i].quoted()).getMessage() + "."
                                + RowText.line(RowText.of(row)),
                        e));
            }
        }
        batch.add(attempt, values);
    }

    private void count() throws Exception {
        rows++;
        if (batch.isFull()) {
            flush();
        }
    }

    private ColumnValues[] staged(Column[] components) {
        return Arrays.stream(columns)
                .map(column -> new ColumnValues(
                        components[column.field()], type.classOf(column.field()), column.encoder(), column.asTheyAre()))
                .toArray(ColumnValues[]::new);
    }

    private void write(Column[] components, ColumnValues[] staged, int row) throws Exception {
        try {
            if (!batch.add(attempt, staged, row)) {
                for (int i = 0; i < staged.length; i++) {
                    values[i] = staged[i].encoded(row);
                }
                batch.add(attempt, values);
            }
        } catch (BadValue e) { // its message shows the record
            Object[] all = new Object[type.fields().size()];
            Arrays.setAll(all, field -> components[field].get(row, type.classOf(field)));
            add(type.create(all));
        }
        count();
    }

    /** For records whose components are the values of their columns. */
    private static final class OfColumns<R> extends StagingWriter<R> implements BatchWriter {
        private int row = -1;

        OfColumns(Link link, Database database, StagingTable staging, Attempt attempt, Layout layout) {
            super(link, database, staging, attempt, layout);
        }

        @Override
        public void write(Column[] components, int[] listed, int count) {
            ColumnValues[] staged = super.staged(components);
            try {
                for (int i = 0; i < count; i++) {
                    row = listed[i];
                    super.write(components, staged, row);
                }
            } catch (Exception e) {
                throw new ConnectorFailure(super.database.nameOf(super.staging.table()), e);
            }
        }

        @Override
        public int refusedRow() {
            return row;
        }
    }

    @Override
    public Optional<RefusingSink.Refusal> refusalOf(Object row) {
        if (!type.javaClass().isInstance(row)) {
            return Optional.empty(); // the program's mistake, and not the row's
        }
        for (EncodedColumn column : columns) {
            try {
                check(column, row);
            } catch (BadValue e) {
                return Optional.of(new RefusingSink.Refusal(
                        type.fields().get(column.field()).name(), e.getMessage()));
            }
        }
        return Optional.empty();
    }

    @Override
    public void withdrawRefused(BiConsumer<String, RefusingSink.Refusal> refused) throws Exception {
        if (rows == 0) {
            return;
        } else if (rows > sentRows) {
            flush();
        }
        var violations = new CheckViolations(database, staging, attempt, refused);
        long removed = link.call(session -> {
            try (Server server = Server.on(session, database.url(), job, staging.name())) {
                return violations.remove(server);
            }
        });
        rows -= removed;
        sentRows = rows;
    }

    /** Also finds what writing leaves to the server, which would refuse the whole batch. */
    private void check(EncodedColumn column, Object row) {
        Object value = type.get(row, column.field());
        Object encoded = value == null ? null : column.encoder().apply(value);
        if (encoded == null && column.inKey()) {
            throw new BadValue("it has a null in its key");
        } else if (encoded == null && column.required() && !isMarked(row)) {
            throw new BadValue("it is null, and the column is NOT NULL");
        }
        if (encoded instanceof Number number && hasRanges) {
            ExactValues.requireInRange(number, column.type());
        } else if (value instanceof String text
                && ExactTimes.isLeftToServer(text, encoded, column.type())
                && times.of(Writing.of(database.dialect()).timeQuery().orElseThrow(), text, link)
                        .isEmpty()) {
            throw ExactValues.wrongKind(value, column.type());
        }
    }

    private boolean isMarked(Object row) {
        EncodedColumn last = columns[columns.length - 1];
        return last.quoted().equals(StagingTable.MARKED) && Boolean.TRUE.equals(type.get(row, last.field()));
    }

    /** Evidence: the database's count of the rows that it has added. The committer counts them once more. */
    private void flush() throws Exception {
        link.call(session -> {
            try (Server server = Server.on(session, database.url(), job, staging.name())) {
                int arrived = inDoubt ? countArrived(server) : 0;
                inDoubt = true;
                long staged = arrived + batch.send(server, arrived);
                if (staged != rows - sentRows) {
                    throw new SQLException("The staging table " + staging.name() + " has taken " + staged + " of "
                            + (rows - sentRows) + " rows. Remove the trigger that it has been given.");
                }
                return null;
            }
        });
        inDoubt = false;
        sentRows = rows;
        batch.clear();
    }

    /** A commit may have held although its answer was lost. If it holds even later, the committer's count fails. */
    private int countArrived(Server server) throws SQLException {
        long found = server.number(
                "SELECT count(*) FROM " + server.staging(staging.name()) + " WHERE rondo_attempt = " + attempt);
        if (found < sentRows || found > rows) {
            throw new SQLException("The database has lost staged rows in a crash.");
        }
        return (int) (found - sentRows);
    }

    @Override
    public String prepare() throws Exception {
        if (rows > sentRows) {
            flush();
        }
        return new StagingTable.Receipt(staging.name(), attempt, rows).text();
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
