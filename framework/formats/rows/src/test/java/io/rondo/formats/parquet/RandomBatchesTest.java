package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.RowType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files of random types, encodings, pages and nulls give their values, whichever rows are asked for. */
class RandomBatchesTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    private static final int BILLION = 1_000_000_000;

    record Wide(
            Boolean flag,
            Integer small,
            Long whole,
            Float single,
            Double real,
            String text,
            BigDecimal price,
            LocalDate day,
            Instant time,
            UUID id,
            List<Integer> marks) {}

    /** A way to store a component: its type with % for the name, and both forms of the value for a random number. */
    private record Form(String component, String type, LongFunction<Object> stored, LongFunction<Object> read) {}

    private static final List<Form> FORMS = List.of(
            new Form("flag", "boolean %", n -> n % 2 == 0, n -> n % 2 == 0),
            new Form("small", "int32 %", n -> (int) n, n -> (int) n),
            new Form("small", "int64 %", n -> (long) (int) n, n -> (int) n),
            new Form("whole", "int64 %", n -> n, n -> n),
            new Form("whole", "int32 % (UINT_32)", n -> (int) n, n -> n & 0xFFFF_FFFFL),
            new Form("whole", "binary % (STRING)", n -> utf8("" + n), n -> n),
            new Form("single", "float %", n -> n / 8f, n -> n / 8f),
            new Form("real", "double %", n -> n / 3.0, n -> n / 3.0),
            new Form("real", "float %", n -> n / 3f, n -> (double) (n / 3f)),
            new Form("real", "int64 %", n -> n, n -> (double) n),
            new Form(
                    "real",
                    "int64 % (DECIMAL(18,7))",
                    n -> n,
                    n -> BigDecimal.valueOf(n, 7).doubleValue()),
            new Form("text", "binary % (STRING)", n -> utf8(text(n)), RandomBatchesTest::text),
            new Form("text", "int64 %", n -> n, n -> "" + n),
            new Form(
                    "price",
                    "int32 % (DECIMAL(9,2))",
                    n -> (int) (n % BILLION),
                    n -> BigDecimal.valueOf(n % BILLION, 2)),
            new Form("price", "binary % (DECIMAL(38,3))", n -> wide(n).toByteArray(), n -> new BigDecimal(wide(n), 3)),
            new Form(
                    "price",
                    "fixed_len_byte_array(16) % (DECIMAL(38,1))",
                    n -> pair(n >> 63, n),
                    n -> BigDecimal.valueOf(n, 1)),
            new Form("day", "int32 % (DATE)", n -> (int) (n % BILLION), n -> LocalDate.ofEpochDay(n % BILLION)),
            new Form("time", "int64 % (TIMESTAMP(MILLIS,true))", n -> n, Instant::ofEpochMilli),
            new Form("time", "int64 % (TIMESTAMP(NANOS,false))", n -> n, Instant.EPOCH::plusNanos),
            new Form("time", "int96 %", RandomBatchesTest::int96, Instant.EPOCH::plusNanos),
            new Form("id", "fixed_len_byte_array(16) % (UUID)", n -> pair(7, n), n -> new UUID(7, n)),
            new Form("marks", "int32 %", RandomBatchesTest::marks, RandomBatchesTest::marks));

    private static final RowType<Wide> TYPE = RowType.of(Wide.class);

    @Test
    void aFewFiles() throws Exception {
        check(3);
    }

    @Test
    @Tag("full")
    void manyFiles() throws Exception {
        check(Integer.getInteger("rondo.rounds", Boolean.getBoolean("rondo.long") ? 100 : 25));
    }

    private static void check(int files) {
        for (long seed = SEED; seed < SEED + files; seed++) {
            try {
                check(new Random(new Random(seed).nextLong()));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("-Drondo.seed=" + seed, e);
            }
        }
    }

    private static void check(Random random) throws Exception {
        int fields = TYPE.fields().size();
        int size = 1 + random.nextInt(3000);
        Object[][] stored = new Object[size][fields];
        Object[][] expected = new Object[size][fields];
        StringBuilder schema = new StringBuilder("message m {");
        List<Integer> order = new ArrayList<>(IntStream.range(0, fields).boxed().toList());
        Collections.shuffle(order, random);
        for (int position = 0; position < fields; position++) {
            int field = order.get(position);
            String name = TYPE.fields().get(field).name();
            List<Form> forms =
                    FORMS.stream().filter(form -> form.component.equals(name)).toList();
            Form form = forms.get(random.nextInt(forms.size()));
            String repetition = name.equals("marks") ? "repeated" : random.nextInt(4) == 0 ? "required" : "optional";
            schema.append(repetition + " " + form.type.replace("%", name) + ";");
            double nulls = repetition.equals("optional") ? new double[] {0, 0.001, 0.3, 0.99, 1}[random.nextInt(5)] : 0;
            int bits = 1 + random.nextInt(random.nextBoolean() ? 12 : 64);
            for (int row = 0; row < size; ) {
                long number = random.nextLong() >> Long.SIZE - bits;
                boolean present = random.nextDouble() >= nulls;
                for (int end = Math.min(size, row + 1 + (random.nextInt(50) == 0 ? random.nextInt(99) : 0));
                        row < end;
                        row++) {
                    stored[row][position] = present ? form.stored.apply(number) : null;
                    expected[row][field] = present ? form.read.apply(number) : null;
                }
            }
        }
        var file = new MemoryFile(
                "random",
                RandomFile.write(MessageTypeParser.parseMessageType(schema + "}"), Arrays.asList(stored), random));

        assertEquals(Arrays.stream(expected).map(TYPE::create).toList(), file.rows(Parquet.rows("in", Wide.class)));
        for (int round = 0; round < 4; round++) {
            assertEquals(size, compareBatches(file, Where.ALL, expected, random));
        }
        for (int field = 0; field < TYPE.fieldOf("id"); field++) {
            compareCondition(file, field, expected, random);
        }
        int limit = random.nextInt(99) - 49;
        assertEquals(
                Arrays.stream(expected)
                        .filter(row -> row[1] != null && (Integer) row[1] < limit || row[5] == null)
                        .count(),
                compareBatches(file, Where.lessThan("small", limit).or(Where.isNull("text")), expected, random));
    }

    /** Statistics of any type skip no row group with a row that meets the condition. */
    @SuppressWarnings("unchecked")
    private static void compareCondition(MemoryFile file, int field, Object[][] expected, Random random)
            throws Exception {
        var bound = (Comparable<Object>) expected[random.nextInt(expected.length)][field];
        if (bound != null) {
            String name = TYPE.fields().get(field).name();
            int sign = random.nextInt(3) - 1;
            Where condition = sign < 0
                    ? Where.greaterThan(name, bound)
                    : sign > 0 ? Where.lessThan(name, bound) : Where.equalTo(name, bound);
            assertEquals(
                    Arrays.stream(expected)
                            .filter(row -> row[field] != null && Integer.signum(bound.compareTo(row[field])) == sign)
                            .count(),
                    compareBatches(file, condition, expected, random),
                    condition.toString());
        }
    }

    /** Asks for random rows of random columns, and returns the number of all rows. */
    private static long compareBatches(MemoryFile file, Where condition, Object[][] expected, Random random)
            throws Exception {
        BitSet selected = BitSet.valueOf(new long[] {random.nextLong()})
                .get(0, TYPE.fields().size());
        var slice = new FileSlice("file:/random", "", 0, file.length(), file.length(), List.of());
        long all = 0;
        try (var reader = Parquet.rows("in", Wide.class, condition).format().open(file, slice)) {
            BatchReader batches = (BatchReader) reader;
            batches.select(selected);
            int[] rows = new int[Column.BATCH_ROWS];
            for (int count = batches.nextBatch(rows); count >= 0; count = batches.nextBatch(rows)) {
                all += count;
                for (int field : selected.stream().toArray()) {
                    double share = new double[] {0, 0.003, 0.1, 0.6, 1}[random.nextInt(5)];
                    int[] asked = Arrays.stream(rows, 0, count)
                            .filter(row -> random.nextDouble() < share)
                            .toArray();
                    Column column = batches.column(field, asked, asked.length);
                    for (int row : asked) {
                        assertEquals(expected[(int) batches.key(row)][field], column.get(row, TYPE.classOf(field)));
                    }
                }
            }
        }
        return all;
    }

    private static String text(long n) {
        return n == 0 ? "" : "prefix ".repeat((int) (n & 3)) + (n % 5 == 0 ? "ë" : "") + n;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static BigInteger wide(long n) {
        return BigInteger.valueOf(n).shiftLeft((int) (n & 31));
    }

    private static byte[] pair(long high, long low) {
        return ByteBuffer.allocate(16).putLong(high).putLong(low).array();
    }

    private static byte[] int96(long nanos) {
        long day = 86_400_000_000_000L;
        return ByteBuffer.allocate(12)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(Math.floorMod(nanos, day))
                .putInt((int) (Math.floorDiv(nanos, day) + 2_440_588))
                .array();
    }

    private static List<Integer> marks(long n) {
        return IntStream.range(0, (int) (n & 3)).mapToObj(i -> (int) n + i).toList();
    }
}
