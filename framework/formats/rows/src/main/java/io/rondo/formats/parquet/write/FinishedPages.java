package io.rondo.formats.parquet.write;

import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** The compressed pages of a chunk, which wait for the end of their row group. */
final class FinishedPages {
    private static final int DATA_PAGE = 0;
    private static final int DICTIONARY_PAGE = 2;

    private static final int PLAIN = 0;
    private static final int PLAIN_DICTIONARY = 2;
    private static final int RLE = 3;

    @SuppressWarnings("ArrayRecordComponent")
    private record Page(byte[] header, List<ByteBuffer> body, int length, int firstRow) {
        void writeTo(OutputStream out) throws IOException {
            out.write(header);
            for (ByteBuffer part : body) {
                out.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
            }
        }
    }

    private final Leaf leaf;
    private final PageCompressor compressor;
    private final List<Page> pages = new ArrayList<>();
    /** Null if the chunk has none. */
    private Page dictionary;

    private int pagesOfIds;
    private long entries;
    private long storedBytes;
    private long plainBytes;

    FinishedPages(Leaf leaf, PageCompressor compressor) {
        this.leaf = leaf;
        this.compressor = compressor;
    }

    long storedBytes() {
        return storedBytes;
    }

    long entries() {
        return entries;
    }

    /** @param count the number of values and nulls */
    void addData(ByteOutput content, int count, boolean ofIds, int firstRow) throws IOException {
        ThriftOutput details = new ThriftOutput()
                .i32(1, count)
                .i32(2, ofIds ? PLAIN_DICTIONARY : PLAIN)
                .i32(3, RLE)
                .i32(4, RLE);
        pages.add(page(DATA_PAGE, details, content, firstRow));
        pagesOfIds += ofIds ? 1 : 0;
        entries += count;
    }

    void addDictionary(ByteOutput content, int count) throws IOException {
        dictionary = page(DICTIONARY_PAGE, new ThriftOutput().i32(1, count).i32(2, PLAIN_DICTIONARY), content, 0);
    }

    private Page page(int type, ThriftOutput details, ByteOutput content, int firstRow) throws IOException {
        List<ByteBuffer> body = compressor.compress(content);
        CRC32 checksum = new CRC32();
        int length = 0;
        for (ByteBuffer part : body) {
            checksum.update(part.duplicate());
            length += part.remaining();
        }
        byte[] header = new ThriftOutput()
                .i32(1, type)
                .i32(2, content.position)
                .i32(3, length)
                .i32(4, (int) checksum.getValue())
                .struct(type == DATA_PAGE ? 5 : 7, details.finish())
                .finish();
        storedBytes += header.length + length;
        plainBytes += header.length + content.position;
        return new Page(header, body, header.length + length, firstRow);
    }

    /** @param start the position in the file */
    WrittenChunk writeTo(OutputStream out, long start, ChunkStatistics statistics) throws IOException {
        long position = start;
        if (dictionary != null) {
            dictionary.writeTo(out);
            position += dictionary.length();
        }
        byte[] metadata = metadata(start, position, statistics);
        ThriftOutput offsets = new ThriftOutput().list(1, ThriftOutput.STRUCT, pages.size());
        for (Page page : pages) {
            page.writeTo(out);
            offsets.begin(ThriftOutput.ELEMENT)
                    .i64(1, position)
                    .i32(2, page.length())
                    .i64(3, page.firstRow)
                    .end();
            position += page.length();
        }
        return new WrittenChunk(
                metadata, statistics.columnIndex(leaf.physical()), offsets.finish(), storedBytes, plainBytes);
    }

    /** The structure ColumnMetaData. */
    private byte[] metadata(long start, long firstDataPage, ChunkStatistics statistics) {
        int plainPages = pages.size() - pagesOfIds;
        int dictionaries = dictionary == null ? 0 : 1;
        int kindsOfData = dictionaries + Integer.signum(plainPages);
        ThriftOutput out = new ThriftOutput().i32(1, leaf.physical().code);
        out.list(2, ThriftOutput.I32, 1 + kindsOfData).i32(ThriftOutput.ELEMENT, RLE);
        if (dictionary != null) {
            out.i32(ThriftOutput.ELEMENT, PLAIN_DICTIONARY);
        }
        if (plainPages > 0) {
            out.i32(ThriftOutput.ELEMENT, PLAIN);
        }
        out.list(3, ThriftOutput.BINARY, leaf.path().size());
        for (String name : leaf.path()) {
            out.text(ThriftOutput.ELEMENT, name);
        }
        out.i32(4, compressor.codec).i64(5, entries).i64(6, plainBytes).i64(7, storedBytes);
        out.i64(9, firstDataPage);
        if (dictionary != null) {
            out.i64(11, start);
        }
        out.struct(12, statistics.ofChunk(leaf.physical()));
        out.list(13, ThriftOutput.STRUCT, dictionaries + kindsOfData);
        countPages(out, DICTIONARY_PAGE, PLAIN_DICTIONARY, dictionaries);
        countPages(out, DATA_PAGE, PLAIN_DICTIONARY, pagesOfIds);
        countPages(out, DATA_PAGE, PLAIN, plainPages);
        return out.finish();
    }

    private static void countPages(ThriftOutput out, int type, int encoding, int count) {
        if (count > 0) {
            out.begin(ThriftOutput.ELEMENT)
                    .i32(1, type)
                    .i32(2, encoding)
                    .i32(3, count)
                    .end();
        }
    }
}
