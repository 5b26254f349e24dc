package io.rondo.iceberg.write;

import io.rondo.engine.planned.runs.Evidence.Fate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.HistoryEntry;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.util.PropertyUtil;
import org.apache.iceberg.util.SnapshotUtil;

/**
 * How far a table had come before a run, by which the next run tells whether it has gone back.
 *
 * @param head the time of the branch's snapshot, or 0
 * @param newest the time of the newest snapshot, which may be one that was rolled back earlier
 * @param sequence the last sequence number that was given out
 */
record History(String uuid, long head, long newest, long sequence, boolean hadRows) {
    static final History NO_TABLE = new History("none", 0, 0, 0, false);

    static History of(Table table, TargetBranch branch) {
        Snapshot head = branch.head(table);
        TableMetadata metadata = metadata(table);
        return new History(
                String.valueOf(metadata.uuid()),
                head == null ? 0 : head.timestampMillis(),
                metadata.snapshots().stream()
                        .mapToLong(Snapshot::timestampMillis)
                        .max()
                        .orElse(0),
                metadata.lastSequenceNumber(),
                head != null
                        && (head.summary() == null || !"0".equals(head.summary().get("total-records"))));
    }

    /** By its summary. A position may be deleted twice, and one equality delete may remove all rows. */
    static long leastRows(Snapshot snapshot) {
        Map<String, String> summary = Objects.requireNonNullElse(snapshot.summary(), Map.of());
        String records = summary.get(SnapshotSummary.TOTAL_RECORDS_PROP);
        String deleted = summary.get(SnapshotSummary.TOTAL_POS_DELETES_PROP);
        return records == null || deleted == null || !"0".equals(summary.get(SnapshotSummary.TOTAL_EQ_DELETES_PROP))
                ? 0
                : Long.parseLong(records) - Long.parseLong(deleted);
    }

    private static TableMetadata metadata(Table table) {
        return ((HasTableOperations) table).operations().current();
    }

    static History parse(String text) {
        String[] words = text.split(" ", -1);
        return new History(
                words[0],
                Long.parseLong(words[1]),
                Long.parseLong(words[2]),
                Long.parseLong(words[3]),
                Boolean.parseBoolean(words[4]));
    }

    String text() {
        return uuid + " " + head + " " + newest + " " + sequence + " " + hadRows;
    }

    /** Whether the branch has left the snapshot that it had then, or one that a job has added since. */
    boolean isRolledBack(Table table, TargetBranch branch) {
        List<Snapshot> line = ancestors(table, branch.head(table));
        if (line.isEmpty()) {
            return false;
        }
        Snapshot oldest = line.get(line.size() - 1);
        if (oldest.timestampMillis() < head
                && line.stream().noneMatch(snapshot -> snapshot.timestampMillis() == head)) {
            return true;
        }
        Set<Long> elsewhere = new HashSet<>();
        table.refs().values().stream()
                .filter(SnapshotRef::isBranch)
                .forEach(ref -> ancestors(table, table.snapshot(ref.snapshotId()))
                        .forEach(snapshot -> elsewhere.add(snapshot.snapshotId())));
        Set<Long> onMain =
                table.history().stream().map(HistoryEntry::snapshotId).collect(Collectors.toSet());
        TableMetadata metadata = metadata(table);
        for (Snapshot snapshot : metadata.snapshots()) {
            boolean left = branch.equals(TargetBranch.MAIN)
                    ? onMain.contains(snapshot.snapshotId()) && !line.contains(snapshot)
                    : !elsewhere.contains(snapshot.snapshotId());
            if (left && snapshot.timestampMillis() > Math.max(newest, oldest.timestampMillis()) && isOfJob(snapshot)) {
                return true;
            }
        }
        // A snapshot that has expired before an older one of the branch has left only a gap in the numbers.
        long floor = Math.max(sequence, oldest.sequenceNumber());
        return table.refs().values().stream().filter(SnapshotRef::isBranch).count() == 1
                && metadata.snapshots().stream()
                                .filter(snapshot -> snapshot.sequenceNumber() > floor)
                                .count()
                        < metadata.lastSequenceNumber() - floor;
    }

    /** As {@link io.rondo.engine.planned.io.TrackedSink#mark}, for a job's snapshot. */
    static String mark(Snapshot snapshot) {
        return count(snapshot, SnapshotSummary.ADDED_RECORDS_PROP, 0) > 0
                ? snapshot.snapshotId() + " " + snapshot.timestampMillis()
                : "";
    }

    /** The marked snapshot may have expired, and some after it. A compaction rewrites all rows, and loses none. */
    static Fate since(String mark, Table table, TargetBranch branch) {
        String[] words = mark.split(" ", -1);
        long millis = Long.parseLong(words[1]);
        List<Snapshot> line = ancestors(table, branch.head(table));
        if (line.isEmpty() || count(line.get(0), SnapshotSummary.TOTAL_RECORDS_PROP, -1) == 0) {
            return Fate.EMPTIED;
        }
        int marked = line.stream().map(Snapshot::snapshotId).toList().indexOf(Long.valueOf(words[0]));
        for (Snapshot later : marked < 0 ? line : line.subList(0, marked)) {
            if (marked < 0 && later.timestampMillis() < millis) {
                return Fate.ROLLED_BACK;
            } else if (!DataOperations.REPLACE.equals(later.operation())
                    && count(later, SnapshotSummary.TOTAL_RECORDS_PROP, -1)
                            == count(later, SnapshotSummary.ADDED_RECORDS_PROP, 0)) {
                return Fate.REPLACED;
            }
        }
        return Fate.INTACT;
    }

    private static long count(Snapshot snapshot, String key, long otherwise) {
        return snapshot.summary() == null ? otherwise : PropertyUtil.propertyAsLong(snapshot.summary(), key, otherwise);
    }

    private static boolean isOfJob(Snapshot snapshot) {
        return snapshot.summary() != null
                && snapshot.summary().containsKey(TableCommitter.JOB)
                && !DataOperations.REPLACE.equals(snapshot.operation());
    }

    private static List<Snapshot> ancestors(Table table, Snapshot newest) {
        List<Snapshot> line = new ArrayList<>();
        if (newest != null) {
            SnapshotUtil.ancestorsOf(newest.snapshotId(), table::snapshot).forEach(line::add);
        }
        return line;
    }
}
