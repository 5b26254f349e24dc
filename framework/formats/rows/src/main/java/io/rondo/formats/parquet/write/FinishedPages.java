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
    static final int DATA_PAGE = 0;
    static final int DICTIONARY_PAGE = 2;

    static final int PLAIN = 0;
    static final int PLAIN_DICTIONARY = 2;
    static final int RLE = 3;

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

    WrittenChunk writeTo(OutputStream out, ChunkStatistics statistics) throws IOException {
        if (dictionary != null) {
            dictionary.writeTo(out);
        }
        for (Page page : pages) {
            page.writeTo(out);
        }
        return new WrittenChunk(
                dictionary == null ? 0 : dictionary.length(),
                pages.stream().map(Page::length).toList(),
                pages.stream().map(Page::firstRow).toList(),
                pagesOfIds,
                entries,
                statistics.ofChunk(leaf.physical()),
                statistics.columnIndex(leaf.physical()),
                storedBytes,
                plainBytes);
    }
}
