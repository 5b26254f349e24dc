package io.rondo.iceberg;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.RecordWriter;
import io.rondo.formats.file.RowOutput;
import io.rondo.formats.parquet.ParquetEncoding;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.Table;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.io.OutputFileFactory;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;

/** Writes a table's files as other programs do, without Rondo's sink. They have row groups of a few kilobytes. */
public record ForeignFiles(Table table) {
    private static final int TAIL = 8;

    record Delete(String file_path, long pos) {}

    /** Columns get the ids that their names have in the table now. */
    public DataFiles.Builder data(List<? extends Record> rows) throws Exception {
        return stored(withIds(parquet(rows)), rows.size());
    }

    DataFiles.Builder dataWithoutIds(List<? extends Record> rows) throws Exception {
        return stored(parquet(rows), rows.size());
    }

    /** Returns the snapshot's id. */
    public long append(List<? extends Record> rows) throws Exception {
        table.newAppend().appendFile(data(rows).build()).commit();
        return table.currentSnapshot().snapshotId();
    }

    FileMetadata.Builder deletes(Map<DataFile, LongStream> positions) throws Exception {
        List<Delete> rows = positions.entrySet().stream()
                .flatMap(file ->
                        file.getValue().mapToObj(row -> new Delete(file.getKey().location(), row)))
                .toList();
        DataFile file = dataWithoutIds(rows).build();
        return FileMetadata.deleteFileBuilder(table.spec())
                .ofPositionDeletes()
                .withPath(file.location())
                .withFileSizeInBytes(file.fileSizeInBytes())
                .withRecordCount(rows.size());
    }

    /** As Flink's upserts write them. */
    FileMetadata.Builder equalTo(List<? extends Record> rows, String... columns) throws Exception {
        DataFile file = data(rows).build();
        return FileMetadata.deleteFileBuilder(table.spec())
                .ofEqualityDeletes(Stream.of(columns)
                        .mapToInt(name -> table.schema().findField(name).fieldId())
                        .toArray())
                .withPath(file.location())
                .withFileSizeInBytes(file.fileSizeInBytes())
                .withRecordCount(rows.size());
    }

    /** All in one file. */
    List<DeleteFile> vectors(Map<DataFile, LongStream> positions) throws IOException {
        BaseDVFileWriter writer = new BaseDVFileWriter(
                OutputFileFactory.builderFor(table, 1, 1)
                        .format(FileFormat.PUFFIN)
                        .build(),
                path -> null);
        try (writer) {
            positions.forEach(
                    (file, rows) -> rows.forEach(row -> writer.delete(file.location(), row, table.spec(), null)));
        }
        return writer.result().deleteFiles();
    }

    /** The directory's name must be neither unescaped nor taken for a column. */
    private DataFiles.Builder stored(byte[] bytes, int rows) throws IOException {
        String location = table.location() + "/data/name=a%20b c/pos=4/file_path=x/" + UUID.randomUUID() + ".parquet";
        try (OutputStream out = table.io().newOutputFile(location).create()) {
            out.write(bytes);
        }
        return DataFiles.builder(table.spec())
                .withPath(location)
                .withFileSizeInBytes(bytes.length)
                .withRecordCount(rows)
                .withSplitOffsets(LongStream.iterate(4, at -> at < bytes.length, at -> at + 1000)
                        .boxed()
                        .toList());
    }

    private static byte[] parquet(List<? extends Record> rows) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        OutputFile file = new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                bytes.write(source, offset, length);
            }

            @Override
            public void close() {}
        };
        try (RecordWriter<Object, Record> writer = new RowOutput(new ParquetEncoding("none", 4000)).open(file)) {
            for (Record row : rows) {
                writer.write(null, row);
            }
        }
        return bytes.toByteArray();
    }

    private byte[] withIds(byte[] file) throws IOException {
        int length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - TAIL);
        int start = file.length - TAIL - length;
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(file, start, length));
        Iterator<SchemaElement> elements = footer.getSchema().iterator();
        number(elements.next(), "", elements);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(file, 0, start);
        Util.writeFileMetaData(footer, out);
        out.write(ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(out.size() - start)
                .array());
        out.write(file, file.length - 4, 4);
        return out.toByteArray();
    }

    private void number(SchemaElement group, String prefix, Iterator<SchemaElement> elements) {
        for (int i = 0; i < group.getNum_children(); i++) {
            SchemaElement child = elements.next();
            if (List.of("list", "key_value").contains(child.getName())) {
                number(child, prefix, elements);
            } else {
                NestedField column = table.schema().findField(prefix + child.getName());
                child.setField_id(column.fieldId());
                number(child, prefix + child.getName() + ".", elements);
            }
        }
    }
}
