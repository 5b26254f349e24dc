package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.storage.TableMaintenance;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.catalog.SupportedTables;
import io.rondo.iceberg.catalog.TableAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.util.PropertyUtil;

/** Compacts a table, expires its snapshots and removes Rondo's orphans, in this order. Each is safe beside any writer. */
public final class Maintenance implements TableMaintenance {
    @Override
    public Report run(Request request) throws Exception {
        TableAddress address = TableAddress.of(catalog(request), request.table());
        try (OpenCatalog catalog = OpenCatalog.toRead(address.catalog());
                ManifestThreads threads = new ManifestThreads()) {
            try {
                return run(request, () -> catalog.load(address), threads);
            } catch (RuntimeException e) {
                throw catalog.worded(e);
            }
        }
    }

    /** The library demands a warehouse, which only new tables would use. */
    private static CatalogAddress catalog(Request request) {
        CatalogAddress address = request.catalog().startsWith("jdbc:")
                ? CatalogAddress.jdbc(request.catalog(), "unused")
                : CatalogAddress.rest(request.catalog());
        for (Map.Entry<String, String> property : request.properties().entrySet()) {
            address = address.with(property.getKey(), property::getValue);
        }
        for (Map.Entry<String, String> secret : request.secrets().entrySet()) {
            address = address.withSecret(secret.getKey(), secret::getValue);
        }
        return request.catalogName().map(address::named).orElse(address);
    }

    private static Report run(Request request, Callable<Table> load, ManifestThreads threads) throws Exception {
        List<String> warnings = new ArrayList<>();
        Table table = load.call();
        SupportedTables.require(table);
        int files = 0;
        int deletes = 0;
        try {
            if (table.currentSnapshot() != null) {
                StorageIo.of(table).requireWritesAsAsked();
                Compaction compaction = new Compaction(table, request.full(), threads, warnings);
                if (!request.dryRun()) {
                    compaction.run(load);
                }
                files = compaction.files();
                deletes = compaction.deletes();
            }
        } catch (IllegalPlan e) {
            warnings.add("Nothing is compacted. " + e.getMessage());
        }
        if (!PropertyUtil.propertyAsBoolean(
                table.properties(), TableProperties.GC_ENABLED, TableProperties.GC_ENABLED_DEFAULT)) {
            warnings.add("No snapshot or file is removed, since the table's property gc.enabled is false.");
            return new Report(files, deletes, 0, 0, warnings);
        }
        Expiry expiry = new Expiry(load.call(), request.history(), warnings);
        request.positions().forEach(expiry::sparePosition);
        expiry.spareOverwrites();
        int expired = expiry.run(request.dryRun(), threads);
        if (expired > 0 && request.positions().isEmpty()) {
            warnings.add(
                    "An incremental input that has yet to read one of the expired snapshots is stranded. To keep what it needs, name its position with --position.");
        }
        int orphans = 0;
        for (Map.Entry<String, Set<String>> job : Orphans.find(load, threads).entrySet()) {
            orphans += job.getValue().size();
            if (!request.dryRun()) {
                JobFiles directory = JobFiles.data(table, job.getKey());
                directory.deleteAndCheck(job.getValue());
                directory.removeIfEmpty();
            }
        }
        return new Report(files, deletes, expired, orphans, warnings);
    }
}
