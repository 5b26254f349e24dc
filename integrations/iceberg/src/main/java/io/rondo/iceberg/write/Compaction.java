package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.read.LiveFile;
import io.rondo.iceberg.read.MappedNames;
import io.rondo.iceberg.read.StoredBatch;
import io.rondo.iceberg.read.StoredRows;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.ContentFileUtil;
import org.apache.iceberg.util.DeleteFileSet;
import org.apache.iceberg.util.PartitionMap;

/**
 * Rewrites the small files of each partition of the main branch, and those with many deletes, as one snapshot that
 * changes no row. It also removes the deletes that apply to no file any more.
 *
 * <p>Only a full compaction moves rows into the present partitioning, because an equality delete applies only to the
 * partitioning of its writer.
 */
final class Compaction {
    /** Begins the name of its directory, which goes on with the time of its start. */
    static final String PREFIX = "compaction-";

    /** A file is small below this part of the table's target size. */
    private static final int SMALL = 4;

    /** A file is rewritten from this part of deleted rows on. */
    private static final int DELETED = 10;

    /** Rows that move to so many partitions are written in one pass. */
    private static final int OPEN_FILES = 4 * ManifestThreads.COUNT;

    private final Table table;
    private final boolean full;
    private final Snapshot start;
    private final ManifestThreads threads;
    private final String id = PREFIX + System.currentTimeMillis() + "-" + UUID.randomUUID();
    private final JobFiles directory;
    private final List<NestedField> columns;
    private final List<List<LiveFile>> groups = new ArrayList<>();

    /** The files of earlier partitionings that are rewritten. */
    private final List<LiveFile> moved = new ArrayList<>();

    private final DeleteFileSet deletes = DeleteFileSet.create();
    private final List<DataFile> written = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger begun = new AtomicInteger();

    /** Chooses the files, and changes nothing. The table must have a snapshot. */
    Compaction(Table table, boolean full, ManifestThreads threads, List<String> warnings) throws IOException {
        this.table = table;
        this.full = full;
        this.start = table.currentSnapshot();
        this.threads = threads;
        this.directory = JobFiles.data(table, id);
        this.columns = new ArrayList<>(table.schema().columns());
        if (TableUtil.supportsRowLineage(table)) {
            columns.addAll(List.of(MetadataColumns.ROW_ID, MetadataColumns.LAST_UPDATED_SEQUENCE_NUMBER));
        }
        for (ManifestFile manifest : start.deleteManifests(table.io())) {
            try (ManifestReader<DeleteFile> files =
                    ManifestFiles.readDeleteManifest(manifest, table.io(), table.specs())) {
                files.forEach(file -> deletes.add(file.copyWithoutStats()));
            }
        }
        long small = OpenFile.Format.of(table, List.of()).fileBytes() / SMALL;
        List<LiveFile> kept = new ArrayList<>();
        List<LiveFile> candidates = new ArrayList<>();
        for (LiveFile file : LiveFile.in(table.newScan(), threads)) {
            (file.file().fileSizeInBytes() < small || hasManyDeletes(file) || (full && isOutdated(file))
                            ? candidates
                            : kept)
                    .add(file);
        }
        Set<String> spared = withUnknownColumns(candidates, warnings);
        PartitionMap<List<LiveFile>> partitions = PartitionMap.create(table.specs());
        for (LiveFile file : candidates) {
            if (spared.contains(file.file().location())) {
                kept.add(file);
            } else if (full && isOutdated(file)) {
                moved.add(file);
            } else {
                partitions
                        .computeIfAbsent(file.file().specId(), file.file().partition(), ArrayList::new)
                        .add(file);
            }
        }
        for (List<LiveFile> files : partitions.values()) {
            if (files.size() > 1 || hasManyDeletes(files.get(0))) {
                files.sort(Comparator.comparing(file -> file.file().dataSequenceNumber()));
                groups.add(files);
            } else {
                kept.addAll(files);
            }
        }
        kept.forEach(file -> file.deletes().forEach(deletes::remove));
    }

