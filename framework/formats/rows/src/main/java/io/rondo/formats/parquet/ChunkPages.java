package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ValuesType;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;

/** Reads the pages of one column of a row group, one at a time, so that row groups may be larger than the heap. */
final class ChunkPages implements PageReader {
    /** Old writers left the header of the dictionary out of a chunk's size (PARQUET-816). */
    private static final int UNCOUNTED_BYTES = 100;

    private final ColumnChunkMetaData chunk;
    private final InputStream in;
    private final PageCodec codec;
    private final long maxPageBytes;
    private DictionaryPage dictionary;
    private DataPage first;
    private long valuesRead;

    ChunkPages(InputFile file, ColumnChunkMetaData chunk, ColumnDescriptor column) {
        this.chunk = chunk;
        maxPageBytes = Math.min(chunk.getTotalSize(), file.length());
        in = FileStreams.range(
                file, chunk.getStartingPos(), chunk.getStartingPos() + chunk.getTotalSize() + UNCOUNTED_BYTES);
        codec = new PageCodec(chunk.getCodec());
        first = nextDataPage(); // a dictionary lies before it
        requireStartOfRow(first, column);
    }

    /** The library takes any first value for the start of a row, and would shift all lists. */
    static void requireStartOfRow(DataPage first, ColumnDescriptor column) {
        if (first instanceof DataPageV1 page && column.getMaxRepetitionLevel() > 0) {
            var levels = page.getRlEncoding().getValuesReader(column, ValuesType.REPETITION_LEVEL);
            try {
                levels.initFromPage(page.getValueCount(), page.getBytes().toInputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (levels.readInteger() != 0) {
                throw new BadValue("a page is damaged (it begins within a list)")
                        .in(String.join(".", column.getPath()));
            }
        }
    }

    @Override
    public DictionaryPage readDictionaryPage() {
        return dictionary;
    }

    @Override
    public long getTotalValueCount() {
        return chunk.getValueCount();
    }

    @Override
    public DataPage readPage() {
        DataPage page = first != null ? first : nextDataPage();
        first = null;
        return page;
    }

    private DataPage nextDataPage() {
        try {
            while (valuesRead < chunk.getValueCount()) {
                PageHeader header = Util.readPageHeader(in);
                byte[] body = body(header);
                if (header.getType() == PageType.DICTIONARY_PAGE) {
                    var entries = header.getDictionary_page_header();
                    dictionary = new DictionaryPage(
                            codec.decompress(body, header.getUncompressed_page_size()),
                            entries.getNum_values(),
                            encoding(entries.getEncoding()));
                } else if (header.getType() != PageType.INDEX_PAGE) {
                    int length = header.getUncompressed_page_size();
                    DataPage page = header.getType() == PageType.DATA_PAGE
                            ? version1(header.getData_page_header(), body, length)
                            : version2(header.getData_page_header_v2(), body, length);
                    valuesRead += page.getValueCount();
                    if (page.getValueCount() < 0 || valuesRead > chunk.getValueCount()) {
                        throw new IOException("its number of values does not fit its column's");
                    }
                    if (page.getValueCount() > 0) {
                        return page;
                    }
                }
            }
            return null;
        } catch (IOException e) {
            throw new BadValue("a page is damaged (" + e.getMessage() + ")", e)
                    .in(chunk.getPath().toDotString());
        } catch (BadValue e) {
            throw e.in(chunk.getPath().toDotString());
        }
    }

    private byte[] body(PageHeader header) throws IOException {
        if (header.getCompressed_page_size() > maxPageBytes) {
            throw new IOException("it is longer than its column");
        }
        byte[] body = new byte[header.getCompressed_page_size()];
        if (in.readNBytes(body, 0, body.length) < body.length) {
            throw new IOException("it is longer than its column");
        }
        if (header.isSetCrc()) {
            CRC32 checksum = new CRC32();
            checksum.update(body);
            if ((int) checksum.getValue() != header.getCrc()) {
                throw new IOException("its checksum is wrong");
            }
        }
        return body;
    }

    private DataPage version1(DataPageHeader header, byte[] body, int length) throws IOException {
        return new DataPageV1(
                codec.decompress(body, length),
                header.getNum_values(),
                length,
                null,
                encoding(header.getRepetition_level_encoding()),
                encoding(header.getDefinition_level_encoding()),
                encoding(header.getEncoding()));
    }

    /** The levels of these pages are not compressed. */
    private DataPage version2(DataPageHeaderV2 header, byte[] body, int length) throws IOException {
        int repetitions = header.getRepetition_levels_byte_length();
        int levels = repetitions + header.getDefinition_levels_byte_length();
        byte[] values = Arrays.copyOfRange(body, levels, body.length);
        return DataPageV2.uncompressed(
                header.getNum_rows(),
                header.getNum_nulls(),
                header.getNum_values(),
                BytesInput.from(body, 0, repetitions),
                BytesInput.from(body, repetitions, levels - repetitions),
                encoding(header.getEncoding()),
                header.isIs_compressed() ? codec.decompress(values, length - levels) : BytesInput.from(values),
                null);
    }

    private static Encoding encoding(org.apache.parquet.format.Encoding stored) {
        return Encoding.valueOf(stored.name());
    }
}
