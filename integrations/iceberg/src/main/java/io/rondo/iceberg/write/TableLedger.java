package io.rondo.iceberg.write;

import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.IdClaims;
import io.rondo.engine.planned.io.PendingTables;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.StorageIo;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.util.LocationUtil;
import org.apache.iceberg.util.PropertyUtil;

/**
 * A ledger with a file for each entry. Properties of the table could not hold a decision, since a REST catalog sets them
 * without a condition. The directory is hidden, which makes Spark's removal of orphan files pass over it.
 * Trino's does not, so the latest commits are copied to the table's properties.
 *
 * @param property begins the names of those properties. It has the table's stamp, since a clone has them without the rows.
 */
record TableLedger(TableTarget target, JobFiles files, String property, Map<String, String> copies)
        implements RunLedger {
    /** A table that takes the place of a dropped one gets another ledger. */
    static TableLedger of(TableTarget target, Table table) {
        String stamp = JobFiles.stamp(table);
        String property = "rondo." + stamp + ".";
        return new TableLedger(
                target,
                new JobFiles(
                        StorageIo.of(table), LocationUtil.stripTrailingSlash(table.location()) + "/_rondo-" + stamp),
                property,
                PropertyUtil.propertiesWithPrefix(table.properties(), property));
    }

    /** Adds the job's run id, if it has one, to the commit of its snapshot. */
    void addCopy(UpdateProperties update, String job, Snapshot snapshot) {
        try {
            change(update, new IdClaims(this, List.of(target)).copiesAfter(job, History.mark(snapshot)));
        } catch (IOException | RuntimeException unreadable) {
            // The rows must not wait for this. A job that has an id makes its copy when it records its outcome.
        }
    }

    /** For a job that has made no snapshot. */
    @Override
    public void copy(Map<String, String> next) throws IOException {
        if (next.equals(copies)) {
            return;
        }
        LostCommit.attempt(target, () -> {
            try (OpenCatalog catalog = target.connect()) {
                TableCommitter.untilNotOvertaken(() -> {
                    UpdateProperties update = catalog.load(target.address()).updateProperties();
                    change(update, next);
                    update.commit();
                });
            }
        });
    }

    private void change(UpdateProperties update, Map<String, String> next) {
        copies.keySet().stream().filter(key -> !next.containsKey(key)).forEach(key -> update.remove(property + key));
        next.forEach((key, value) -> {
            if (!copies.containsKey(key)) {
                update.set(property + key, value);
            }
        });
    }

    @Override
    public List<String> keys(String prefix) throws IOException {
        Storage storage = files.storage().storage(files.directory());
        Optional<Storage.Entry> directory = files.storage().stat(files.directory());
        return directory.isEmpty()
                ? List.of()
                : storage.list(directory.get().uri()).stream()
                        .map(storage::name)
                        .filter(name -> name.startsWith(prefix))
                        .toList();
    }

    @Override
    public Optional<String> get(String key) throws IOException {
        try {
            return Optional.of(files.read(key));
        } catch (IOException | RuntimeException e) {
            if (files.has(key)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public void put(String key, String value) throws IOException {
        if (files.has(key)) {
            if (files.read(key).equals(value)) {
                return;
            }
            remove(List.of(key)); // its writer has died
        }
        files.write(key, value);
    }

    @Override
    public void remove(Collection<String> keys) throws IOException {
        files.delete(keys);
    }

    /** Empty in Rondo's store, which ends with a run that has no cluster. */
    @Override
    public Optional<Site> site() {
        Storage storage = files.storage().storage(files.directory());
        return storage instanceof BucketStorage || storage instanceof OutputStorage
                ? Optional.of(new Site(storage, StorageIo.uri(files.location("table"))))
                : Optional.empty();
    }

    @Override
    public Map<String, PendingTables> pendingCommits() throws IOException {
        return LostCommit.all(target);
    }
}
