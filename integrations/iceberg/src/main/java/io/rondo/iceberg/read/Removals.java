package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.recorded.Advice;
import io.rondo.iceberg.catalog.ManifestThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Evaluator;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Projections;
import org.apache.iceberg.io.CloseableIterable;

/**
 * Judges the snapshots that may remove rows, for an incremental reader. It goes by files: one whose partition or
 * statistics allow for rows of the reader counts as having some. For one use.
 */
final class Removals {
    private final Table table;
    private final Expression filter;
    private final Following following;
    private final Map<Integer, Evaluator> partitions = new HashMap<>();

    Removals(Table table, Expression filter, Following following) {
        this.table = table;
        this.filter = filter;
        this.following = following;
    }

    /**
     * The files with new rows that snapshots other than appends have added. Throws {@link IllegalPlan} if one has
     * removed rows of the reader, and is not to be skipped.
     */
    List<FileScanTask> newFiles(Position from, List<Snapshot> snapshots) throws IOException {
        List<FileScanTask> files = new ArrayList<>();
        List<Snapshot> refused = new ArrayList<>();
        Set<String> options = new TreeSet<>();
        for (Snapshot snapshot : snapshots) {
            if (DataOperations.APPEND.equals(snapshot.operation())
                    || DataOperations.REPLACE.equals(snapshot.operation())
                    || from.without().contains(snapshot.snapshotId())) {
                continue;
            }
            SnapshotChanges changes =
                    SnapshotChanges.builderFor(table).snapshot(snapshot).build();
            Set<String> added = inPartitions(changes.addedDataFiles());
            Set<String> deletes = inPartitions(changes.addedDeleteFiles());
            List<FileScanTask> touched = added.isEmpty() && deletes.isEmpty()
                    ? List.of()
                    : files(
                            snapshot,
                            task -> added.contains(task.file().location())
                                    || task.deletes().stream()
                                            .map(DeleteFile::location)
                                            .anyMatch(deletes::contains));
            List<FileScanTask> fresh = touched.stream()
                    .filter(task -> added.contains(task.file().location()))
                    .toList();
            boolean drops = dropsFiles(snapshot, inPartitions(changes.removedDataFiles()));
            boolean rewrites = drops && !fresh.isEmpty(); // old rows that were copied look like new ones
            if (rewrites && following.skipsOverwrites()) {
                Connectors.warn(following.owner() + ": snapshot " + snapshot.snapshotId()
                        + " has replaced files and is skipped, with any rows that it has added or changed.");
            } else if (rewrites || ((drops || touched.size() > fresh.size()) && !following.skipsDeletes())) {
                refused.add(snapshot);
                options.add(rewrites ? "skippingOverwrites()" : "skippingDeletes()");
            } else {
                files.addAll(fresh);
            }
        }
        if (!refused.isEmpty()) {
            var advice = new Advice(
                    " To go on in each such case, add " + String.join(" and ", options) + " to the scan.", "");
            throw advice.on(new IllegalPlan("Rows were changed or deleted since the last run, by the "
                    + refused.get(0).operation() + " of snapshot "
                    + refused.get(0).snapshotId()
                    + (refused.size() == 1 ? "" : " and " + (refused.size() - 1) + " more")
                    + ". To pass over that, with any rows that it has added, and read the other snapshots, run "
                    + following.set(from.passing(
                            refused.stream().map(Snapshot::snapshotId).toList()))
                    + "." + advice));
        }
        return files;
    }

    /** A removed file's statistics are known only while the snapshot before has not expired. */
    private boolean dropsFiles(Snapshot snapshot, Set<String> removed) throws IOException {
        Snapshot before = snapshot.parentId() == null ? null : table.snapshot(snapshot.parentId());
        return !removed.isEmpty()
                && (before == null
                        || !files(before, task -> removed.contains(task.file().location()))
                                .isEmpty());
    }

    /** The locations of the files whose partitions may have rows of the reader. */
    private Set<String> inPartitions(Iterable<? extends ContentFile<?>> files) {
        Set<String> locations = new HashSet<>();
        for (ContentFile<?> file : files) {
            if (partitions.computeIfAbsent(file.specId(), this::evaluator).eval(file.partition())) {
                locations.add(file.location());
            }
        }
        return locations;
    }

    private Evaluator evaluator(int specId) {
        PartitionSpec spec = table.specs().get(specId);
        return new Evaluator(spec.partitionType(), Projections.inclusive(spec).project(filter));
    }

    /** The library looks the filter's names up in the snapshot's schema, where they may mean other columns. */
    private List<FileScanTask> files(Snapshot snapshot, Predicate<FileScanTask> wanted) throws IOException {
        boolean sameNames = Objects.equals(snapshot.schemaId(), table.schema().schemaId());
        List<FileScanTask> files = new ArrayList<>();
        try (ManifestThreads threads = new ManifestThreads();
                CloseableIterable<FileScanTask> all = ScanPlanner.planned(
                        table.newScan().useSnapshot(snapshot.snapshotId()),
                        sameNames ? filter : Expressions.alwaysTrue(),
                        threads)) {
            for (FileScanTask task : all) {
                if (wanted.test(task)) {
                    files.add(task);
                }
            }
        }
        return files;
    }
}
