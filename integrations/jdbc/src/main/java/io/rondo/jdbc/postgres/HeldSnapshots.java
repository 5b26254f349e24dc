package io.rondo.jdbc.postgres;

import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.JobSnapshots;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The {@link Snapshot} that all tables of a job share in one database. An incremental table may find that it lacks rows,
 * and it is then taken anew before the first table is cut.
 */
final class HeldSnapshots extends JobSnapshots implements Closeable {

    /** Those that splits name. There are several only if a program's own source cuts tables one by one. */
    private final Set<Snapshot> promised = new HashSet<>();

    /** The transactions that each snapshot sees, by its id. Without a snapshot, those that the first table has seen. */
    private final Map<String, String> visible = new HashMap<>();

    private Optional<Snapshot> current = Optional.empty();
    private boolean taken;
    private boolean stale;

    /** Those of the job that this thread plans. If nobody would close them, all ids are empty. */
    static JobSnapshots of(Database database) throws Exception {
        return HeldResources.hold(
                        List.of(HeldSnapshots.class, database.dialect().identity(database.url())),
                        () -> Optional.of(new HeldSnapshots()))
                .map(JobSnapshots.class::cast)
                .orElseGet(JobSnapshots::new);
    }

    @Override
    public String forEnds(Database database) throws Exception {
        if (!taken) {
            current = database.retrying(database.dialect()::passes, () -> Snapshot.export(database));
            taken = true;
        }
        return current.map(Snapshot::id).orElse("");
    }

    @Override
    public boolean isStale() {
        return stale;
    }

    @Override
    public void markStale() {
        stale = current.isPresent();
    }

    @Override
    public String forTasks(Database database) throws Exception {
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
    public String forSplits(Session session, String id, OptionalLong rows, boolean alone) throws SQLException {
        if (!visible.containsKey(id)) {
            visible.put(id, session.texts(SplitSnapshot.VISIBLE_NOW).get(0));
        }
        return new SplitSnapshot(id, alone ? "" : visible.get(id), rows).text();
    }

    @Override
    public void close() throws IOException {
        current.ifPresent(promised::add);
        for (Snapshot snapshot : promised) {
            snapshot.close();
        }
    }
}
