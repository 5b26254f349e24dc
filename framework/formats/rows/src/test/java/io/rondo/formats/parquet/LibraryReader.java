package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.column.statistics.DoubleStatistics;
import org.apache.parquet.column.statistics.FloatStatistics;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.format.BoundaryOrder;
import org.apache.parquet.format.ColumnIndex;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageLocation;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.MessageType;
import org.xerial.snappy.Snappy;

/** Reads a file with parquet-java, and checks its checksums, statistics and page indexes against its values. */
public final class LibraryReader {
    private static final ParquetMetadataConverter CONVERTER = new ParquetMetadataConverter();

    public final ParquetMetadata footer;
    public final MessageType schema;
    public final List<Group> rows = new ArrayList<>();

    private final byte[] file;

    public LibraryReader(byte[] file) throws IOException {
        this.file = file;
        int end = file.length - 8;
        int length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(end);
        footer = CONVERTER.readParquetMetadata(from(end - length), ParquetMetadataConverter.NO_FILTER);
        schema = footer.getFileMetaData().getSchema();
        for (BlockMetaData group : footer.getBlocks()) {
            read(group);
        }
    }

    private InputStream from(long position) {
        return new ByteArrayInputStream(file, (int) position, file.length - (int) position);
    }

    private void read(BlockMetaData group) throws IOException {
        Map<ColumnDescriptor, Chunk> chunks = new HashMap<>();
        for (ColumnChunkMetaData metadata : group.getColumns()) {
            Chunk chunk = new Chunk(metadata);
            chunk.checkStatistics();
            chunks.put(chunk.column, chunk);
        }
        PageReadStore store = new PageReadStore() {
            @Override
            public PageReader getPageReader(ColumnDescriptor column) {
                return chunks.get(column).pages();
            }

            @Override
            public long getRowCount() {
                return group.getRowCount();
            }
        };
        var reader = new ColumnIOFactory().getColumnIO(schema).getRecordReader(store, new GroupRecordConverter(schema));
        for (long i = 0; i < group.getRowCount(); i++) {
            rows.add(reader.read());
        }
    }

    private final class Chunk {
        private final ColumnChunkMetaData metadata;
        private final ColumnDescriptor column;
        private final List<DataPage> data = new ArrayList<>();
        private final List<PageLocation> locations;
        private DictionaryPage dictionary;
        private long nans;

        Chunk(ColumnChunkMetaData metadata) throws IOException {
            this.metadata = metadata;
            column = schema.getColumnDescription(metadata.getPath().toArray());
            locations =
                    Util.readOffsetIndex(from(metadata.getOffsetIndexReference().getOffset())).page_locations;
            long position = metadata.getStartingPos();
            InputStream in = from(position);
            while (position < metadata.getStartingPos() + metadata.getTotalSize()) {
                PageHeader header = Util.readPageHeader(in);
                BytesInput content = content(header, in.readNBytes(header.compressed_page_size));
                int end = file.length - in.available();
                if (header.isSetDictionary_page_header()) {
                    var details = header.dictionary_page_header;
                    dictionary =
                            new DictionaryPage(content, details.num_values, CONVERTER.getEncoding(details.encoding));
                } else {
                    assertEquals(position, locations.get(data.size()).offset);
                    assertEquals(end - position, locations.get(data.size()).compressed_page_size);
                    var details = header.data_page_header;
                    data.add(new DataPageV1(
                            content,
                            details.num_values,
                            header.uncompressed_page_size,
                            null,
                            CONVERTER.getEncoding(details.repetition_level_encoding),
                            CONVERTER.getEncoding(details.definition_level_encoding),
                            CONVERTER.getEncoding(details.encoding)));
                }
                position = end;
            }
            assertEquals(locations.size(), data.size());
            assertEquals(locations.get(0).offset, metadata.getFirstDataPageOffset());
            assertEquals(dictionary != null, metadata.hasDictionaryPage());
        }

        private BytesInput content(PageHeader header, byte[] stored) throws IOException {
            CRC32 checksum = new CRC32();
            checksum.update(stored);
            assertEquals((int) checksum.getValue(), header.crc);
            byte[] plain = switch (metadata.getCodec()) {
                case SNAPPY -> Snappy.uncompress(stored);
                case ZSTD -> Zstd.decompress(stored, header.uncompressed_page_size);
                case GZIP -> new GZIPInputStream(new ByteArrayInputStream(stored)).readAllBytes();
                default -> stored;
            };
            assertEquals(header.uncompressed_page_size, plain.length);
            return BytesInput.from(plain);
        }

