package io.rondo.iceberg.write;

import io.rondo.engine.recorded.graph.JobPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.PartitionSet;
import org.apache.iceberg.util.SnapshotUtil;

/** The overwrites of a branch by jobs that have begun after a given one. Their snapshots say when they began. */
final class LaterOverwrites {
    private final Table table;
    private final List<Snapshot> snapshots = new ArrayList<>();

    /** @param head may be null */
    LaterOverwrites(Table table, Snapshot head, Optional<Instant> began) {
        this.table = table;
        if (head != null && began.isPresent()) {
            for (Snapshot snapshot : SnapshotUtil.ancestorsOf(head.snapshotId(), table::snapshot)) {
                String other =
                        snapshot.summary() == null ? null : snapshot.summary().get(JobPlan.BEGAN);
                if (other != null && Instant.parse(other).isAfter(began.get())) {
                    snapshots.add(snapshot);
                }
            }
        }
    }

    boolean exist() {
        return !snapshots.isEmpty();
    }

    /** The files of an overwrite that would still be in the table, had it been published before the later ones. */
    List<DataFile> surviving(List<DataFile> files) {
        if (coverTable()) {
            return List.of();
        }
        PartitionSet replaced = PartitionSet.create(table.specs());
        for (Snapshot snapshot : snapshots) {
            SnapshotChanges.builderFor(table)
                    .snapshot(snapshot)
                    .build()
                    .addedDataFiles()
                    .forEach(file -> replaced.add(file.specId(), file.partition()));
        }
        return files.stream()
                .filter(file -> !replaced.contains(file.specId(), file.partition()))
                .toList();
    }

    boolean coverTable() {
        return snapshots.stream()
                .anyMatch(snapshot -> !snapshot.summary().containsKey(SnapshotSummary.REPLACE_PARTITIONS_PROP));
    }
}
