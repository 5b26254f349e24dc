package io.rondo.formats.parquet;

import io.rondo.formats.file.RowEncoding;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.MessageType;

/** Collects rows by column, and writes them whenever they fill a row group. */
final class RowGroupWriter implements RowEncoding.Rows {
    private static final int ROWS_BETWEEN_CHECKS = 16;
    /** Rows that compress to almost nothing would else make one group, which can be neither split nor skipped. */
    private static final int MAX_GROUP_ROWS = 1 << 20;

    private final ParquetProperties properties = ParquetProperties.builder()
            .withMinRowCountForPageSizeCheck(ROWS_BETWEEN_CHECKS)
            .build();
    private final ParquetLayout layout;
    private final MessageType schema;
    private final BytesInputCompressor codec;
    private final long groupBytes;
    private final ParquetFileWriter file;
    private ColumnChunkPageWriteStore pages;
    private ColumnWriteStore columns;
    private RecordConsumer consumer;
    private int rows;

    RowGroupWriter(ParquetLayout layout, PageCodec codec, long groupBytes, OutputStream out) throws IOException {
        this.layout = layout;
        this.schema = (MessageType) layout.schema();
        this.codec = codec;
        this.groupBytes = groupBytes;
        file = new ParquetFileWriter(
                new StreamFile(out), schema, ParquetFileWriter.Mode.CREATE, groupBytes, 0, null, properties);
        file.start();
    }

    @Override
    public void write(Object row) throws IOException {
        if (rows == 0) {
            pages = new ColumnChunkPageWriteStore(
                    codec, schema, properties.getAllocator(), properties.getColumnIndexTruncateLength());
            columns = properties.newColumnWriteStore(schema, pages);
            consumer = new ColumnIOFactory().getColumnIO(schema).getRecordWriter(columns);
        }
        layout.writer().accept(row, consumer);
        rows++;
        if (rows == MAX_GROUP_ROWS || (rows % ROWS_BETWEEN_CHECKS == 0 && columns.getBufferedSize() >= groupBytes)) {
            writeGroup();
        }
    }

    private void writeGroup() throws IOException {
        consumer.flush();
        file.startBlock(rows);
        columns.flush();
        pages.flushToFileWriter(file);
        file.endBlock();
        columns.close();
        pages.close();
        rows = 0;
    }

    @Override
    public void finish() throws IOException {
        if (rows > 0) {
            writeGroup();
        }
        file.end(Map.of());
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
