package io.rondo.formats.parquet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.GroupWriter;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.MessageType;

/** Makes files with parquet-java, of schemas and encodings that Rondo does not write. */
final class LibraryWriter {
    private LibraryWriter() {}

    /** A file of one row group, without compression. */
    static byte[] file(MessageType schema, ParquetProperties properties, List<Group> rows) throws IOException {
        return file(schema, properties, rows, Map.of());
    }

    static byte[] file(MessageType schema, ParquetProperties properties, List<Group> rows, Map<String, String> metadata)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        var file = new ParquetFileWriter(
                new StreamFile(out), schema, ParquetFileWriter.Mode.CREATE, 0, 0, null, properties);
        var pages = new ColumnChunkPageWriteStore(
                new PageCodec(CompressionCodecName.UNCOMPRESSED),
                schema,
                properties.getAllocator(),
                properties.getColumnIndexTruncateLength());
        ColumnWriteStore columns = properties.newColumnWriteStore(schema, pages);
        RecordConsumer consumer = new ColumnIOFactory().getColumnIO(schema).getRecordWriter(columns);
        rows.forEach(new GroupWriter(consumer, schema)::write);
        consumer.flush();
        columns.flush();
        file.start();
        file.startBlock(rows.size());
        pages.flushToFileWriter(file);
        file.endBlock();
        file.end(metadata);
        return out.toByteArray();
    }

    private static final class StreamFile extends PositionOutputStream implements org.apache.parquet.io.OutputFile {
        private final OutputStream out;
        private long position;

        StreamFile(OutputStream out) {
            this.out = out;
        }

        @Override
        public PositionOutputStream create(long blockSizeHint) {
            return this;
        }

        @Override
        public PositionOutputStream createOrOverwrite(long blockSizeHint) {
            return this;
        }

        @Override
        public boolean supportsBlockSize() {
            return false;
        }

        @Override
        public long defaultBlockSize() {
            return 0;
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public void write(int value) throws IOException {
            out.write(value);
            position++;
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            out.write(source, offset, length);
            position += length;
        }
    }
}
