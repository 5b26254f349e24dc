package io.rondo.formats.parquet;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4Factory;
import org.apache.parquet.bytes.ByteBufferAllocator;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.column.values.ValuesWriter;
import org.apache.parquet.column.values.bytestreamsplit.ByteStreamSplitValuesWriter;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForInteger;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForLong;
import org.apache.parquet.column.values.deltalengthbytearray.DeltaLengthByteArrayValuesWriter;
import org.apache.parquet.column.values.factory.DefaultV1ValuesWriterFactory;
import org.apache.parquet.column.values.factory.DefaultV2ValuesWriterFactory;
import org.apache.parquet.column.values.factory.ValuesWriterFactory;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageType;
import org.xerial.snappy.Snappy;

/** Has parquet-java write rows with a random codec, version of pages, sizes and encodings. */
final class RandomFile {
    private static final ByteBufferAllocator HEAP = new HeapByteBufferAllocator();

    private RandomFile() {}

    /** @param rows each with a stored value, null or a list for each column */
    static byte[] write(MessageType schema, List<Object[]> rows, Random random) throws IOException {
        return write(
                schema,
                rows,
                ParquetProperties.builder()
                        .withWriterVersion(random.nextBoolean() ? WriterVersion.PARQUET_1_0 : WriterVersion.PARQUET_2_0)
                        .withPageRowCountLimit(1 + random.nextInt(random.nextBoolean() ? 200 : 4000))
                        .withMinRowCountForPageSizeCheck(1 + random.nextInt(50))
                        .withValuesWriterFactory(new Encodings(random))
                        .build(),
                List.of(
                                CompressionCodecName.UNCOMPRESSED,
                                CompressionCodecName.SNAPPY,
                                CompressionCodecName.ZSTD,
                                CompressionCodecName.GZIP,
                                CompressionCodecName.LZ4_RAW)
                        .get(random.nextInt(5)),
                rows.size() / (1 + random.nextInt(3)) + 1);
    }

    static byte[] write(
            MessageType schema,
            List<Object[]> rows,
            ParquetProperties properties,
            CompressionCodecName codec,
            int groupRows)
            throws IOException {
        Target target = new Target();
        var file = new ParquetFileWriter(target, schema, ParquetFileWriter.Mode.CREATE, 1, 0, null, properties);
        file.start();
        List<ColumnDescriptor> descriptors = schema.getColumns();
        for (int start = 0; start < rows.size(); start += groupRows) {
            List<Object[]> group = rows.subList(start, Math.min(rows.size(), start + groupRows));
            var pages = new ColumnChunkPageWriteStore(
                    new Compressor(codec), schema, HEAP, properties.getColumnIndexTruncateLength());
            ColumnWriteStore columns = properties.newColumnWriteStore(schema, pages);
            List<ColumnWriter> writers =
                    descriptors.stream().map(columns::getColumnWriter).toList();
            for (Object[] row : group) {
                for (int i = 0; i < row.length; i++) {
                    write(writers.get(i), row[i], 0, descriptors.get(i).getMaxDefinitionLevel());
                }
                columns.endRecord();
            }
            file.startBlock(group.size());
            columns.flush();
            pages.flushToFileWriter(file);
            file.endBlock();
        }
        file.end(Map.of());
        return target.bytes.toByteArray();
    }

    /** A file of one column with one page of version 1, whose values are plain. */
    static byte[] ofPage(MessageType schema, int rows, Encoding levels, byte[] page) throws IOException {
        Target target = new Target();
        ColumnDescriptor column = schema.getColumns().get(0);
        var file = new ParquetFileWriter(
                target,
                schema,
                ParquetFileWriter.Mode.CREATE,
                1,
                0,
                null,
                ParquetProperties.builder().build());
        file.start();
        file.startBlock(rows);
        file.startColumn(column, rows, CompressionCodecName.UNCOMPRESSED);
        file.writeDataPage(
                rows,
                page.length,
                BytesInput.from(page),
                Statistics.createStats(column.getPrimitiveType()),
                rows,
                levels,
                levels,
                Encoding.PLAIN);
        file.endColumn();
        file.endBlock();
        file.end(Map.of());
        return target.bytes.toByteArray();
    }

