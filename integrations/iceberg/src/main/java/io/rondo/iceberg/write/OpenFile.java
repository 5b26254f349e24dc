package io.rondo.iceberg.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.RefusedRow;
import io.rondo.formats.parquet.ParquetEncoding;
import io.rondo.formats.parquet.write.FileField;
import io.rondo.formats.parquet.write.RowGroupWriter;
import io.rondo.formats.row.ScalarType;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.util.PropertyUtil;

/** A data file that is being written. */
final class OpenFile implements Closeable {
    private static final int[] ONLY_ROW = {0};

    /** What all files of an attempt have in common, taken from the table as it was when the attempt began. */
    record Format(
            List<FileField> fields,
            int schema,
            int spec,
            FileMetrics metrics,
            String compression,
            long groupBytes,
            long fileBytes) {
        /** For so many open files in the memory of one. */
        Format sharedBy(int files) {
            return new Format(fields, schema, spec, metrics, compression, Math.max(1, groupBytes / files), fileBytes);
        }

        static Format of(Table table, ColumnMapping columns) {
            return of(table, columns.field().parts());
        }

        /** A table's row groups are four times larger by default, which a task's heap may not hold. */
        static Format of(Table table, List<FileField> fields) {
            Map<String, String> properties = table.properties();
            long fileBytes = PropertyUtil.propertyAsLong(
                    properties,
                    TableProperties.WRITE_TARGET_FILE_SIZE_BYTES,
                    TableProperties.WRITE_TARGET_FILE_SIZE_BYTES_DEFAULT);
            long groupBytes =
                    PropertyUtil.propertyAsLong(properties, TableProperties.PARQUET_ROW_GROUP_SIZE_BYTES, fileBytes);
            String codec = properties
                    .getOrDefault(TableProperties.PARQUET_COMPRESSION, "")
                    .toLowerCase(Locale.ROOT)
                    .replace("uncompressed", "none");
            return new Format(
                    fields,
                    table.schema().schemaId(),
                    table.spec().specId(),
                    new FileMetrics(table),
                    ParquetEncoding.DEFAULT.compressions().contains(codec) ? codec : "zstd",
                    Math.min(Math.min(groupBytes, fileBytes), ParquetEncoding.DEFAULT.rowGroupBytes()),
                    fileBytes);
        }
    }

    private final Format format;
    private final String name;
    private final String partition;
    private final PositionOutputStream out;
    private final RowGroupWriter writer;
    private final Column[] batch;
    private long rows;

    OpenFile(Format format, JobFiles files, String name, String partition) throws IOException {
        this.format = format;
        this.name = name;
        this.partition = partition;
        this.batch = format.fields.stream()
                .map(field ->
                        Column.of(field.type() instanceof ScalarType scalar ? scalar.javaClass() : Object.class, 1))
                .toArray(Column[]::new);
        this.out = files.create(name);
        this.writer = new RowGroupWriter("table", format.fields, format.compression, format.groupBytes, out);
    }

    /** Throws {@link io.rondo.formats.row.BadValue}, after which the file is useless. */
    void write(Object[] values) throws IOException {
        for (int i = 0; i < batch.length; i++) {
            batch[i].set(0, values[i]);
        }
        try {
            writer.write(batch, ONLY_ROW, 1);
        } catch (RefusedRow e) {
            throw e.problem();
        }
        rows++;
    }

    void write(Column[] columns, int[] listed, int count) throws IOException {
        writer.write(columns, listed, count);
        rows += count;
    }

    /** How many rows it can take at once without passing the one at which it is full. A row group ends only at certain rows. */
    int rowsBeforeCheck() {
        int step = RowGroupWriter.ROWS_BETWEEN_CHECKS;
        return writer.writtenBytes() + format.groupBytes < format.fileBytes
                ? Column.BATCH_ROWS
                : step - (int) (rows % step);
    }

    boolean isFull() {
        return writer.writtenBytes() >= format.fileBytes;
    }

    WrittenFile finish() throws IOException {
        writer.finish();
        out.close();
        return new WrittenFile(
                name,
                out.getPos(),
                rows,
                format.schema,
                format.spec,
                partition,
                writer.groupStarts(),
                format.metrics.of(writer.metrics()));
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
