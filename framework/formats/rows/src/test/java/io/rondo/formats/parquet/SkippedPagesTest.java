package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Function1;
import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.batch.SkippingReader;
import io.rondo.engine.planned.analysis.FilterRanges;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnIndex;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.OffsetIndex;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;

/** The pages that a chunk's index rules out are left out, unless the index may be wrong. */
class SkippedPagesTest {
    private static final Function1<Row, Boolean> BY_ID = row -> row.id() >= 250 && row.id() < 260;
    private static final Function1<Row, Boolean> BY_NAME = row -> "n1255".equals(row.name());

    record Row(Long id, String name) {}

    record Strict(long id, String name) {}

    record Tagged(Long id, List<String> tags) {}

    /** The keys of the rows that a filter accepts, and the number of skipped rows. */
    private record Result(List<Long> keys, long skipped) {}

    private static <R extends Record> Result read(byte[] file, Class<R> type, Function1<R, Boolean> filter)
            throws Exception {
        return read(file, new ParquetInput<>(type, Where.ALL), type, filter);
    }

    private static <R> Result read(byte[] file, ParquetInput<R> input, Class<R> type, Function1<R, Boolean> filter)
            throws Exception {
        List<Long> keys = new ArrayList<>();
        FileSlice slice = new FileSlice("file:/a", "", 0, file.length, file.length, List.of());
        try (var reader = input.open(new MemoryFile("a", file), slice)) {
            ((SkippingReader) reader).skipOutside(FilterRanges.of(filter, type));
            long skipped = ((SkippingReader) reader).skippedRows();
            long read = 0;
            for (; reader.next(); read++) {
                if (filter.apply(reader.value())) {
                    keys.add(reader.key());
                }
            }
            assertEquals(read + skipped, ((RejectingReader) reader).rows());
            return new Result(keys, skipped);
        }
    }

    private static Result result(long from, long to, long skipped) {
        return new Result(LongStream.range(from, to).boxed().toList(), skipped);
    }

    /** One row group of 1,000 rows, in pages of 100. */
    private static byte[] file(String columns, IntFunction<Object[]> rows) throws IOException {
        return RandomFile.write(
                MessageTypeParser.parseMessageType("message m {" + columns + "}"),
                IntStream.range(0, 1000).mapToObj(rows).toList(),
                ParquetProperties.builder()
                        .withPageRowCountLimit(100)
                        .withDictionaryEncoding(false)
                        .build(),
                CompressionCodecName.UNCOMPRESSED,
                1000);
    }

    private static byte[] file(IntFunction<Long> ids) throws IOException {
        return file("optional int64 id; optional binary name (STRING);", row ->
                new Object[] {ids.apply(row), utf8("n" + (1000 + row))});
    }

