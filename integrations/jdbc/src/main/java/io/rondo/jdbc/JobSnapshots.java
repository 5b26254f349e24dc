package io.rondo.jdbc;

import io.rondo.engine.executed.connector.HeldResources;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The {@link Snapshot} that all tables of a job share in one database. An incremental table may find that it lacks rows,
 * and it is then taken anew before the first table is cut.
 */
final class JobSnapshots implements Closeable {
    /** The transactions for which a table has waited in vain, so that the others need not. */
    final Set<String> lingering = new HashSet<>();

    /** Those that splits name. There are several only if a program's own source cuts tables one by one. */
    private final Set<Snapshot> promised = new HashSet<>();

    private final boolean held;
    private Optional<Snapshot> current = Optional.empty();
    private boolean taken;
    private boolean stale;

    private JobSnapshots(boolean held) {
        this.held = held;
    }

    /** Those of the job that this thread plans. Outside PostgreSQL, or if nobody would close them, all ids are empty. */
    static JobSnapshots of(Database database) throws Exception {
        Optional<JobSnapshots> shared = database.dialect() == Dialect.POSTGRES
                ? HeldResources.hold(
                        List.of(JobSnapshots.class, database.url().canonical()),
                        () -> Optional.of(new JobSnapshots(true)))
                : Optional.empty();
        return shared.orElseGet(() -> new JobSnapshots(false));
    }

    /** The id of the snapshot in which incremental tables find their greatest values, or the empty string. */
    String forEnds(Database database) throws Exception {
        if (held && !taken) {
            current = database.retrying(Outage::passes, () -> Snapshot.export(database));
            taken = true;
        }
        return current.map(Snapshot::id).orElse("");
    }

    boolean isStale() {
        return stale;
    }

    void markStale() {
        stale = current.isPresent();
    }

    /** The id of the snapshot that tasks read, or the empty string. */
    String forTasks(Database database) throws Exception {
        if (stale) {
            if (!promised.contains(current.orElseThrow())) {
                current.get().slot().close();
            }
            current = Optional.empty();
            taken = false;
            stale = false;
        }
        String id = forEnds(database);
        current.ifPresent(promised::add);
        return id;
    }

    @Override
    public void close() throws IOException {
        current.ifPresent(promised::add);
        for (Snapshot snapshot : promised) {
            snapshot.close();
        }
    }
}
