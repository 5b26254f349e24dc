package io.rondo.iceberg.read;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.iceberg.catalog.ManifestThreads;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.io.CloseableIterable;

/** A data file of a snapshot, with the deletes that apply to it. */
public record LiveFile(DataFile file, PartitionSpec spec, List<DeleteFile> deletes) {
    static LiveFile of(FileScanTask task) {
        return new LiveFile(task.file(), task.spec(), task.deletes());
    }

    /** The files that a scan finds, by their locations. */
    public static List<LiveFile> in(TableScan scan, ManifestThreads threads) throws IOException {
        Map<String, LiveFile> files = new TreeMap<>();
        try (CloseableIterable<FileScanTask> tasks =
                scan.ignoreResiduals().planWith(threads.pool()).planFiles()) {
            for (FileScanTask task : tasks) {
                if (files.put(task.file().location(), of(task)) != null) {
                    throw new ConnectorRefusal(
                            "The table lists its file " + task.file().location() + " twice, so its rows"
                                    + " cannot be changed one by one. Rewrite it, as with Spark's rewrite_data_files.");
                }
            }
        }
        return List.copyOf(files.values());
    }

    public String location() {
        return file.location();
    }

    /** The same file with only some of its deletes. */
    public LiveFile with(Predicate<DeleteFile> kept) {
        return new LiveFile(file, spec, deletes.stream().filter(kept).toList());
    }
}
