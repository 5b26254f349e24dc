package io.rondo.formats.parquet.write;

import static io.rondo.formats.parquet.write.FinishedPages.DATA_PAGE;
import static io.rondo.formats.parquet.write.FinishedPages.DICTIONARY_PAGE;
import static io.rondo.formats.parquet.write.FinishedPages.PLAIN;
import static io.rondo.formats.parquet.write.FinishedPages.PLAIN_DICTIONARY;
import static io.rondo.formats.parquet.write.FinishedPages.RLE;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What the end of the file needs to know of a chunk, wherever that lies. The arrays are structures in Thrift's encoding.
 *
 * @param dictionaryBytes the length of the dictionary's page, which comes first; 0 without one
 * @param pageBytes the length of each page of data
 * @param firstRows the row of the group with which each of these begins
 * @param columnIndex empty if it has none
 * @param storedBytes the length in the file
 * @param plainBytes what that would be without compression
 */
@SuppressWarnings("ArrayRecordComponent")
record WrittenChunk(
        int dictionaryBytes,
        List<Integer> pageBytes,
        List<Integer> firstRows,
        int pagesOfIds,
        long entries,
        byte[] statistics,
        byte[] columnIndex,
        long storedBytes,
        long plainBytes) {

    /** For the notes of a piece, which last only as long as their job. */
    void write(DataOutputStream out) throws IOException {
        out.writeInt(dictionaryBytes);
        for (List<Integer> numbers : List.of(pageBytes, firstRows)) {
            out.writeInt(numbers.size());
            for (int number : numbers) {
                out.writeInt(number);
            }
        }
        out.writeInt(pagesOfIds);
        out.writeLong(entries);
        for (byte[] bytes : List.of(statistics, columnIndex)) {
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        out.writeLong(storedBytes);
        out.writeLong(plainBytes);
    }

    static WrittenChunk read(DataInputStream in) throws IOException {
        return new WrittenChunk(
                in.readInt(),
                readNumbers(in),
                readNumbers(in),
                in.readInt(),
                in.readLong(),
                in.readNBytes(in.readInt()),
                in.readNBytes(in.readInt()),
                in.readLong(),
                in.readLong());
    }

    private static List<Integer> readNumbers(DataInputStream in) throws IOException {
        List<Integer> numbers = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            numbers.add(in.readInt());
        }
        return numbers;
    }

    /** The structure OffsetIndex, for a chunk at this position of the file. */
    byte[] offsetIndex(long start) {
        ThriftOutput offsets = new ThriftOutput().list(1, ThriftOutput.STRUCT, pageBytes.size());
        long position = start + dictionaryBytes;
        for (int page = 0; page < pageBytes.size(); page++) {
            offsets.begin(ThriftOutput.ELEMENT)
                    .i64(1, position)
                    .i32(2, pageBytes.get(page))
                    .i64(3, firstRows.get(page))
                    .end();
            position += pageBytes.get(page);
        }
        return offsets.finish();
    }

    /** The structure ColumnMetaData. */
    byte[] metadata(Leaf leaf, int codec, long start) {
        int plainPages = pageBytes.size() - pagesOfIds;
        int dictionaries = Integer.signum(dictionaryBytes);
        int kindsOfData = dictionaries + Integer.signum(plainPages);
        ThriftOutput out = new ThriftOutput().i32(1, leaf.physical().code);
        out.list(2, ThriftOutput.I32, 1 + kindsOfData).i32(ThriftOutput.ELEMENT, RLE);
        if (dictionaries > 0) {
            out.i32(ThriftOutput.ELEMENT, PLAIN_DICTIONARY);
        }
        if (plainPages > 0) {
            out.i32(ThriftOutput.ELEMENT, PLAIN);
        }
        out.list(3, ThriftOutput.BINARY, leaf.path().size());
        for (String name : leaf.path()) {
            out.text(ThriftOutput.ELEMENT, name);
        }
        out.i32(4, codec).i64(5, entries).i64(6, plainBytes).i64(7, storedBytes);
        out.i64(9, start + dictionaryBytes);
        if (dictionaries > 0) {
            out.i64(11, start);
        }
        out.struct(12, statistics);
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
