package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.RecordWriter;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.formats.file.RowOutput;
import io.rondo.formats.parquet.LibraryReader;
import io.rondo.formats.parquet.ParquetEncoding;
import io.rondo.formats.row.RowType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.parquet.column.EncodingStats;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How writers take batches, and what the Parquet writer makes of them. */
class BatchWritingTest {
    record Sale(long id, Double price, String item, String note, LocalDate day) {}

    private static final class Bytes extends ByteArrayOutputStream implements OutputFile {}

    private final Bytes file = new Bytes();

    private RecordWriter<Object, Record> open(Format format) throws IOException {
        return format.output().format().forValues(Sale.class).open(file);
    }

    private static void writeBatch(RecordWriter<?, ?> writer, List<Sale> sales, int... rows) throws IOException {
        RowType<Sale> type = RowType.of(Sale.class);
        Column[] columns = new Column[type.fields().size()];
        for (int field = 0; field < columns.length; field++) {
            columns[field] = Column.of(type.classOf(field), sales.size());
            for (int row = 0; row < sales.size(); row++) {
                columns[field].set(row, type.get(sales.get(row), field));
            }
            if (type.classOf(field) == String.class && (rows.length + field) % 2 == 0) {
                Column compact = Column.ofCompact(Compact.TEXT, sales.size());
                Compact.TEXT.convert(columns[field].objects, rows, 0, rows.length, rows, compact);
                columns[field] = compact;
            }
        }
        ((BatchWriter) writer).write(columns, rows, rows.length);
    }

    @ParameterizedTest
    @EnumSource
    void batchesAndRecordsGiveTheFileOfRecordsAlone(Format format) throws IOException {
        List<Sale> sales = IntStream.range(0, 600)
                .mapToObj(i ->
                        new Sale(i, i % 7 == 0 ? null : i / 4.0, "item " + i % 5, "n" + i, LocalDate.ofEpochDay(i)))
                .toList();
        Random random = new Random(Long.getLong("rondo.seed", System.nanoTime()));
        try (var writer = open(format)) {
            for (int done = 0; done < sales.size(); ) {
                writer.write(null, sales.get(done++));
                int end = Math.min(sales.size(), done + random.nextInt(100));
                writeBatch(writer, sales, IntStream.range(done, end).toArray());
                done = end;
            }
        }
        assertEquals(sales, new MemoryFile("part", file.toByteArray()).rows(format.input(Sale.class)));
        if (format != Format.AVRO) { // its files have a random marker
            assertArrayEquals(MemoryFile.of(format.output(), Sale.class, sales).bytes, file.toByteArray());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "AVRO", "PARQUET"})
    void theFirstBadRowIsNamedAndTheFileFails(Format format) throws IOException {
        List<Sale> sales = List.of(
                new Sale(0, 1.0, "\uD800 is left out", "", null),
                new Sale(1, 1.0, "", "", null),
                new Sale(2, 1.0, "", "\uDC80", null),
                new Sale(3, 1.0, "\uD800", "", null));
        var writer = open(format);
        var refusal = assertThrows(IllegalArgumentException.class, () -> writeBatch(writer, sales, 1, 2, 3));
        assertTrue(refusal.getMessage().contains("in column note"), refusal.getMessage());
        assertEquals(2, ((BatchWriter) writer).refusedRow());
        assertThrows(IllegalStateException.class, writer::close);
    }

    @Test
    void parquetPagesAndRowGroupsEndAtTheSameRowsWhateverTheBatches() throws IOException {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        List<Sale> sales = IntStream.range(0, 70_000)
                .mapToObj(i -> new Sale(
                        i < 30_000 ? i % 40 - 20 : i % 40 * 1024L,
                        i % 7 == 0 ? null : i / 4.0,
                        i % 9 == 0 ? null : "\0".repeat(i % 20) + "é".repeat(i % 3),
                        i + "ß,".repeat(i > 45_000 ? random.nextInt(60) : 0),
                        null))
                .toList();
        var format = new RowOutput(new ParquetEncoding("none", 3_000_000)).forValues(Sale.class);
        Bytes singly = new Bytes();
        try (var batches = format.open(file);
                var records = format.open(singly)) {
            for (int from = 0, to; from < sales.size(); from = to) {
                to = Math.min(sales.size(), from + 1 + random.nextInt(Column.BATCH_ROWS));
                writeBatch(
                        batches,
                        sales.subList(from, to),
                        IntStream.range(0, to - from).toArray());
            }
            for (Sale sale : sales) {
                records.write(null, sale);
            }
        }
        assertArrayEquals(singly.toByteArray(), file.toByteArray(), "seed " + seed);
        assertEquals(sales, new MemoryFile("part", file.toByteArray()).rows(Parquet.rows("in", Sale.class)));
    }

    @Test
    void plainTextThatIsNoUnicodeIsRefusedAsBytesToo() throws IOException {
        var writer = open(Format.PARQUET);
        for (int i = 0; i < 20_000; i++) {
            writer.write(null, new Sale(i, null, "" + i, null, null));
        }
        List<Sale> sales = List.of(new Sale(0, null, "é", null, null), new Sale(1, null, "\uDC80", null, null));
        assertThrows(IllegalArgumentException.class, () -> writeBatch(writer, sales, 0, 1));
        assertEquals(1, ((BatchWriter) writer).refusedRow());
    }

