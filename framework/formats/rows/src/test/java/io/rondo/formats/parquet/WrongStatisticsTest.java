package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Function1;
import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.batch.SkippingReader;
import io.rondo.engine.planned.analysis.FilterRanges;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;

/** No row is lost to the statistics that widespread writers are known to get wrong. */
class WrongStatisticsTest {
    private static final String RIGHT_WRITER = "parquet-cpp-arrow version 12.0.0";

    record Price(BigDecimal value) {}

    record Name(String value) {}

    record Whole(Long value) {}

    record Real(Double value) {}

    /** One row group of one column, whose footer has the given writer and statistics. */
    private static byte[] file(String writer, String column, Statistics statistics, Object... values)
            throws IOException {
        return file(writer, true, column, statistics, values);
    }

    private static byte[] file(
            String writer, boolean namesOrders, String column, Statistics statistics, Object... values)
            throws IOException {
        byte[] right = RandomFile.write(
                MessageTypeParser.parseMessageType("message m { optional " + column + "; }"),
                Stream.of(values).map(value -> new Object[] {value}).toList(),
                ParquetProperties.builder().build(),
                CompressionCodecName.UNCOMPRESSED,
                values.length);
        int end = right.length - 2 * Integer.BYTES;
        int start = end - ByteBuffer.wrap(right).order(ByteOrder.LITTLE_ENDIAN).getInt(end);
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(right, start, end - start));
        footer.setCreated_by(writer);
        footer.setColumn_ordersIsSet(namesOrders);
        footer.row_groups.get(0).columns.get(0).meta_data.setStatistics(statistics);

        var out = new ByteArrayOutputStream();
        out.write(right, 0, start);
        Util.writeFileMetaData(footer, out);
        out.write(littleEndian(Integer.BYTES).putInt(out.size() - start).array());
        out.write(utf8("PAR1"));
        return out.toByteArray();
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] digits(int number) {
        return ByteBuffer.allocate(Short.BYTES).putShort((short) number).array();
    }

    private static byte[] real(double number) {
        return littleEndian(Double.BYTES).putDouble(number).array();
    }

    private static Statistics between(byte[] min, byte[] max) {
        return new Statistics().setMin_value(min).setMax_value(max).setNull_count(0);
    }

    /** A filter and a condition of the same meaning must find that many rows. */
    private static <R extends Record> void assertFinds(
            int expected, byte[] file, Class<R> type, Function1<R, Boolean> filter, Where condition) throws Exception {
        FileSlice slice = new FileSlice("file:/a", "", 0, file.length, file.length, List.of());
        for (var input : List.of(Parquet.rows("a", type), Parquet.rows("a", type, condition))) {
            int found = 0;
            try (var reader = input.format().open(new MemoryFile("a", file), slice)) {
                ((SkippingReader) reader).skipOutside(FilterRanges.of(filter, type));
                while (reader.next()) {
                    found += filter.apply(reader.value()) ? 1 : 0;
                }
            }
            assertEquals(expected, found, input.format().name());
        }
    }

    private static void assertFindsPrice(int expected, String writer, int min, int max, int wanted) throws Exception {
        BigDecimal price = BigDecimal.valueOf(wanted);
        assertFinds(
                expected,
                file(
                        writer,
                        "fixed_len_byte_array(2) value (DECIMAL(4,0))",
                        between(digits(min), digits(max)),
                        digits(min),
                        digits(max),
                        digits(wanted)),
                Price.class,
                row -> row.value().compareTo(price) == 0,
                Where.equalTo("value", price));
    }

    @Test
    void decimalsThatWereComparedAsBytesAreRead() throws Exception {
        assertFindsPrice(1, "parquet-cpp version 1.5.1-SNAPSHOT", 200, 300, 100); // as signed bytes
        assertFindsPrice(1, "Polars", 1, 20, -5); // the bounds of pages as unsigned ones
        assertFindsPrice(0, RIGHT_WRITER, 200, 300, 100);
    }

    private static byte[] names(String writer) throws IOException {
        return file(writer, "binary value (STRING)", between(utf8("a"), utf8("b")), utf8("a"), null, utf8("z"));
    }

    @Test
    void textThatMayComeFromADictionaryOfAnOldArrowIsRead() throws Exception {
        for (String writer : List.of("parquet-cpp-arrow version 5.0.0", "parquet-cpp-arrow version 10.0.1")) {
            assertFinds(1, names(writer), Name.class, row -> row.value() == null, Where.isNull("value"));
            assertFinds(1, names(writer), Name.class, row -> "z".equals(row.value()), Where.equalTo("value", "z"));
        }
        assertFinds(0, names(RIGHT_WRITER), Name.class, row -> "z".equals(row.value()), Where.equalTo("value", "z"));
    }

    @Test
    void theOlderBoundsOfDoublesMayLackAPageThatBeginsWithNaN() throws Exception {
        Statistics old = new Statistics().setMin(real(1)).setMax(real(2)).setNull_count(0);
        byte[] file = file("parquet-mr version 1.8.3 (build a)", "double value", old, 1.0, 2.0, Double.NaN, 9.0);
        assertFinds(1, file, Real.class, row -> row.value() == 9, Where.equalTo("value", 9.0));
    }

    @Test
    void withoutColumnOrdersOnlyKnownWritersAreBelieved() throws Exception {
        byte[] one = littleEndian(Long.BYTES).putLong(1).array();
        byte[] two = littleEndian(Long.BYTES).putLong(2).array();
        for (Statistics wrong : List.of(
                between(one, two),
                between(one, one),
                new Statistics().setMin(one).setMax(two))) {
            for (String writer : new String[] {"Parquet.Net version 6.1.0 (build 0)", "Polars", null, "DuckDB"}) {
                assertFinds(
                        "DuckDB".equals(writer) ? 0 : 1,
                        file(writer, false, "int64 value", wrong.setNull_count(0), 1000L, 2000L),
                        Whole.class,
                        row -> row.value() == 2000,
                        Where.equalTo("value", 2000L));
            }
        }
    }
}
