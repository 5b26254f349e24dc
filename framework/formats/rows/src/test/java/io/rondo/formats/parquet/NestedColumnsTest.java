package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.column.values.ValuesWriter;
import org.apache.parquet.column.values.deltastrings.DeltaByteArrayWriter;
import org.apache.parquet.column.values.factory.ValuesWriterFactory;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;

/** Records, lists and maps within each other, as parquet-java writes them. */
class NestedColumnsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    private static final MessageType SCHEMA = MessageTypeParser.parseMessageType("""
            message m {
              optional group items (LIST) { repeated group list { optional group element {
                optional binary name (STRING);
                required int64 count;
                repeated boolean flags;
                optional group unread { repeated int32 bare; }
              } } }
              optional group tags (MAP) { repeated group key_value {
                required binary key (STRING);
                optional group value (LIST) { repeated group list { optional double element; } }
              } }
              optional group place { optional binary city (STRING); optional group inner { required int32 zip; } }
            }""");

    record Unread(
            @io.rondo.formats.row.Column(optional = true) String absent) {}

    record Item(long count, List<Boolean> flags, String name, Unread unread) {}

    record Inner(int zip) {}

    record Place(String city, Inner inner) {}

    record Order(List<Item> items, Map<String, List<Double>> tags, Place place) {}

    @Test
    void randomFilesGiveTheirValuesWhicheverRowsAreAskedFor() {
        for (long seed = SEED; seed < SEED + Integer.getInteger("rondo.rounds", 6); seed++) {
            try {
                check(new Random(new Random(seed).nextLong()));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("-Drondo.seed=" + seed, e);
            }
        }
    }

    record Line(String name, int count, Double price, LocalDate day) {}

    record Basket(List<Line> lines, List<Long> numbers, Line first) {}

    @Test
    void listsOfFlatRecordsCrossRunsAndPages() throws Exception {
        Random random = new Random(SEED);
        Supplier<Line> line = () -> random.nextInt(9) == 0
                ? null
                : new Line(
                        random.nextBoolean() ? null : "n" + random.nextInt(50),
                        random.nextInt(),
                        random.nextBoolean() ? null : random.nextDouble(),
                        LocalDate.ofEpochDay(random.nextInt(9)));
        List<Basket> baskets = new ArrayList<>();
        for (int i = 0; i < 9000; i++) {
            baskets.add(new Basket(
                    random.nextInt(9) == 0
                            ? null
                            : Stream.generate(line)
                                    .limit(i == 77 ? 3000 : random.nextInt(7))
                                    .toList(),
                    Stream.generate(() -> random.nextBoolean() ? null : (Long) random.nextLong())
                            .limit(random.nextInt(3))
                            .toList(),
                    line.get()));
        }
        MemoryFile file = MemoryFile.of(Parquet.rows("out"), Basket.class, baskets);
        for (double share : new double[] {0.3, 0.7, 1}) {
            assertSomeRows(file, Basket.class, baskets, share, random);
        }
    }

    @Test
    void aBadElementAmongManyListsNamesItsRow() throws Exception {
        record Wide(Long count) {}
        record Narrow(int count) {}
        record Stored(List<Wide> lines) {}
        record Wanted(List<Narrow> lines) {}
        for (Long bad : Arrays.asList(null, Long.MAX_VALUE)) {
            List<Stored> rows =
                    new ArrayList<>(Collections.nCopies(100, new Stored(List.of(new Wide(1L), new Wide(2L)))));
            rows.set(41, new Stored(List.of(new Wide(1L), new Wide(bad))));
            MemoryFile file = MemoryFile.of(Parquet.rows("out"), Stored.class, rows);
            String message = assertThrows(IOException.class, () -> file.rows(Parquet.rows("in", Wanted.class)))
                    .getMessage();
            assertTrue(message.contains("row 42") && message.contains("lines.count"), message);
        }
    }

    private static void check(Random random) throws Exception {
        var draw = new Draw(random, new double[] {0, 0.02, 0.3, 0.9}[random.nextInt(4)], 1 << random.nextInt(16));
        List<Group> stored = new ArrayList<>();
        List<Order> expected = new ArrayList<>();
        for (int left = 1 + random.nextInt(3000); left > 0; left--) {
            Group row = new SimpleGroup(SCHEMA);
            stored.add(row);
            expected.add(draw.order(row));
        }
        var properties = ParquetProperties.builder()
                .withWriterVersion(random.nextBoolean() ? WriterVersion.PARQUET_1_0 : WriterVersion.PARQUET_2_0)
                .withPageRowCountLimit(1 + random.nextInt(random.nextBoolean() ? 50 : 4000))
                .withMinRowCountForPageSizeCheck(1 + random.nextInt(50))
                .withValuesWriterFactory(new RandomFile.Encodings(random))
                .build();
        var file = new MemoryFile("random", LibraryWriter.file(SCHEMA, properties, stored));

        assertEquals(expected, file.rows(Parquet.rows("in", Order.class)));
        for (double share : new double[] {0.002, 0.1, 0.7}) {
            assertSomeRows(file, Order.class, expected, share, random);
        }
    }

    private static <R extends Record> void assertSomeRows(
            MemoryFile file, Class<R> rowClass, List<R> expected, double share, Random random) throws Exception {
        RowType<R> type = RowType.of(rowClass);
        BitSet all = new BitSet();
        all.set(0, type.fields().size());
        var slice = new FileSlice("file:/random", "", 0, file.length(), file.length(), List.of());
        try (var reader = Parquet.rows("in", rowClass).format().open(file, slice)) {
            BatchReader batches = (BatchReader) reader;
            batches.select(all);
            int[] rows = new int[Column.BATCH_ROWS];
            for (int count = batches.nextBatch(rows); count >= 0; count = batches.nextBatch(rows)) {
                for (int field = 0; field < type.fields().size(); field++) {
                    int[] asked = Arrays.stream(rows, 0, count)
                            .filter(row -> random.nextDouble() < share)
                            .toArray();
                    Column column = batches.column(field, asked, asked.length);
                    for (int row : asked) {
                        assertEquals(
                                type.get(expected.get((int) batches.key(row)), field),
                                column.get(row, type.classOf(field)));
                    }
                }
            }
        }
    }

    /** Each method adds random values to a group, and returns what they are read as. */
    private record Draw(Random random, double nulls, int distinct) {
        Order order(Group row) {
            return new Order(
                    optional(row, "items", items -> list(items, each -> optional(each, "element", this::item))),
                    optional(row, "tags", this::tags),
                    optional(
                            row,
                            "place",
                            place -> new Place(text(place, "city"), optional(place, "inner", inner -> {
                                int zip = random.nextInt(distinct);
                                inner.add("zip", zip);
                                return new Inner(zip);
                            }))));
        }

        private Item item(Group item) {
            long count = random.nextInt(distinct);
            item.add("count", count);
            List<Boolean> flags = new ArrayList<>();
            for (int left = random.nextInt(3); left > 0; left--) {
                flags.add(random.nextBoolean());
                item.add("flags", flags.get(flags.size() - 1));
            }
            return new Item(count, flags, text(item, "name"), optional(item, "unread", unread -> {
                IntStream.range(0, random.nextInt(4)).forEach(i -> unread.add("bare", i));
                return new Unread(null);
            }));
        }

        private Map<String, List<Double>> tags(Group tags) {
            Map<String, List<Double>> map = new LinkedHashMap<>();
            for (int left = random.nextInt(4); left > 0; left--) {
                String key = "key " + random.nextInt(distinct);
                Group entry = tags.addGroup(0).append("key", key);
                map.put(key, optional(entry, "value", value -> list(value, this::number)));
            }
            return map;
        }

        private Double number(Group parent) {
            if (random.nextDouble() < nulls) {
                return null;
            }
            double number = random.nextInt(distinct) / 3.0;
            parent.add(0, number);
            return number;
        }

        private String text(Group parent, String name) {
            if (random.nextDouble() < nulls) {
                return null;
            }
            String text = "tëxt " + random.nextInt(distinct);
            parent.add(name, text);
            return text;
        }

        private <T> T optional(Group parent, String name, Function<Group, T> content) {
            return random.nextDouble() < nulls ? null : content.apply(parent.addGroup(name));
        }

        private <T> List<T> list(Group list, Function<Group, T> element) {
            List<T> elements = new ArrayList<>();
            for (int left = random.nextInt(random.nextInt(500) == 0 ? 2500 : 4); left > 0; left--) {
                elements.add(element.apply(list.addGroup(0)));
            }
            return elements;
        }
    }

    @Test
    void membersWhoseListsDifferInLengthAreRefused() throws IOException {
        record Pair(int a, int b) {}
        record Pairs(List<Pair> x) {}
        byte[] bytes = RandomFile.write(
                MessageTypeParser.parseMessageType(
                        "message m { repeated group x { required int32 a; required int32 b; } }"),
                List.of(new Object[] {List.of(1, 2), List.of(1)}, new Object[] {List.of(3), List.of(2, 3)}),
                ParquetProperties.builder().build(),
                CompressionCodecName.UNCOMPRESSED,
                2);
        new MemoryFile("uneven", bytes)
                .assertRefused(
                        Parquet.rows("in", Pairs.class), "at row 1: in column x.b, a page is damaged (its lists");
    }

    @Test
    void onlyThePagesOfOldWritersMayShareBytesWithThoseBeforeThem() throws Exception {
        record Names(String flat, List<String> listed) {}
        List<Names> expected = IntStream.range(0, 2500)
                .mapToObj(i -> new Names("name " + i, List.of("first " + i, "first name " + i)))
                .toList();
        byte[] bytes = RandomFile.write(
                MessageTypeParser.parseMessageType(
                        "message m { required binary flat (STRING); repeated binary listed (STRING); }"),
                expected.stream()
                        .map(row -> new Object[] {
                            utf8(row.flat),
                            row.listed.stream().map(NestedColumnsTest::utf8).toList()
                        })
                        .toList(),
                ParquetProperties.builder()
                        .withPageRowCountLimit(100)
                        .withValuesWriterFactory(new DependentPages())
                        .build(),
                CompressionCodecName.UNCOMPRESSED,
                1500);
        String version = org.apache.parquet.Version.VERSION_NUMBER;
        var old = new MemoryFile(
                "old",
                new String(bytes, StandardCharsets.ISO_8859_1)
                        .replace("version " + version, "version 1.6." + "1".repeat(version.length() - 4))
                        .getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(expected, old.rows(Parquet.rows("in", Names.class)));
        assertSomeRows(old, Names.class, expected, 0.004, new Random(1));
        record Listed(List<String> listed) {}
        new MemoryFile("new", bytes).assertRefused(Parquet.rows("in", Listed.class), "a value shares more bytes");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Writes as parquet-mr did before 1.8 (PARQUET-246): it remembers the last value of a page. */
    private static final class DependentPages implements ValuesWriterFactory {
        @Override
        public void initialize(ParquetProperties properties) {}

        @Override
        public ValuesWriter newValuesWriter(ColumnDescriptor column) {
            return new DeltaByteArrayWriter(64, 1 << 20, new HeapByteBufferAllocator()) {
                @Override
                public void reset() {
                    try {
                        var previous = DeltaByteArrayWriter.class.getDeclaredField("previous");
                        previous.setAccessible(true);
                        Object last = previous.get(this);
                        super.reset();
                        previous.set(this, last);
                    } catch (ReflectiveOperationException e) {
                        throw new LinkageError("the library has changed", e);
                    }
                }
            };
        }
    }
}
