package io.rondo.iceberg.write;

import io.rondo.base.log.Warnings;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.parquet.write.RowGroupWriter;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.read.LiveFile;
import io.rondo.iceberg.read.StoredRows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.RowLevelOperationMode;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.deletes.DVFileWriter;
import org.apache.iceberg.deletes.Deletes;
import org.apache.iceberg.encryption.EncryptedFiles;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.ContentFileUtil;

/**
 * Writes the deletes of one try to publish an upsert: a deletion vector for each data file, or in format version 2 a file
 * of positions. It takes the place of those that the data file had to itself, so they do not pile up.
 */
final class RowDeletes {
    private static final List<NestedField> POSITIONS =
            List.of(MetadataColumns.DELETE_FILE_PATH, MetadataColumns.DELETE_FILE_POS);
    private static final long GROUP_BYTES = 8 << 20;

    private final Table table;
    private final JobFiles directory;
    private final String prefix;
    private final AtomicInteger count = new AtomicInteger();
    private final List<DeleteFile> added = Collections.synchronizedList(new ArrayList<>());
    private final List<DeleteFile> removed = Collections.synchronizedList(new ArrayList<>());

    /** @param tag that of the try, by which {@link JobManifests} knows its files */
    RowDeletes(Table table, JobFiles directory, String tag) {
        this.table = table;
        this.directory = directory;
        this.prefix = tag + "-" + JobFiles.stamp(table) + "-";
    }

    /** Tells of the first deletes in a table that has not asked for any. It names no table, so a job says it once. */
    static void announce(Table table, Snapshot head, CatalogAddress catalog) {
        String onRead = RowLevelOperationMode.MERGE_ON_READ.modeName();
        if (head != null
                && TableUtil.formatVersion(table) == 2
                && !onRead.equalsIgnoreCase(table.properties().get(TableProperties.MERGE_MODE))
                && head.summary() != null
                && "0".equals(head.summary().get(SnapshotSummary.TOTAL_DELETE_FILES_PROP))) {
            Warnings.notice("Upserts into " + catalog
                    + " write position deletes, which some readers refuse. To remove them, run"
                    + " bin/rondo maintain --full CATALOG TABLE."
                    + " To accept them, set the table's property " + TableProperties.MERGE_MODE + " to " + onRead
                    + ".");
        }
    }

    /** @param files those of the snapshot that is changed, and the job's */
    void write(List<LiveFile> files, OldRows rows, ManifestThreads threads) throws IOException {
        boolean vectors = TableUtil.formatVersion(table) >= 3;
        StoredRows stored = new StoredRows(table, List.of());
        DVFileWriter puffin = Deletes.writeDVs(
                EncryptedFiles.plainAsEncryptedOutput(
                        directory.storage().newOutputFile(directory.location(prefix + "deletes.puffin"))),
                location -> null);
        threads.forEach(
                files.stream().filter(file -> !rows.droppedFrom(file).isEmpty()).toList(), whole -> {
                    LiveFile file = whole.with(delete -> delete.content() == FileContent.POSITION_DELETES);
                    BitSet positions = stored.deleted(file);
                    int before = positions.cardinality();
                    positions.or(rows.droppedFrom(file));
                    if (positions.cardinality() == before) {
                        return;
                    }
                    removed.addAll(file.with(ContentFileUtil::isFileScoped).deletes());
                    if (vectors) {
                        synchronized (puffin) {
                            positions.stream()
                                    .forEach(row -> puffin.delete(
                                            file.location(),
                                            row,
                                            file.spec(),
                                            file.file().partition()));
                        }
                    } else {
                        added.add(writePositions(file, positions));
                    }
                });
        puffin.close();
        added.addAll(puffin.result().deleteFiles());
    }

    private DeleteFile writePositions(LiveFile file, BitSet positions) throws IOException {
        String name = prefix + count.getAndIncrement() + "-deletes.parquet";
        Column[] batch = {Column.ofObjects(Column.BATCH_ROWS), Column.ofNumbers(Column.BATCH_ROWS)};
        Arrays.fill(batch[0].objects, file.location());
        PositionOutputStream out = directory.create(name);
        try (out) {
            RowGroupWriter writer = new RowGroupWriter(
                    "table", POSITIONS.stream().map(StoredRows::field).toList(), "zstd", GROUP_BYTES, out);
            for (int next = positions.nextSetBit(0); next >= 0; ) {
                int rows = 0;
                for (; next >= 0 && rows < Column.BATCH_ROWS; next = positions.nextSetBit(next + 1)) {
                    batch[1].numbers[rows++] = next;
                }
                writer.write(batch, Column.ALL_ROWS, rows);
            }
            writer.finish();
        }
        // Older readers tell by equal bounds that the deletes concern one file.
        Map<Integer, ByteBuffer> bounds = Map.of(
                MetadataColumns.DELETE_FILE_PATH.fieldId(),
                Conversions.toByteBuffer(Types.StringType.get(), file.location()));
        return FileMetadata.deleteFileBuilder(file.spec())
                .ofPositionDeletes()
                .withPath(directory.location(name))
                .withFormat(FileFormat.PARQUET)
                .withPartition(file.file().partition())
                .withFileSizeInBytes(out.getPos())
                .withMetrics(new Metrics((long) positions.cardinality(), null, null, null, null, bounds, bounds))
                .withReferencedDataFile(file.location())
                .build();
    }

    boolean isEmpty() {
        return added.isEmpty();
    }

    void addTo(RowDelta delta) {
        added.forEach(delta::addDeletes);
        removed.forEach(delta::removeDeletes);
    }
}
