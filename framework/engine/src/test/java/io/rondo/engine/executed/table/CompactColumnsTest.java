package io.rondo.engine.executed.table;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.RowSetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.loop.StateRows;
import io.rondo.engine.recorded.aggregate.DecimalTotal;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompactColumnsTest {
    private static final int ROWS = 100;

    /** With {@code odd}, a few values have no number, and texts repeat. */
    private static Object value(Compact form, Random random, boolean odd) {
        if (random.nextInt(9) == 0) {
            return null;
        }
        boolean unfit = odd && random.nextInt(20) == 0;
        Instant time =
                Instant.ofEpochSecond(random.nextLong() >> 25, random.nextInt(1_000_000) * 1000L + (unfit ? 1 : 0));
        return switch (form) {
            case TEXT ->
                odd ? "é" + random.nextInt(3) : "\0ü".repeat(random.nextInt(3)) + "x".repeat(random.nextInt(300));
            case DECIMAL ->
                BigDecimal.valueOf(random.nextLong() >> (unfit ? 0 : 12), random.nextInt(5) - (unfit ? 2 : 0));
            case INSTANT -> time;
            case DATE_TIME -> LocalDateTime.ofInstant(time, java.time.ZoneOffset.UTC);
        };
    }

    /** A batch in either form. */
    private static Column batch(Compact form, Random random, Object[] values) {
        boolean odd = random.nextInt(4) == 0;
        Arrays.setAll(values, row -> value(form, random, odd));
        Column compact = Column.ofCompact(form, ROWS);
        if (random.nextBoolean() && form.convert(values, Column.ALL_ROWS, 0, ROWS, Column.ALL_ROWS, compact)) {
            return compact;
        }
        Column objects = Column.ofObjects(ROWS);
        System.arraycopy(values, 0, objects.objects, 0, ROWS);
        return objects;
    }

    private static Shape shapeOf(Compact form) {
        return Stream.of(String.class, BigDecimal.class, Instant.class, LocalDateTime.class)
                .filter(type -> Compact.of(type) == form)
                .map(Shape::of)
                .findFirst()
                .orElseThrow();
    }

    private static List<Object> valuesOf(Compact form, ColumnBuffer buffer) {
        RowGetter getter = shapeOf(form).getter();
        getter.bind(buffer.columns());
        return IntStream.range(0, buffer.size()).mapToObj(getter::get).toList();
    }

    @ParameterizedTest
    @EnumSource
    void batchesOfMixedFormsKeepTheirValuesInBuffersAndChunks(Compact form) {
        Random random = new Random(1);
        Schema schema = new Schema(List.of(Shape.NOTHING, shapeOf(form)));
        ColumnBuffer appended = new ColumnBuffer(1, 0);
        ColumnBuffer decoded = new ColumnBuffer(1, 0);
        for (int round = 0; round < 50; round++) {
            List<Object> expected = new ArrayList<>();
            ColumnBuffer table = ColumnBuffer.ofSize(1, 4 * ROWS);
            Chunks chunks = new Chunks(schema);
            while (expected.size() < table.size()) {
                Object[] values = new Object[ROWS];
                Column[] columns = {batch(form, random, values)};
                appended.append(columns, Column.ALL_ROWS, ROWS);
                ByteView chunk = chunks.encode(columns, Column.ALL_ROWS, 0, ROWS);
                chunks.decode(chunk, decoded);
                chunks.decode(chunk, table, expected.size());
                expected.addAll(Arrays.asList(values));
            }
            assertEquals(expected, valuesOf(form, appended));
            assertEquals(expected, valuesOf(form, decoded));
            assertEquals(expected, valuesOf(form, table));
            appended.clear();
            decoded.clear();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCompactColumnWeighsNoLessThanItsObjects(Compact form) {
        Random random = new Random(3);
        Object[] values = new Object[ROWS];
        Arrays.setAll(values, row -> value(form, random, false));
        Column compact = Column.ofCompact(form, ROWS);
        assertTrue(form.convert(values, Column.ALL_ROWS, 0, ROWS, Column.ALL_ROWS, compact));
        Schema schema = new Schema(List.of(shapeOf(form)));
        Column[] objects = {compact.asObjects(Column.ALL_ROWS, ROWS)};
        assertTrue(schema.weigh(new Column[] {compact}, 0, ROWS) >= schema.weigh(objects, 0, ROWS));
    }

    @ParameterizedTest
    @EnumSource
    void rowsThatAreReplacedAgainAndAgainTakeBoundedMemory(Compact form) {
        Random random = new Random(2);
        Object[] values = new Object[ROWS];
        Column first = Column.ofCompact(form, ROWS);
        form.convert(values, Column.ALL_ROWS, 0, ROWS, Column.ALL_ROWS, first);
        ColumnBuffer kept = ColumnBuffer.ofSize(1, ROWS);
        kept.set(new Column[] {first}, Column.ALL_ROWS, Column.ALL_ROWS, ROWS);
        Object[] expected = new Object[ROWS];
        for (int round = 0; round < 300; round++) {
            int count = 1 + random.nextInt(ROWS);
            kept.set(new Column[] {batch(form, random, values)}, Column.ALL_ROWS, Column.ALL_ROWS, count);
            System.arraycopy(values, 0, expected, 0, count);
            assertEquals(Arrays.asList(expected), valuesOf(form, kept));
            assertTrue(form != Compact.TEXT || kept.columns()[0].packed.position < 200_000);
        }
    }

    record Name(String text) {}

    private static final List<String> TEXTS =
            Arrays.asList(null, "", "\0", "\0\0", "\0a", "a", "b", "é", "\uDCFF", "😀", "a long text, and yet short");

    /** Keys from {@link #TEXTS} in either form. In even rounds, none is null or begins with a zero. */
    private static Column[] keys(Shape shape, Random random, int round, Object[] values) {
        int first = round % 2 == 0 ? TEXTS.indexOf("a") : 0;
        Arrays.setAll(values, row -> TEXTS.get(random.nextInt(first, TEXTS.size())));
        Column texts = Column.ofCompact(Compact.TEXT, ROWS);
        Compact.TEXT.convert(values, Column.ALL_ROWS, 0, ROWS, Column.ALL_ROWS, texts);
        return Arrays.copyOf(
                new Column[] {random.nextBoolean() ? texts : texts.asObjects(Column.ALL_ROWS, ROWS)}, shape.width());
    }

    @ParameterizedTest
    @ValueSource(classes = {String.class, Name.class})
    void aTextIsOneKeyInBothForms(Class<?> type) {
        Random random = new Random(4);
        Shape shape = Shape.of(type);
        KeyTable table = ByteKeys.holds(shape) ? new ByteKeys(true) : new ColumnKeys(shape, Column.BATCH_ROWS);
        for (int round = 0; round < 40; round++) {
            List<Object> expected = new ArrayList<>();
            for (int batch = 0; batch < 4; batch++) {
                Object[] values = new Object[ROWS];
                int[] found = new int[Column.BATCH_ROWS];
                table.add(keys(shape, random, round, values), Column.ALL_ROWS, 5 * batch + 1, found);
                for (int row = 0; row <= 5 * batch; row++) {
                    if (!expected.contains(values[row])) {
                        expected.add(values[row]);
                    }
                    assertEquals(expected.indexOf(values[row]), found[row]);
                }
            }
            Column known = table.range(0, table.size())[0];
            assertEquals(
                    expected,
                    IntStream.range(0, table.size())
                            .mapToObj(row -> known.get(row, String.class))
                            .toList());
            table.clear();
        }
    }

    @Test
    void aTextHasOneHashInBothForms() {
        Column texts = Column.ofCompact(Compact.TEXT, TEXTS.size());
        Compact.TEXT.convert(TEXTS.toArray(), Column.ALL_ROWS, 0, TEXTS.size(), Column.ALL_ROWS, texts);
        for (KeyHashes function : List.of(KeyHashes.SHARED, KeyHashes.QUICK, KeyHashes.THOROUGH)) {
            long[][] hashes = new long[2][TEXTS.size()];
            Column[] forms = {texts, texts.asObjects(Column.ALL_ROWS, TEXTS.size())};
            for (int form = 0; form < forms.length; form++) {
                function.hash(
                        Shape.of(String.class),
                        new Column[] {forms[form]},
                        Column.ALL_ROWS,
                        TEXTS.size(),
                        hashes[form]);
            }
            assertArrayEquals(hashes[0], hashes[1]);
        }
    }

    @Test
    void decimalsAreAddedInPlaceOnlyWhereTheSumStaysExact() {
        Shape shape = Shape.of(DecimalTotal.class);
        StateRows words = new StateRows(List.of(shape));
        StateRows.State totals = words.add(shape);
        List<DecimalTotal> before = Arrays.asList(
                new DecimalTotal(2, 150, 2, BigDecimal.TEN),
                null,
                new DecimalTotal(1, 150, 3, null),
                new DecimalTotal(1, Long.MAX_VALUE - 24, 2, null),
                new DecimalTotal(1, 150, 2, null));
        int count = before.size();
        words.reset(count, 0, count);
        Arrays.stream(totals.columns())
                .filter(column -> column.capacity() == 0)
                .forEach(column -> column.resize(count));
        RowSetter setter = totals.setter();
        setter.bind(totals.columns(), count);
        Column decimals = Column.ofCompact(Compact.DECIMAL, count);
        for (int row = 0; row < count; row++) {
            setter.set(row, row == 1 ? new DecimalTotal(0, 0, 0, null) : before.get(row));
            decimals.setNumber(row, Compact.decimal(25, 2));
        }
        decimals.setNull(4);
        totals.columns()[shape.width() - 1].numbers[1] = 1; // as in a new group, the total is null

        AtomicInteger begun = new AtomicInteger();
        DecimalSums sums = new DecimalSums(totals, begun::incrementAndGet);
        int left = sums.add(decimals, Column.ALL_ROWS, Column.ALL_ROWS, count);

        assertArrayEquals(new int[] {2, 3}, Arrays.copyOf(sums.otherRows, left));
        RowGetter getter = totals.getter();
        getter.bind(totals.columns());
        assertEquals(new DecimalTotal(3, 175, 2, BigDecimal.TEN), getter.get(0));
        assertEquals(new DecimalTotal(1, 25, 2, null), getter.get(1));
        assertEquals(1, begun.get());
        assertEquals(
                before.subList(2, count),
                IntStream.range(2, count).mapToObj(getter::get).toList());

        Column[] sent = shape.allocate(count);
        RowSetter sender = shape.setter();
        sender.bind(sent, count);
        IntStream.range(0, count).forEach(row -> sender.set(row, before.get(row)));
        left = sums.addTotals(sent, Column.ALL_ROWS, new int[] {1, 1, 1, 1, 1}, count);

        assertArrayEquals(new int[] {0, 2, 3}, Arrays.copyOf(sums.otherRows, left));
        assertEquals(new DecimalTotal(2, 175, 2, null), getter.get(1));
    }
}