    private static void write(ColumnWriter column, Object value, int repetition, int definition) {
        if (value instanceof List<?> list && !list.isEmpty()) {
            for (int i = 0; i < list.size(); i++) {
                write(column, list.get(i), Math.min(i, 1), definition);
            }
        } else if (value instanceof Boolean flag) {
            column.write(flag.booleanValue(), repetition, definition);
        } else if (value instanceof Integer number) {
            column.write(number.intValue(), repetition, definition);
        } else if (value instanceof Long number) {
            column.write(number.longValue(), repetition, definition);
        } else if (value instanceof Float number) {
            column.write(number.floatValue(), repetition, definition);
        } else if (value instanceof Double number) {
            column.write(number.doubleValue(), repetition, definition);
        } else if (value instanceof byte[] bytes) {
            column.write(Binary.fromConstantByteArray(bytes), repetition, definition);
        } else {
            column.writeNull(0, 0);
        }
    }

    record Encodings(Random random) implements ValuesWriterFactory {
        @Override
        public void initialize(ParquetProperties properties) {}

        @Override
        public ValuesWriter newValuesWriter(ColumnDescriptor column) {
            if (random.nextInt(4) == 0) {
                switch (column.getPrimitiveType().getPrimitiveTypeName()) {
                    case INT32 -> {
                        return new DeltaBinaryPackingValuesWriterForInteger(256, 8, 64, 1 << 20, HEAP);
                    }
                    case INT64 -> {
                        return random.nextBoolean()
                                ? new DeltaBinaryPackingValuesWriterForLong(128, 1, 64, 1 << 20, HEAP)
                                : new ByteStreamSplitValuesWriter.LongByteStreamSplitValuesWriter(64, 1 << 20, HEAP);
                    }
                    case BINARY -> {
                        return new DeltaLengthByteArrayValuesWriter(64, 1 << 20, HEAP);
                    }
                    default -> {}
                }
            }
            // The first version falls back from a dictionary to PLAIN, and the second to the deltas and RLE.
            ValuesWriterFactory usual =
                    random.nextBoolean() ? new DefaultV1ValuesWriterFactory() : new DefaultV2ValuesWriterFactory();
            usual.initialize(ParquetProperties.builder()
                    .withDictionaryEncoding(random.nextInt(3) > 0)
                    .withDictionaryPageSize(64 << random.nextInt(14))
                    .withExtendedByteStreamSplitEncoding(random.nextInt(4) == 0)
                    .build());
            return usual.newValuesWriter(column);
        }
    }

    private record Compressor(CompressionCodecName codec) implements BytesInputCompressor {
        @Override
        public BytesInput compress(BytesInput page) throws IOException {
            ByteArrayOutputStream buffer = new ByteArrayOutputStream();
            try (var out = codec == CompressionCodecName.GZIP ? new GZIPOutputStream(buffer) : buffer) {
                page.writeAllTo(out);
            }
            byte[] bytes = buffer.toByteArray();
            return BytesInput.from(
                    switch (codec) {
                        case SNAPPY -> Snappy.compress(bytes);
                        case ZSTD -> Zstd.compress(bytes);
                        case LZ4_RAW ->
                            LZ4Factory.safeInstance().fastCompressor().compress(bytes);
                        default -> bytes;
                    });
        }

        @Override
        public CompressionCodecName getCodecName() {
            return codec;
        }

        @Override
        public void release() {}
    }

    private static final class Target extends PositionOutputStream implements OutputFile {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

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
            return bytes.size();
        }

        @Override
        public void write(int value) {
            bytes.write(value);
        }

        @Override
        public void write(byte[] source, int offset, int length) {
            bytes.write(source, offset, length);
        }
    }
}
