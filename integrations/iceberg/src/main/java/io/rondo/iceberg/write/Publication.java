package io.rondo.iceberg.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.iceberg.read.LiveFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.ReplacePartitions;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.CheckCompatibility;

/**
 * A job's files as a change of a table. Prepare makes it as publish will, to find what would keep that from working.
 *
 * @param marked the files with the keys that an upsert deletes
 */
record Publication(Mode mode, List<DataFile> files, List<DataFile> marked) {
    /** @throws ConnectorRefusal if a file is gone, or no longer suits the table */
    static Publication of(Mode mode, List<WrittenFile> written, Table table, Snapshot parent, JobFiles directory)
            throws IOException {
        Set<String> present = new HashSet<>(directory.names());
        for (WrittenFile file : written) {
            if (!present.contains(file.name())) {
                throw new ConnectorRefusal("The job's file " + directory.location(file.name())
                        + " is gone. The removal of orphan files must spare those of running jobs.");
            }
        }
        written.stream()
                .filter(file -> !file.isMarked())
                .map(WrittenFile::schema)
                .distinct()
                .forEach(id -> requireReadable(table, id));
        if (mode == Mode.OVERWRITE_PARTITIONS) {
            Overwrites.requireOnePartitioning(
                    table, parent, written.stream().map(WrittenFile::spec).collect(Collectors.toSet()));
        }
        return unchecked(mode, written, table, directory);
    }

    static Publication unchecked(Mode mode, List<WrittenFile> written, Table table, JobFiles directory) {
        return new Publication(
                mode,
                written.stream()
                        .filter(file -> !file.isMarked())
                        .map(file -> file.toDataFile(directory.location(file.name()), partitioning(table, file)))
                        .toList(),
                written.stream()
                        .filter(WrittenFile::isMarked)
                        .map(file -> file.toDataFile(directory.location(file.name()), PartitionSpec.unpartitioned()))
                        .toList());
    }

    private static void requireReadable(Table table, int id) {
        Schema written = table.schemas().get(id);
        List<String> errors = written == null
                ? List.of("the schema of the job's files was removed")
                : CheckCompatibility.writeCompatibilityErrors(table.schema(), written, false);
        if (!errors.isEmpty()) {
            throw new ConnectorRefusal(
                    "The table's schema has changed since the job wrote its rows: " + String.join("; ", errors) + ".");
        }
    }

    private static PartitionSpec partitioning(Table table, WrittenFile file) {
        PartitionSpec spec = table.specs().get(file.spec());
        if (spec == null) {
            throw new ConnectorRefusal("The partitioning of the job's files has been removed from the table.");
        }
        return spec;
    }

    /** What is left of an overwrite that later ones have overtaken. If nothing is, that is an append without files. */
    Publication after(LaterOverwrites later) {
        if (!later.exist() || (mode == Mode.OVERWRITE && !later.coverTable())) {
            return this;
        }
        List<DataFile> surviving = later.surviving(files);
        return new Publication(surviving.isEmpty() ? Mode.APPEND : mode, surviving, marked);
    }

    /** The files as they will be in the table. */
    Stream<LiveFile> live(Table table) {
        return files.stream().map(file -> new LiveFile(file, table.specs().get(file.specId()), List.of()));
    }

    /**
     * An upsert that deletes nothing is an append, which incremental readers can follow.
     *
     * @param parent the snapshot for which the deletes were written; may be null
     */
    SnapshotUpdate<?> addTo(Transaction transaction, RowDeletes deletes, Snapshot parent) {
        return switch (mode == Mode.UPSERT && deletes.isEmpty() ? Mode.APPEND : mode) {
            case UPSERT -> {
                RowDelta delta = transaction.newRowDelta();
                files.forEach(delta::addRows);
                deletes.addTo(delta);
                yield parent == null ? delta : delta.validateFromSnapshot(parent.snapshotId());
            }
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
