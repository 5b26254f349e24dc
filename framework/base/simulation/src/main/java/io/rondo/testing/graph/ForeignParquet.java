package io.rondo.testing.graph;

import io.rondo.testing.graph.Values.Sale;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Writes sales without their sizes as other writers of Parquet may: in small row groups and pages, and with the
 * statistics of any age. The numbers of fields and constants are those of parquet.thrift.
 */
final class ForeignParquet {
    static final int SCALE = 2;

    private static final int INT32 = 1;
    private static final int INT64 = 2;
    private static final int DOUBLE = 5;
    private static final int BYTE_ARRAY = 6;
    private static final int UTF8 = 0;
    private static final int DECIMAL = 5;
    private static final int DATE = 6;
    private static final int TIMESTAMP_MILLIS = 9;
    private static final int PLAIN = 0;
    private static final int RLE = 3;
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

    private enum Writer {
        /** Its bounds leave NaN out. */
        WITH_INDEXES("parquet-cpp-arrow version 17.0.0"),
        WITHOUT_INDEXES("DuckDB"),
        WITHOUT_STATISTICS("parquet-mr version 1.13.1 (build a)"),
        /** It has only the older fields, takes bytes as signed, and misses a page that begins with NaN. */
        OLD("parquet-mr version 1.8.3 (build a)"),
        /** It sees only the first of some texts. */
        ERRING("parquet-cpp-arrow version 10.0.1");

        private final String createdBy;

        Writer(String createdBy) {
            this.createdBy = createdBy;
        }
    }

