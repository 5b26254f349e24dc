package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.base.log.ProcessLog;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.Jdbc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Incremental runs that each commit their position. They divert the process's log, so their tests run alone. */
final class IncrementalRuns<R extends Record> {
    /** Those of the last run, and its notices. */
    final List<String> warnings = new ArrayList<>();

    Optional<String> position = Optional.empty();

    private final IncrementalSource<Long, R, Split> source;

    IncrementalRuns(Jdbc database, String table, String column, Class<R> type) {
        this(database.incrementalRows(table, column, type, "position"));
    }

    @SuppressWarnings("unchecked")
    IncrementalRuns(Source<Long, R, ?> source) {
        this.source = (IncrementalSource<Long, R, Split>) source;
    }

    List<R> next(Callable<?> beforeTasks) throws Exception {
        Increment<Split> increment = submit();
        beforeTasks.call();
        List<R> rows = read(increment);
        assertEquals(increment.splits().isEmpty(), rows.isEmpty());
        return rows;
    }

    /** A run whose submitter holds its snapshot. */
    List<R> nextInSnapshot() throws Exception {
        try (HeldResources held = new HeldResources()) {
            return read(held.collect(() -> {
                try {
                    return submit();
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            }));
        }
    }

    private Increment<Split> submit() throws Exception {
        warnings.clear();
        ProcessLog.divert(event -> event.logger().equals(ProcessLog.NOTICES) && warnings.add(event.message()));
        try {
            return source.splitsAfter(position, 200_000);
        } finally {
            ProcessLog.divert(event -> false);
        }
    }

    private List<R> read(Increment<Split> increment) throws Exception {
        List<R> rows = new ArrayList<>();
        for (Split split : increment.splits()) {
            rows.addAll(Databases.read(source, split));
        }
        position = increment.splits().isEmpty() && position.isEmpty() ? position : Optional.of(increment.position());
        return rows;
    }
}
