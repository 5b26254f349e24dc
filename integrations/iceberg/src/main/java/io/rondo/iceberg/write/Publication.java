package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.ReplacePartitions;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.CheckCompatibility;

/** A job's files as a change of a table. Prepare makes it as publish will, to find what would keep that from working. */
record Publication(Mode mode, List<DataFile> files) {
    /** @throws IllegalPlan if a file is gone, or no longer suits the table */
    static Publication of(Mode mode, List<WrittenFile> written, Table table, JobFiles directory) throws IOException {
        Set<String> present = new HashSet<>(directory.names());
        for (WrittenFile file : written) {
            if (!present.contains(file.name())) {
                throw new IllegalPlan("The job's file " + directory.location(file.name())
                        + " is gone. The removal of orphan files must spare those of running jobs.");
            }
        }
        written.stream().map(WrittenFile::schema).distinct().forEach(id -> requireReadable(table, id));
        if (mode == Mode.OVERWRITE_PARTITIONS) {
            Overwrites.requireOnePartitioning(
                    table, written.stream().map(WrittenFile::spec).collect(Collectors.toSet()));
        }
        return new Publication(
                mode,
                written.stream()
                        .map(file -> file.toDataFile(directory.location(file.name()), partitioning(table, file)))
                        .toList());
    }

    private static void requireReadable(Table table, int id) {
        Schema written = table.schemas().get(id);
        List<String> errors = written == null
                ? List.of("the schema of the job's files was removed")
                : CheckCompatibility.writeCompatibilityErrors(table.schema(), written, false);
        if (!errors.isEmpty()) {
            throw new IllegalPlan(
                    "The table's schema has changed since the job wrote its rows: " + String.join("; ", errors) + ".");
        }
    }

    private static PartitionSpec partitioning(Table table, WrittenFile file) {
        PartitionSpec spec = table.specs().get(file.spec());
        if (spec == null) {
            throw new IllegalPlan("The partitioning of the job's files has been removed from the table.");
        }
        return spec;
    }

    SnapshotUpdate<?> addTo(Transaction transaction) {
        return switch (mode) {
            case APPEND -> {
                AppendFiles append = transaction.newAppend();
                files.forEach(append::appendFile);
                yield append;
            }
            case OVERWRITE -> {
                OverwriteFiles overwrite = transaction.newOverwrite().overwriteByRowFilter(Expressions.alwaysTrue());
                files.forEach(overwrite::addFile);
                yield overwrite;
            }
            case OVERWRITE_PARTITIONS -> {
                ReplacePartitions replace = transaction.newReplacePartitions();
                files.forEach(replace::addFile);
                yield replace;
            }
        };
    }
}