    /** The locations of the files that have values which a copy would lack, and which other engines may read. */
    private Set<String> withUnknownColumns(List<LiveFile> files, List<String> warnings) throws IOException {
        Optional<MappedNames> mapping = MappedNames.of(table);
        SortedMap<String, String> unknown = new ConcurrentSkipListMap<>();
        if (mapping.isPresent()) {
            threads.forEach(
                    files.stream()
                            .map(LiveFile::file)
                            .filter(file -> file.format() == FileFormat.PARQUET)
                            .toList(),
                    file -> mapping.get()
                            .unknownColumn(file)
                            .ifPresent(column -> unknown.put(file.location(), column)));
        }
        if (!unknown.isEmpty()) {
            warnings.add("Files with a column that the table's name mapping does not explain are not compacted ("
                    + unknown.size() + " of them), such as " + unknown.firstKey() + " with "
                    + unknown.get(unknown.firstKey()) + ". Add the column to the table, or its name to the property "
                    + TableProperties.DEFAULT_NAME_MAPPING + ".");
        }
        return unknown.keySet();
    }

    private boolean isOutdated(LiveFile file) {
        return file.file().specId() != table.spec().specId();
    }

    /** One delete of its own costs a reader little. */
    private boolean hasManyDeletes(LiveFile file) {
        return file.deletes().size() > (full ? 0 : 1)
                || file.deletes().stream()
                        .anyMatch(delete -> !ContentFileUtil.isFileScoped(delete)
                                || delete.recordCount() * DELETED >= file.file().recordCount());
    }

    int files() {
        return groups.stream().mapToInt(List::size).sum() + moved.size();
    }

    int deletes() {
        return deletes.size();
    }

    /**
     * @param load gives the table as it is by then
     * @throws IllegalPlan if a file cannot be read or copied
     * @throws ConnectorRefusal if others have changed it meanwhile
     */
    void run(Callable<Table> load) throws Exception {
        if (files() == 0 && deletes.isEmpty()) {
            return;
        }
        try {
            threads.forEach(groups, this::rewrite);
            Set<String> finished = new HashSet<>();
            for (List<LiveFile> left = moved; !left.isEmpty(); ) {
                left = move(left, finished);
            }
        } catch (IOException | RuntimeException e) {
            discard();
            throw e;
        }
        JobManifests manifests = new JobManifests(table, id);
        TableCommitter.untilNotOvertaken(() -> {
            Table now = load.call();
            if (ownSnapshot(now).isEmpty()) {
                commit(now, manifests);
            }
        });
        Snapshot own = ownSnapshot(load.call())
                .orElseThrow(() ->
                        new IOException("The catalog has accepted the compaction, but the table does not show it."));
        manifests.keepOnly(manifests.tagOf(own.manifestListLocation()).orElseThrow());
    }

    private Optional<Snapshot> ownSnapshot(Table now) {
        return TableCommitter.snapshotOf(now, id);
    }

    private void commit(Table now, JobManifests manifests) {
        Transaction change = OneTry.on(now, manifests, manifests.newTag());
        RewriteFiles rewrite = change.newRewrite()
                .validateFromSnapshot(start.snapshotId())
                .set(TableCommitter.JOB, id)
                .scanManifestsWith(threads.pool())
                .writeManifestsWith(threads.pool(), ManifestThreads.COUNT);
        // Equality deletes that have come meanwhile then apply to the new files. They would miss rows that have moved,
        // and so must fail the validation instead.
        if (start.sequenceNumber() > 0 && moved.isEmpty()) {
            rewrite.dataSequenceNumber(start.sequenceNumber());
        }
        groups.forEach(files -> files.forEach(file -> rewrite.deleteFile(file.file())));
        moved.forEach(file -> rewrite.deleteFile(file.file()));
        deletes.forEach(rewrite::deleteFile);
        written.forEach(rewrite::addFile);
        try {
            rewrite.commit();
        } catch (ValidationException e) { // the files stay as orphans, since an earlier try may have named them
            throw new ConnectorRefusal("Others have changed the same files meanwhile. Run the command again.", e);
        }
        change.commitTransaction();
    }

