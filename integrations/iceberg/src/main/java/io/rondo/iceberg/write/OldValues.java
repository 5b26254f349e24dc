package io.rondo.iceberg.write;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.MetricsModes;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.SnapshotUtil;

/** Tells whether a snapshot has rows from before a column was added. */
record OldValues(Table table, Snapshot head) {
    /** A compaction bears the schema of its time, though its rows may lack the newer columns. */
    boolean lack(NestedField column) {
        for (Snapshot snapshot : SnapshotUtil.ancestorsOf(head.snapshotId(), table::snapshot)) {
            if (!DataOperations.REPLACE.equals(snapshot.operation())) {
                return snapshot.schemaId() != null
                        && table.schemas().get(snapshot.schemaId()).findField(column.fieldId()) == null;
            }
        }
        return column.isOptional()
                && !(MetricsConfig.forTable(table).columnMode(column.name()) instanceof MetricsModes.None)
                && hasFileWithout(column.fieldId());
    }

    /** When all writes have expired, the files' metrics still tell. */
    private boolean hasFileWithout(int id) {
        for (ManifestFile manifest : head.dataManifests(table.io())) {
            try (ManifestReader<DataFile> files = ManifestFiles.read(manifest, table.io(), table.specs())) {
                for (DataFile file : files) {
                    Map<Integer, Long> nulls = file.nullValueCounts();
                    if (nulls != null
                            && !nulls.isEmpty()
                            && nulls.getOrDefault(id, file.recordCount()) == file.recordCount()) {
                        return true;
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return false;
    }
}
