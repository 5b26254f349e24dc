package io.rondo.tests.jdbc;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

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