    /** @param meaning its ConvertedType, or null */
    private record Column(String name, int type, Integer meaning, boolean optional, Function<Sale, Object> value) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("id", INT64, null, false, Sale::id),
            new Column("shop", BYTE_ARRAY, UTF8, true, Sale::shop),
            new Column("quantity", INT32, null, true, Sale::quantity),
            new Column("weight", DOUBLE, null, false, Sale::weight),
            new Column("price", INT64, DECIMAL, true, Sale::price),
            new Column("day", INT32, DATE, true, Sale::day),
            new Column("time", INT64, TIMESTAMP_MILLIS, false, Sale::time));

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final SplittableRandom random;
    private final Writer writer;

    private ForeignParquet(SplittableRandom random) {
        this.random = random;
        writer = random.nextInt(3) == 0 ? Writer.WITH_INDEXES : Writer.values()[random.nextInt(Writer.values().length)];
    }

    static byte[] of(List<Sale> sales, SplittableRandom random) {
        return new ForeignParquet(random).file(sales);
    }

    private byte[] file(List<Sale> sales) {
        out.writeBytes(MAGIC);
        List<ThriftStruct> groups = new ArrayList<>();
        for (List<Sale> rows : cut(sales)) {
            int start = out.size();
            List<ThriftStruct> chunks = new ArrayList<>();
            COLUMNS.forEach(column ->
                    chunks.add(chunk(column, rows.stream().map(column.value).toList())));
            groups.add(new ThriftStruct()
                    .with(1, chunks)
                    .with(2, (long) out.size() - start)
                    .with(3, (long) rows.size()));
        }
        List<ThriftStruct> schema =
                new ArrayList<>(List.of(new ThriftStruct().with(4, "sale").with(5, COLUMNS.size())));
        for (Column column : COLUMNS) {
            ThriftStruct element = new ThriftStruct()
                    .with(1, column.type)
                    .with(3, column.optional ? 1 : 0)
                    .with(4, column.name)
                    .with(6, column.meaning);
            schema.add(
                    Objects.equals(column.meaning, DECIMAL)
                            ? element.with(7, SCALE).with(8, 18)
                            : element);
        }
        var orders = Collections.nCopies(COLUMNS.size(), new ThriftStruct().with(1, new ThriftStruct()));
        byte[] footer = new ThriftStruct()
                .with(1, 1)
                .with(2, schema)
                .with(3, (long) sales.size())
                .with(4, groups)
                .with(6, writer.createdBy)
                .with(7, writer == Writer.OLD ? null : orders)
                .bytes();
        out.writeBytes(footer);
        out.writeBytes(stored(footer.length));
        out.writeBytes(MAGIC);
        return out.toByteArray();
    }

    /** Into up to eight parts. */
    private <T> List<List<T>> cut(List<T> all) {
        List<List<T>> parts = new ArrayList<>();
        int size = 1 + all.size() / random.nextInt(1, 9);
        for (int start = 0; start < all.size(); start += size) {
            parts.add(all.subList(start, Math.min(all.size(), start + size)));
        }
        return parts;
    }

    /** Writes the pages and their indexes, and returns the ColumnChunk. */
    private ThriftStruct chunk(Column column, List<Object> values) {
        long start = out.size();
        List<List<Object>> pages = cut(values);
        List<ThriftStruct> locations = new ArrayList<>();
        long firstRow = 0;
        for (List<Object> page : pages) {
            int at = out.size();
            writePage(column, page);
            locations.add(new ThriftStruct()
                    .with(1, (long) at)
                    .with(2, out.size() - at)
                    .with(3, firstRow));
            firstRow += page.size();
        }
        ThriftStruct metadata = new ThriftStruct()
                .with(1, column.type)
                .with(2, List.of(PLAIN, RLE))
                .with(3, List.of(column.name))
                .with(4, 0)
                .with(5, (long) values.size())
                .with(6, out.size() - start)
                .with(7, out.size() - start)
                .with(9, start)
                .with(12, statistics(pages));
        ThriftStruct chunk = new ThriftStruct().with(2, 0L).with(3, metadata);
        if (writer == Writer.WITH_INDEXES || writer == Writer.ERRING) {
            writeIndex(chunk, 4, new ThriftStruct().with(1, locations));
            writeIndex(
                    chunk,
                    6,
                    columnIndex(
                            pages.stream().map(page -> bounds(List.of(page))).toList()));
        }
        return chunk;
    }

    private void writePage(Column column, List<Object> values) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (column.optional) { // each level is a run of one
            body.writeBytes(stored(2 * values.size()));
            values.forEach(value -> body.writeBytes(new byte[] {2, (byte) (value == null ? 0 : 1)}));
        }
        for (Object value : values) {
            if (value instanceof String) {
                body.writeBytes(stored(stored(value).length));
            }
            body.writeBytes(stored(value));
        }
        ThriftStruct details = new ThriftStruct()
                .with(1, values.size())
                .with(2, PLAIN)
                .with(3, RLE)
                .with(4, RLE);
        out.writeBytes(new ThriftStruct()
                .with(1, 0)
                .with(2, body.size())
                .with(3, body.size())
                .with(5, details)
                .bytes());
        out.writeBytes(body.toByteArray());
    }

    private void writeIndex(ThriftStruct chunk, int field, ThriftStruct index) {
        byte[] bytes = index.bytes();
        chunk.with(field, (long) out.size()).with(field + 1, bytes.length);
        out.writeBytes(bytes);
    }

    /** @param min null, like {@code max}, if the writer has seen no value */
    private record Bounds(Object min, Object max, long nulls) {}

    private Bounds bounds(List<List<Object>> pages) {
        List<Object> seen = new ArrayList<>();
        long nulls = 0;
        for (List<Object> page : pages) {
            nulls += Collections.frequency(page, null);
            if (writer != Writer.OLD || !Objects.equals(page.get(0), Double.NaN)) {
                page.stream()
                        .filter(value -> value != null && !value.equals(Double.NaN))
                        .forEach(seen::add);
            }
        }
        if (seen.isEmpty()) {
            return new Bounds(null, null, nulls);
        }
        boolean text = seen.get(0) instanceof String;
        if (text && writer == Writer.ERRING) {
            return new Bounds(seen.get(0), seen.get(0), 0);
        }
        Comparator<Object> order =
                text && writer == Writer.OLD ? (a, b) -> Arrays.compare(stored(a), stored(b)) : Values::compare;
        return new Bounds(Collections.min(seen, order), Collections.max(seen, order), nulls);
    }

    private ThriftStruct statistics(List<List<Object>> pages) {
        if (writer == Writer.WITHOUT_STATISTICS) {
            return null;
        }
        Bounds bounds = bounds(pages);
        ThriftStruct statistics = new ThriftStruct().with(3, bounds.nulls);
        int field = writer == Writer.OLD ? 1 : 5;
        return bounds.min == null
                ? statistics
                : statistics.with(field, stored(bounds.max)).with(field + 1, stored(bounds.min));
    }

    /** It calls a page of NaN alone one of nulls, which its count then contradicts. */
    private static ThriftStruct columnIndex(List<Bounds> pages) {
        return new ThriftStruct()
                .with(1, pages.stream().map(page -> page.min == null).toList())
                .with(2, pages.stream().map(page -> stored(page.min)).toList())
                .with(3, pages.stream().map(page -> stored(page.max)).toList())
                .with(4, 0)
                .with(5, pages.stream().map(Bounds::nulls).toList());
    }

    private static byte[] stored(Object value) {
        if (value == null || value instanceof String) {
            return Objects.toString(value, "").getBytes(StandardCharsets.UTF_8);
        } else if (value instanceof LocalDate day) {
            return stored((int) day.toEpochDay());
        } else if (value instanceof Instant time) {
            return stored(time.toEpochMilli());
        } else if (value instanceof BigDecimal decimal) {
            return stored(decimal.unscaledValue().longValue());
        } else if (value instanceof Double real) {
            return stored(Double.doubleToLongBits(real));
        }
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return Arrays.copyOf(
                bytes.putLong(((Number) value).longValue()).array(),
                value instanceof Integer ? Integer.BYTES : Long.BYTES);
    }
}
