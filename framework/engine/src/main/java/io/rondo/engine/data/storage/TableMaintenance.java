package io.rondo.engine.data.storage;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps a table small. The integration for Iceberg provides it, and reaches files by the {@link JobStorages}. */
public interface TableMaintenance {
    /**
     * @param catalog the URI of a REST catalog, or a JDBC URL
     * @param history how long snapshots are kept; empty for the table's own rule
     * @param positions by their paths, how far each of their sources has read
     * @param full whether files are rewritten for any delete, and for an earlier partitioning
     */
    record Request(
            String catalog,
            Optional<String> catalogName,
            Map<String, String> properties,
            Map<String, String> secrets,
            String table,
            Optional<Duration> history,
            Map<String, List<String>> positions,
            boolean full,
            boolean dryRun) {
        @Override
        public String toString() {
            return "the maintenance of " + table;
        }
    }

    /** What was done, or would be in a dry run. */
    record Report(int compactedFiles, int removedDeletes, int expiredSnapshots, int orphans, List<String> warnings) {}

    /** Throws {@link io.rondo.api.IllegalPlan} if the request is wrong, and an IOException if trying again may help. */
    Report run(Request request) throws Exception;
}