    private void discard() throws IOException {
        directory.abortUploads(location -> true);
        directory.delete(directory.names());
        directory.removeIfEmpty();
    }

    private void rewrite(List<LiveFile> files) throws IOException {
        StoredRows rows = new StoredRows(table, columns);
        DataFile first = files.get(0).file();
        try (Output output = new Output(table.specs().get(first.specId()), first.partition(), 1)) {
            for (LiveFile file : files) {
                rows.read(file, batch -> output.write(values(batch, file.file()), batch.rows(), batch.count()));
            }
            output.finish();
        }
    }

    /** Writes some more partitions, adds them to the finished ones, and returns the files that have yet others. */
    private List<LiveFile> move(List<LiveFile> files, Set<String> finished) throws IOException {
        StoredRows rows = new StoredRows(table, columns);
        StoredPartitions partitions = new StoredPartitions(table);
        Map<String, Output> outputs = new HashMap<>();
        Map<String, LiveFile> left = new LinkedHashMap<>();
        Closeable all = () -> {
            for (Output output : outputs.values()) {
                output.close();
            }
        };
        try (all) {
            for (LiveFile file : files) {
                rows.read(file, batch -> {
                    Map<String, IntStream.Builder> due = partitions.of(batch);
                    due.keySet().removeIf(finished::contains);
                    for (Map.Entry<String, IntStream.Builder> partition : due.entrySet()) {
                        if (outputs.size() < OPEN_FILES || outputs.containsKey(partition.getKey())) {
                            int[] listed = partition.getValue().build().toArray();
                            outputs.computeIfAbsent(
                                            partition.getKey(),
                                            text -> new Output(
                                                    table.spec(),
                                                    Partitioner.parse(text, table.spec()),
                                                    OPEN_FILES / ManifestThreads.COUNT))
                                    .write(values(batch, file.file()), listed, listed.length);
                        } else {
                            left.put(file.location(), file);
                        }
                    }
                });
            }
            for (Output output : outputs.values()) {
                output.finish();
            }
        }
        finished.addAll(outputs.keySet());
        return List.copyOf(left.values());
    }

    private Column[] values(StoredBatch batch, DataFile from) throws IOException {
        Column[] values = new Column[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = i < table.schema().columns().size() ? batch.column(i) : lineage(batch, i, from);
        }
        return values;
    }

    /** A row that moves must state the id and the sequence number that it had from its file. */
    private Column lineage(StoredBatch batch, int index, DataFile from) throws IOException {
        boolean isId = columns.get(index).equals(MetadataColumns.ROW_ID);
        Column column = Column.ofNumbers(Column.BATCH_ROWS);
        for (int i = 0; i < batch.count(); i++) {
            int row = batch.rows()[i];
            Object value = batch.value(index, row);
            if (value == null && from.firstRowId() != null) {
                value = isId ? from.firstRowId() + batch.position(row) : from.dataSequenceNumber();
            }
            column.set(row, value);
        }
        return column;
    }

    /** The new files of one partition. */
    private final class Output implements Closeable {
        private final OpenFile.Format format;
        private final PartitionSpec spec;
        private final StructLike partition;
        private OpenFile open;

        /** @param sharers how many share the memory of one thread */
        Output(PartitionSpec spec, StructLike partition, int sharers) {
            this.format = OpenFile.Format.of(
                            table, columns.stream().map(StoredRows::field).toList())
                    .sharedBy(sharers);
            this.spec = spec;
            this.partition = partition;
        }

        void write(Column[] values, int[] rows, int count) throws IOException {
            if (open == null) {
                open = new OpenFile(
                        format, directory, begun.getAndIncrement() + "-" + JobFiles.stamp(table) + ".parquet", "");
            }
            open.write(values, rows, count);
            if (open.isFull()) {
                finish();
            }
        }

        void finish() throws IOException {
            if (open != null) {
                WrittenFile file = open.finish();
                open = null;
                written.add(file.toDataFile(directory.location(file.name()), spec, partition));
            }
        }

        @Override
        public void close() throws IOException {
            if (open != null) {
                open.close();
            }
        }
    }
}