    @Test
    void theCodesOfAReadersDictionaryHoldOnlyForThatDictionary() throws IOException {
        record Name(String name) {}
        List<Name> expected = new ArrayList<>();
        try (var writer = Parquet.rows("out").format().forValues(Name.class).open(file)) {
            for (String[] names : new String[][] {{"a", "b", "a"}, {"b", "c", "b"}}) {
                Column column = Column.ofCompact(Compact.TEXT, names.length);
                Compact.TEXT.convert(names, Column.ALL_ROWS, 0, names.length, Column.ALL_ROWS, column);
                column.codes = new long[] {0, 1, 0};
                column.strings = new String[2];
                ((BatchWriter) writer).write(new Column[] {column}, Column.ALL_ROWS, names.length);
                Arrays.stream(names).map(Name::new).forEach(expected::add);
            }
        }
        assertEquals(expected, new MemoryFile("part", file.toByteArray()).rows(Parquet.rows("in", Name.class)));
    }

    @Test
    void batchesNeedTheClassOfTheRows() throws IOException {
        assertFalse(Csv.rows("out").format().forValues(Object.class).open(file) instanceof BatchWriter);
    }

    @Test
    void aCallerMayUseItsArraysAndListsAgain() throws IOException {
        @SuppressWarnings("ArrayRecordComponent")
        record Reused(byte[] bytes, List<Integer> list) {}
        Reused row = new Reused(new byte[] {1}, new ArrayList<>(List.of(1)));
        try (var writer = Parquet.rows("out").format().forValues(Reused.class).open(file)) {
            writer.write(null, row);
            row.bytes[0] = 2;
            row.list.clear();
        }
        Reused read = new MemoryFile("part", file.toByteArray())
                .rows(Parquet.rows("in", Reused.class))
                .get(0);
        assertArrayEquals(new byte[] {1}, read.bytes);
        assertEquals(List.of(1), read.list);
    }

    @Test
    void aParquetDictionaryIsUsedWhileItPaysAndFits() throws IOException {
        record Row(long sortedKey, int few, String unique, String fewAtFirst) {}
        List<Row> rows = IntStream.range(0, 42_000)
                .mapToObj(i -> new Row(i / 4, i % 50, "" + i, i < 20_000 ? "a" + i % 2 : "é".repeat(40) + i))
                .toList();
        var read = new LibraryReader(MemoryFile.of(Parquet.rows("out"), Row.class, rows).bytes);
        assertEquals(
                List.of("plain", "ids", "plain", "ids plain"),
                read.footer.getBlocks().get(0).getColumns().stream()
                        .map(chunk -> kindsOfPages(chunk.getEncodingStats()))
                        .toList());
        assertEquals(
                rows,
                read.rows.stream()
                        .map(row -> new Row(
                                row.getLong(0, 0), row.getInteger(1, 0), row.getString(2, 0), row.getString(3, 0)))
                        .toList());
    }

    private static String kindsOfPages(EncodingStats pages) {
        return ((pages.hasDictionaryEncodedPages() ? "ids" : "")
                        + (pages.hasNonDictionaryEncodedPages() ? " plain" : ""))
                .strip();
    }

    @Test
    void largeRowsEndTheirParquetRowGroupWithinABatch() throws IOException {
        List<Sale> sales = IntStream.range(0, 200)
                .mapToObj(i -> new Sale(i, null, i + "x".repeat(i < 100 ? 0 : 1000), null, null))
                .toList();
        try (var writer = new RowOutput(new ParquetEncoding("none", 20_000))
                .forValues(Sale.class)
                .open(file)) {
            writeBatch(writer, sales, IntStream.range(0, sales.size()).toArray());
        }
        for (BlockMetaData group : new LibraryReader(file.toByteArray()).footer.getBlocks()) {
            assertTrue(group.getCompressedSize() < 40_000, group.toString());
        }
    }

    @Test
    void parquetColumnsHaveLogicalTypes() throws IOException {
        record Typed(
                byte tiny,
                Short small,
                AllFormatsTest.Scalars scalars,
                AllFormatsTest.Times times,
                List<Boolean> list,
                Map<String, float[]> map) {}
        assertEquals(
                MessageTypeParser.parseMessageType("""
                        message Typed {
                          required int32 tiny (INTEGER(8,true));
                          optional int32 small (INTEGER(16,true));
                          optional group scalars {
                            optional int64 count;
                            optional binary text (STRING);
                            optional binary constant (STRING);
                            optional int32 price (DECIMAL(9,2));
                            optional binary exact (DECIMAL(38,18));
                            optional binary huge (DECIMAL(38,0));
                            optional binary id (STRING);
                          }
                          optional group times {
                            optional int32 day (DATE);
                            optional int64 time (TIME(MICROS,false));
                            optional int64 instant (TIMESTAMP(MICROS,true));
                            optional int64 local (TIMESTAMP(MICROS,false));
                            optional binary offset (STRING);
                            optional binary zoned (STRING);
                            optional binary duration (STRING);
                            optional binary month (STRING);
                          }
                          optional group list (LIST) { repeated group list { optional boolean element; } }
                          optional group map (MAP) {
                            repeated group key_value {
                              required binary key (STRING);
                              optional group value (LIST) { repeated group list { required float element; } }
                            }
                          }
                        }""").toString(),
                new LibraryReader(MemoryFile.of(Parquet.rows("out"), Typed.class, List.of()).bytes)
                        .schema
                        .toString()
                        // The parser gives floats the total order of IEEE 754, which older readers do not know.
                        .replace(" columnorder(TYPE_DEFINED_ORDER)", ""));
    }
}