    private static byte[] file() throws IOException {
        return file(row -> (long) row);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The footer, and the index of the first column. */
    private record Parts(FileMetaData footer, ColumnChunk chunk, ColumnIndex bounds, OffsetIndex offsets) {}

    private static byte[] changed(byte[] file, Consumer<Parts> change) throws IOException {
        int end = file.length - 2 * Integer.BYTES;
        int start = end - ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(end);
        FileMetaData footer = Util.readFileMetaData(from(file, start));
        ColumnChunk chunk = footer.row_groups.get(0).columns.get(0);
        Parts parts = new Parts(
                footer,
                chunk,
                Util.readColumnIndex(from(file, chunk.column_index_offset)),
                Util.readOffsetIndex(from(file, chunk.offset_index_offset)));
        chunk.setColumn_index_offset(0);
        change.accept(parts);
        var out = new ByteArrayOutputStream();
        out.write(file, 0, start);
        Util.writeColumnIndex(parts.bounds, out);
        chunk.setColumn_index_offset(chunk.column_index_offset + start).setColumn_index_length(out.size() - start);
        chunk.setOffset_index_offset(out.size());
        Util.writeOffsetIndex(parts.offsets, out);
        int footerStart = out.size();
        chunk.setOffset_index_length(footerStart - (int) chunk.offset_index_offset);
        Util.writeFileMetaData(footer, out);
        out.write(ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(out.size() - footerStart)
                .array());
        out.write(utf8("PAR1"));
        return out.toByteArray();
    }

    private static InputStream from(byte[] file, long start) {
        return new ByteArrayInputStream(file, (int) start, file.length);
    }

    @Test
    void onlyPagesThatMayHaveAcceptedRowsAreRead() throws Exception {
        assertEquals(result(250, 260, 900), read(file(), Row.class, BY_ID));
        assertEquals(result(255, 256, 900), read(file(), Row.class, BY_NAME));
        assertEquals(
                new Result(List.of(0L, 999L), 800),
                read(file(), Row.class, row -> row.id() == 0 || "n1999".equals(row.name())));
        assertEquals(result(0, 0, 1000), read(file(), Row.class, row -> row.id() == 0 && "n1999".equals(row.name())));
        assertEquals(
                result(300, 401, 800),
                read(file(row -> row >= 300 && row <= 400 ? null : 1L), Row.class, row -> row.id() == null));
    }

    @Test
    void theOtherPagesAreNotDecodedInAnyColumn() throws Exception {
        byte[] file = file();
        file[new String(file, StandardCharsets.ISO_8859_1).indexOf("n1150")] ^= 1;
        assertEquals(result(250, 260, 900), read(file, Row.class, BY_ID));
        String message = assertThrows(IOException.class, () -> read(file, Row.class, row -> row.id() == 120))
                .getMessage();
        assertTrue(message.contains("at row 101: in column name, a page is damaged"), message);
    }

    @Test
    void aTablesDeletedRowsAreNeitherReadNorCountedAsSkipped() throws Exception {
        BitSet deleted = new BitSet();
        deleted.set(190, 253);
        deleted.set(999);
        List<TableColumn> columns = List.of(
                new TableColumn(1, "id", List.of("id"), null, List.of()),
                new TableColumn(2, "name", List.of("name"), null, List.of()));
        var input = new ParquetInput<>(Row.class, Where.ALL).through(new TableView(columns, true, deleted));
        assertEquals(result(253, 260, 889), read(file(), input, Row.class, BY_ID));
    }

    @Test
    void listsStayWithTheirRows() throws Exception {
        byte[] file = file("optional int64 id; repeated binary tags (STRING);", row ->
                new Object[] {(long) row, Collections.nCopies(row % 3, utf8("t" + row))});
        assertEquals(
                result(551, 552, 900),
                read(file, Tagged.class, row -> row.id() == 551 && row.tags().equals(List.of("t551", "t551"))));
    }

    @Test
    void ownFilesAreSkippedByPagesThatEndAtOtherRowsInEachColumn() throws Exception {
        byte[] file = MemoryFile.of(
                        Parquet.rows("a"),
                        Row.class,
                        LongStream.range(0, 50_000)
                                .mapToObj(id -> new Row(id, (100_000 + id) + "x".repeat(100)))
                                .toList())
                .bytes;
        assertEquals(result(250, 260, 30_000), read(file, Row.class, BY_ID));
        Result both =
                read(file, Row.class, row -> row.id() < 20_000 && row.name().compareTo("119990") > 0);
        assertEquals(result(19_990, 20_000, 0).keys, both.keys);
        assertTrue(both.skipped > 40_000, both.toString());
    }

    @Test
    void aGroupThatMayHaveABadRowIsReadWhole() throws Exception {
        assertEquals(result(5, 6, 900), read(file(), Strict.class, row -> row.id() == 5));
        byte[] file = file(row -> row == 777 ? null : (Long) (long) row);
        String message = assertThrows(IOException.class, () -> read(file, Strict.class, row -> row.id() == 5))
                .getMessage();
        assertTrue(message.contains("at row 778"), message);
    }

    @Test
    void aDamagedIndexMeansThatAllIsRead() throws Exception {
        assertEquals(result(250, 260, 900), read(changed(file(), parts -> {}), Row.class, BY_ID));
        List<Consumer<Parts>> damages = List.of(
                parts -> parts.chunk.setColumn_index_offset(1L << 40),
                parts -> parts.chunk.setColumn_index_offset(-100_000),
                parts -> parts.chunk.setColumn_index_offset(3),
                parts -> parts.bounds.min_values.remove(0),
                parts -> parts.bounds.null_counts.remove(0),
                parts -> parts.bounds.null_counts.set(2, -1L),
                parts -> parts.bounds.null_counts.set(2, 7L),
                parts -> parts.bounds.null_pages.set(2, true),
                parts -> parts.offsets.page_locations.remove(9),
                parts -> parts.offsets.page_locations.get(0).setFirst_row_index(1),
                parts -> parts.offsets.page_locations.get(3).setFirst_row_index(200),
                parts -> parts.offsets.page_locations.get(9).setFirst_row_index(1000),
                parts -> parts.offsets.page_locations.get(4).setOffset(4));
        for (int i = 0; i < damages.size(); i++) {
            assertEquals(result(250, 260, 0), read(changed(file(), damages.get(i)), Row.class, BY_ID), "damage " + i);
        }
    }

    @Test
    void aPageOfNullsThatNoCountConfirmsIsRead() throws Exception {
        byte[] file = changed(file(), parts -> {
            parts.bounds.unsetNull_counts();
            parts.bounds.null_pages.set(2, true);
        });
        assertEquals(result(255, 256, 900), read(file, Row.class, row -> row.id() != null && row.id() == 255));
    }

    @Test
    void theIndexesOfErringWritersAndUnknownOrdersAreIgnored() throws Exception {
        byte[] arrow = changed(file(), parts -> parts.footer.setCreated_by("parquet-cpp-arrow version 11.0.0"));
        assertEquals(result(255, 256, 0), read(arrow, Row.class, BY_NAME));
        byte[] newer = file();
        String orders = "\u001c\0\0\u001c\0\0";
        newer[new String(newer, StandardCharsets.ISO_8859_1).lastIndexOf(orders)] = 0x7c;
        assertEquals(result(250, 260, 0), read(newer, Row.class, BY_ID));
    }
}
