package io.rondo.iceberg.read;

import io.rondo.api.io.Increment;
import io.rondo.formats.parquet.Condition;
import io.rondo.formats.row.RowType;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.SupportedTables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Scan;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types.NestedField;

/** Pins a snapshot of a table, and finds the files that may have rows for a condition. */
record ScanPlanner(Table table, Version version, RowType<?> type, Condition condition) {
    /** Manifests are read side by side, but equal tables must give equal splits. */
    private static final Comparator<FileScanTask> OLDEST_FIRST = Comparator.<FileScanTask>comparingLong(
                    task -> Objects.requireNonNullElse(task.file().dataSequenceNumber(), 0L))
            .thenComparing(task -> task.file().location());

    /** @param last empty for all rows */
    Increment<TableSplit> plan(Optional<String> last, Following following, long splitLength) throws IOException {
        Optional<Position> after = last.map(text -> Position.parse(text, following));
        SupportedTables.require(table);
        Optional<Snapshot> end = version.in(table);
        List<Optional<NestedField>> columns = RecordFit.columns(type, version.schema(table));
        List<Snapshot> later =
                after.map(position -> position.upTo(table, end, following)).orElse(List.of());
        OptionalLong start = after.map(Position::snapshot).orElse(OptionalLong.empty());
        Position next = Position.of(table, end);
        SplitCutter splits = new SplitCutter(
                table, columns.stream().flatMap(Optional::stream).toList(), splitLength);
        if (end.isPresent() && !next.snapshot().equals(start)) {
            Expression filter = new Pruning(type, columns, table.schema()).of(condition);
            List<FileScanTask> files = files(start, end.get().snapshotId(), filter);
            if (after.isPresent()) {
                files.addAll(new Removals(table, filter, following).newFiles(after.get(), later));
            }
            files.sort(OLDEST_FIRST);
            files.forEach(splits::add);
        }
        return new Increment<>(splits.finish(), next.toString());
    }

    private List<FileScanTask> files(OptionalLong start, long end, Expression filter) throws IOException {
        List<FileScanTask> files = new ArrayList<>();
        try (ManifestThreads threads = new ManifestThreads();
                CloseableIterable<FileScanTask> found = start.isPresent()
                        ? planned(
                                table.newIncrementalAppendScan()
                                        .fromSnapshotExclusive(start.getAsLong())
                                        .toSnapshot(end),
                                filter,
                                threads)
                        : planned(whole(end), filter, threads)) {
            found.forEach(files::add);
        }
        return files;
    }

    /** A snapshot's id would make the library look the filter's names up in that snapshot's schema. */
    private TableScan whole(long snapshot) {
        if (version instanceof Version.Branch branch) {
            return table.newScan().useRef(branch.name());
        }
        return version.equals(Version.CURRENT)
                ? table.newScan()
                : table.newScan().useSnapshot(snapshot);
    }

    static <S extends Scan<S, FileScanTask, ?>> CloseableIterable<FileScanTask> planned(
            S scan, Expression filter, ManifestThreads threads) {
        return scan.filter(filter).ignoreResiduals().planWith(threads.pool()).planFiles();
    }
}
