package io.rondo.tests.jdbc;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.row.RowType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Gatherers;

/** One job on one sink, step by step. */
final class Job<R> implements AutoCloseable {
    private final String name = UUID.randomUUID().toString();
    Sink<Object, R> sink;
    private long call;
    private String prepared;
    private boolean published;

    Job(Sink<Object, R> sink) {
        this.sink = sink;
    }

    Committer committer() throws Exception {
        return sink.committer(name, ++call);
    }

    Job<R> prepare(List<R> rows) throws Exception {
        return prepare(stage(rows));
    }

    Job<R> prepare(String receipt) throws Exception {
        prepared = committer().prepare(List.of(receipt));
        return this;
    }

    String stage(List<R> rows) throws Exception {
        committer().reserve();
        try (SinkWriter<Object, R> writer = sink.open(new Attempt(name, 0, 1, Object.class))) {
            for (R row : rows) {
                writer.write(null, row);
            }
            return writer.prepare();
        }
    }

    /** Gives the rows as the engine's batches, whose columns are compact where they can be. */
    String stageAsColumns(Class<R> record, List<R> rows) throws Exception {
        committer().reserve();
        RowType<R> type = RowType.of(record);
        try (SinkWriter<Object, R> writer = sink.open(new Attempt(name, 0, 1, record))) {
            for (List<R> batch :
                    rows.stream().gather(Gatherers.windowFixed(100)).toList()) {
                Column[] columns = new Column[type.fields().size()];
                Arrays.setAll(
                        columns,
                        field -> column(
                                type.classOf(field),
                                batch.stream().map(row -> type.get(row, field)).toArray()));
                ((BatchWriter) writer).write(columns, Column.ALL_ROWS, batch.size());
            }
            return writer.prepare();
        }
    }

    private static Column column(Class<?> type, Object[] values) {
        Compact form = Compact.of(type);
        if (form != null) {
            Column compact = Column.ofCompact(form, values.length);
            if (form.convert(values, Column.ALL_ROWS, 0, values.length, Column.ALL_ROWS, compact)) {
                return compact;
            }
        }
        Column plain = Column.of(type, values.length);
        for (int row = 0; row < values.length; row++) {
            plain.set(row, values[row]);
        }
        return plain;
    }

    void publish() throws Exception {
        committer().publish(prepared);
        published = true;
    }

    @Override
    public void close() {
        try {
            committer().clean(published ? Optional.of(prepared) : Optional.empty());
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
