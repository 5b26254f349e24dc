package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Dataset;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.iceberg.Iceberg;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.testing.postgres.Postgres;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * The two Iceberg tables that a job of a crash test creates, in a catalog in PostgreSQL. It appends to one, which has
 * partitions, and overwrites the other.
 *
 * @param name their namespace
 */
public record LakeTables(String url, String warehouse, String name) {
    public record Row(long id) {}

    /** One for each of two partitions. */
    static final List<Row> ROWS = List.of(new Row(0), new Row(50));

    private static final Storages STORAGES = Storages.withoutStore();

    public void write(Dataset<Long, Row> rows) {
        Iceberg lake = Iceberg.jdbc(url, warehouse).password(() -> Postgres.PASSWORD);
        rows.write(lake.table(name + ".appended").append(Row.class).creatingTable("truncate(50, id)"))
                .write(lake.table(name + ".replaced").overwrite(Row.class).creatingTable());
    }

    /**
     * The rows that all snapshots of each table have added.
     *
     * @param tidy whether to require that no property of a job is left, and no file that no snapshot names
     */
    public List<Long> rows(boolean tidy) throws Exception {
        JobStorages.Use storages = JobStorages.use(STORAGES::of);
        try (storages;
                OpenCatalog catalog = OpenCatalog.toWrite(
                        CatalogAddress.jdbc(url, warehouse).withSecret("jdbc.password", () -> Postgres.PASSWORD))) {
            List<Long> rows = new ArrayList<>();
            for (String table : List.of("appended", "replaced")) {
                TableIdentifier identifier = TableIdentifier.of(name, table);
                rows.add(
                        catalog.catalog().tableExists(identifier)
                                ? rows(catalog.catalog().loadTable(identifier), tidy)
                                : 0);
            }
            return rows;
        }
    }

    private static long rows(Table table, boolean tidy) throws Exception {
        long rows = 0;
        Set<String> named = new TreeSet<>();
        for (Snapshot snapshot : table.snapshots()) {
            named.add(snapshot.manifestListLocation());
            snapshot.allManifests(table.io()).forEach(manifest -> named.add(manifest.path()));
            for (DataFile file :
                    SnapshotChanges.builderFor(table).snapshot(snapshot).build().addedDataFiles()) {
                named.add(file.location());
                rows += file.recordCount();
            }
        }
        if (tidy) {
            Set<String> found = new TreeSet<>(StorageIo.of(table).listTree(table.location()));
            found.removeIf(file -> file.endsWith(".metadata.json"));
            assertEquals(named, found, table.name());
            assertEquals(
                    List.of(),
                    table.properties().keySet().stream()
                            .filter(key -> key.startsWith("rondo."))
                            .toList(),
                    table.name());
        }
        return rows;
    }
}