        PageReader pages() {
            Iterator<DataPage> rest = data.iterator();
            return new PageReader() {
                @Override
                public DictionaryPage readDictionaryPage() {
                    return dictionary;
                }

                @Override
                public long getTotalValueCount() {
                    return metadata.getValueCount();
                }

                @Override
                public DataPage readPage() {
                    return rest.hasNext() ? rest.next() : null;
                }
            };
        }

        void checkStatistics() throws IOException {
            ColumnReader reader = new ColumnReaderImpl(column, pages(), new PrimitiveConverter() {}, null);
            List<Statistics<?>> ofPages = new ArrayList<>();
            Statistics<?> all = Statistics.createStats(column.getPrimitiveType());
            long row = 0;
            for (DataPage page : data) {
                assertEquals(0, reader.getCurrentRepetitionLevel());
                assertEquals(row, locations.get(ofPages.size()).first_row_index);
                Statistics<?> found = Statistics.createStats(column.getPrimitiveType());
                for (int i = 0; i < page.getValueCount(); i++, reader.consume()) {
                    row += reader.getCurrentRepetitionLevel() == 0 ? 1 : 0;
                    update(found, reader);
                }
                ofPages.add(found);
                all.mergeStatistics(found);
            }
            assertEquals(asRead(all), metadata.getStatistics());

            assertEquals(nans > 0, metadata.getColumnIndexReference() == null);
            if (nans == 0) {
                checkIndex(
                        Util.readColumnIndex(
                                from(metadata.getColumnIndexReference().getOffset())),
                        ofPages);
            }
        }

        private void update(Statistics<?> statistics, ColumnReader reader) {
            if (reader.getCurrentDefinitionLevel() < column.getMaxDefinitionLevel()) {
                statistics.incrementNumNulls();
                return;
            }
            switch (column.getPrimitiveType().getPrimitiveTypeName()) {
                case BOOLEAN -> statistics.updateStats(reader.getBoolean());
                case INT32 -> statistics.updateStats(reader.getInteger());
                case INT64 -> statistics.updateStats(reader.getLong());
                case FLOAT -> {
                    nans += Float.isNaN(reader.getFloat()) ? 1 : 0;
                    statistics.updateStats(reader.getFloat());
                }
                case DOUBLE -> {
                    nans += Double.isNaN(reader.getDouble()) ? 1 : 0;
                    statistics.updateStats(reader.getDouble());
                }
                default -> statistics.updateStats(reader.getBinary());
            }
        }

        /** A chunk with NaN must have no bounds. The library widens those with a zero when it reads them. */
        private Statistics<?> asRead(Statistics<?> found) {
            var builder =
                    Statistics.getBuilderForReading(column.getPrimitiveType()).withNumNulls(found.getNumNulls());
            if (found instanceof FloatStatistics || found instanceof DoubleStatistics) {
                builder.withNanCount(nans);
            }
            return found.hasNonNullValue() && nans == 0
                    ? builder.withMin(found.getMinBytes())
                            .withMax(found.getMaxBytes())
                            .build()
                    : builder.build();
        }

        private void checkIndex(ColumnIndex index, List<Statistics<?>> ofPages) {
            Statistics<?> before = null;
            for (int page = 0; page < ofPages.size(); page++) {
                Statistics<?> found = ofPages.get(page);
                assertEquals(found.getNumNulls(), index.null_counts.get(page));
                assertEquals(!found.hasNonNullValue(), index.null_pages.get(page));
                if (found.hasNonNullValue()) {
                    Statistics<?> stated = Statistics.getBuilderForReading(column.getPrimitiveType())
                            .withMin(bytes(index.min_values.get(page)))
                            .withMax(bytes(index.max_values.get(page)))
                            .build();
                    assertTrue(compareMin(stated, found) <= 0 && compareMax(stated, found) >= 0);
                    if (before != null && index.boundary_order != BoundaryOrder.UNORDERED) {
                        int sign = index.boundary_order == BoundaryOrder.ASCENDING ? 1 : -1;
                        assertFalse(sign * compareMin(stated, before) < 0 || sign * compareMax(stated, before) < 0);
                    }
                    before = stated;
                }
            }
        }

        private int compareMin(Statistics<?> one, Statistics<?> other) {
            return column.getPrimitiveType().comparator().compare(one.genericGetMin(), other.genericGetMin());
        }

        private int compareMax(Statistics<?> one, Statistics<?> other) {
            return column.getPrimitiveType().comparator().compare(one.genericGetMax(), other.genericGetMax());
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
