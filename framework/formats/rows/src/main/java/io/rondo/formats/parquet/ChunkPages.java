package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ValuesType;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.PageType;

/** Gives the library the pages of one column of a row group. */
final class ChunkPages implements PageReader {
    private final Footer.Chunk chunk;
    private final Pages pages;
    private final String path;
    private DictionaryPage dictionary;
    private DataPage first;

    ChunkPages(InputFile file, Footer.Chunk chunk, ColumnDescriptor column) {
        this.chunk = chunk;
        path = String.join(".", column.getPath());
        pages = new Pages(file);
        pages.open(chunk);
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
        return chunk.values;
    }

    @Override
    public DataPage readPage() {
        DataPage page = first != null ? first : nextDataPage();
        first = null;
        return page;
    }

    private DataPage nextDataPage() {
        try {
            while (pages.next()) {
                byte[] body = pages.body(new byte[0]);
                if (pages.type != PageType.DICTIONARY_PAGE) {
                    return pages.type == PageType.DATA_PAGE ? version1(body) : version2(body);
                }
                dictionary = new DictionaryPage(
                        BytesInput.from(body, 0, pages.length), pages.values, encoding(pages.encoding));
            }
            return null;
        } catch (IOException | RuntimeException e) {
            throw Pages.damaged(e, path);
        }
    }

    private DataPage version1(byte[] body) {
        return new DataPageV1(
                BytesInput.from(body, 0, pages.length),
                pages.values,
                pages.length,
                null,
                encoding(pages.repetitionEncoding),
                encoding(pages.definitionEncoding),
                encoding(pages.encoding));
    }

    private DataPage version2(byte[] body) {
        int levels = pages.valuesEnd();
        return DataPageV2.uncompressed(
                pages.rows,
                pages.nulls,
                pages.values,
                BytesInput.from(body, levels, pages.repetitionBytes),
                BytesInput.from(body, levels + pages.repetitionBytes, pages.definitionBytes),
                encoding(pages.encoding),
                BytesInput.from(body, 0, levels),
                null);
    }

    private static Encoding encoding(org.apache.parquet.format.Encoding stored) {
        return Encoding.valueOf(stored.name());
    }
}
