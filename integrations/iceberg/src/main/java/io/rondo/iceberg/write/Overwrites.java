package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.TableAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.PartitionSet;

/** What an overwrite would replace, and the reasons to refuse it. */
final class Overwrites {
    private Overwrites() {}

    /** Iceberg has no lock, so what others add between the job's vote and its snapshot would be replaced unread. */
    static void requireNotRead(Table table, List<TableAddress> inputs) throws Exception {
        for (TableAddress input : inputs) {
            try (OpenCatalog catalog = OpenCatalog.toRead(input.catalog())) {
                if (catalog.load(input).uuid().equals(table.uuid())) {
                    throw new IllegalPlan("The job also reads this table, so it would lose rows that others add"
                            + " meanwhile. Append to it, or write to another table.");
                }
            }
        }
    }

    /** A file of another partitioning may hold rows of the replaced partitions, which would then be there twice. */
    static void requireOnePartitioning(Table table, Snapshot current, Set<Integer> specs) {
        boolean others = current != null
                && current.dataManifests(table.io()).stream()
                        .filter(manifest -> manifest.hasAddedFiles() || manifest.hasExistingFiles())
                        .anyMatch(manifest -> !specs.contains(manifest.partitionSpecId()));
        if (others || specs.size() > 1) {
            throw new IllegalPlan("The table has files of more than one partitioning, so single partitions cannot be"
                    + " replaced. Rewrite them with bin/rondo maintain --full, or overwrite"
                    + " the whole table.");
        }
    }

    /**
     * Requires that no row which the job replaces has changed. Compactions change none.
     *
     * @param start the snapshot at the reservation; null if there was none
     */
    static void requireUnchanged(Table table, Snapshot current, Long start, Mode mode, List<DataFile> written) {
        PartitionSet partitions = PartitionSet.create(table.specs());
        written.forEach(file -> partitions.add(file.specId(), file.partition()));
        Predicate<ContentFile<?>> replaced = file -> mode == Mode.OVERWRITE
                || file.specId() != written.get(0).specId()
                || partitions.contains(file.specId(), file.partition());
        for (Snapshot snapshot : snapshotsAfter(table, current, start)) {
            if (!DataOperations.REPLACE.equals(snapshot.operation())
                    && changedFiles(table, snapshot).anyMatch(replaced)) {
                throw new ConnectorRefusal("While the job ran, snapshot " + snapshot.snapshotId()
                        + " changed rows that it would replace. Run it again if they may be replaced.");
            }
        }
    }

    private static List<Snapshot> snapshotsAfter(Table table, Snapshot current, Long start) {
        List<Snapshot> snapshots = new ArrayList<>();
        Long id = current == null ? null : current.snapshotId();
        while (!Objects.equals(id, start)) {
            Snapshot snapshot = id == null ? null : table.snapshot(id);
            if (snapshot == null) {
                throw new ConnectorRefusal(
                        "While the job ran, the table was rolled back or lost newer snapshots, so it is"
                                + " not known what the job would replace. Run it again.");
            }
            snapshots.add(snapshot);
            id = snapshot.parentId();
        }
        return snapshots;
    }

    private static Stream<ContentFile<?>> changedFiles(Table table, Snapshot snapshot) {
        SnapshotChanges changes =
                SnapshotChanges.builderFor(table).snapshot(snapshot).build();
        return Stream.of(changes.addedDataFiles(), changes.removedDataFiles(), changes.addedDeleteFiles())
                .flatMap(files -> StreamSupport.stream(files.spliterator(), false));
    }
}
