package io.rondo.engine.data.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Function1;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.job.JobClassLoader;
import io.rondo.jobs.Point;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Date;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Objects come back from columns, and from chunks of these, as they were. */
class ShapeTest {
    private record Primitives(boolean z, byte b, short s, char c, int i, long l, float f, double d) {}

    private record Boxes(Boolean z, Byte b, Short s, Character c, Integer i, Long l, Float f, Double d) {}

    private record Others(String text, LocalDate day, BigDecimal amount, DayOfWeek weekday, Primitives nested) {}

    private record Listed(long id, List<String> tags) {}

    record Trimmed(String text) {
        Trimmed {
            text = text.trim();
        }
    }

    private static final Primitives SMALLEST = new Primitives(
            false, Byte.MIN_VALUE, Short.MIN_VALUE, '\0', Integer.MIN_VALUE, Long.MIN_VALUE, -0f, Double.NaN);
    private static final Primitives LARGEST = new Primitives(
            true, Byte.MAX_VALUE, Short.MAX_VALUE, '\uffff', Integer.MAX_VALUE, Long.MAX_VALUE, Float.NaN, -0d);

    private static List<Object> throughChunk(Shape shape, Object... values) {
        Column[] columns = shape.allocate(values.length);
        RowSetter setter = shape.setter();
        setter.bind(columns, values.length);
        for (int row = 0; row < values.length; row++) {
            setter.set(row, values[values.length - 1 - row]); // leaves nothing behind for the next value
            setter.set(row, values[row]);
        }
        Schema schema = new Schema(List.of(shape));
        ByteView chunk = new Chunks(schema)
                .encode(columns, IntStream.range(0, values.length).toArray(), 0, values.length);
        ColumnBuffer decoded = new ColumnBuffer(shape.width(), 1);
        new Chunks(schema).decode(new ByteView(chunk.copy()), decoded);
        RowGetter getter = shape.getter();
        getter.bind(decoded.columns());
        List<Object> back = new ArrayList<>();
        for (int row = 0; row < values.length; row++) {
            back.add(getter.get(row));
            assertEquals(values[row] == null, getter.isNull(row));
        }
        return back;
    }

    private static void assertComeBack(Class<?> type, Object... values) {
        assertEquals(Arrays.asList(values), throughChunk(Shape.of(type), values));
    }

    @Test
    void recordsOfAllTypesComeBack() {
        assertTrue(Shape.of(Primitives.class).isRecord());
        assertComeBack(Primitives.class, SMALLEST, null, LARGEST, LARGEST);
        assertComeBack(
                Boxes.class,
                new Boxes(true, (byte) -1, (short) -2, 'é', -3, -4L, -5f, -6d),
                new Boxes(null, null, null, null, null, null, null, null),
                null);
        assertComeBack(
                Others.class,
                new Others("", LocalDate.MIN, new BigDecimal("10.50"), DayOfWeek.SUNDAY, SMALLEST),
                new Others("long".repeat(20), LocalDate.MAX, BigDecimal.ZERO, DayOfWeek.MONDAY, LARGEST),
                new Others("", LocalDate.of(0, 1, 1), null, null, null),
                new Others(null, null, null, null, null));
    }

    @Test
    void singleValuesComeBack() {
        assertComeBack(Long.class, 0L, null, -1L, 1L << 40);
        assertComeBack(String.class, "Aa", "BB", null, "Aa", "BB", "\0");
        Codec<String> bytes = Codecs.value(String.class);
        String half = bytes.decode(bytes.encode("\uD83D"));
        assertEquals(List.of(half, "é", half, "é"), throughChunk(Shape.of(String.class), "\uD83D", "é", "\uD83D", "é"));
        assertComeBack(Void.class, null, null);
    }

    @Test
    void componentsThatAreNotNeededAreLeftOut() {
        Shape first = Shape.of(Listed.class).with(BitSet.valueOf(new long[] {1}));
        assertEquals(List.of(new Listed(7, null)), throughChunk(first, new Listed(7, List.of("a"))));
        assertTrue(first.isImmutable());
        assertFalse(Shape.of(Listed.class).isImmutable());
    }

    record Node(String name, Node next) {}

    @Test
    void anObjectWithoutACodecHasAWeight() {
        Shape shape = Shape.of(Node.class);
        Column[] columns = shape.allocate(1);
        columns[1].set(0, new Node("last", null));
        assertTrue(new Schema(List.of(shape)).weigh(columns, 0, 1) > 40);
    }

    record Stamped(Date time) {}

    @Test
    void anObjectThatItsCodecRefusesHasAWeight() {
        Shape shape = Shape.of(Stamped.class);
        Column[] columns = shape.allocate(1);
        columns[0].set(0, Timestamp.valueOf("2026-01-31 12:00:00.000001"));
        assertTrue(new Schema(List.of(shape)).weigh(columns, 0, 1) > 40);
    }

    @Test
    void aRecordWithCodeOfItsOwnStaysWhole() {
        assertFalse(Shape.of(Trimmed.class).isRecord());
        assertComeBack(Trimmed.class, new Trimmed(" a "), null);
    }

    @Test
    void aRecordOfAJobsClassLoaderIsTakenApart() throws Exception {
        var classes =
                List.of(ShapeTest.class.getProtectionDomain().getCodeSource().getLocation());
        try (JobClassLoader loader = new JobClassLoader(classes, getClass().getClassLoader())) {
            Class<?> type = loader.loadClass(Point.class.getName());
            assertSame(loader, type.getClassLoader());
            assertTrue(Shape.of(type).isRecord());
            assertComeBack(type, type.getConstructor(int.class, int.class).newInstance(1, 2));
        }
    }

    @Test
    void eachFunctionHasOneLoop() {
        Function1<Object, Object> yes = value -> true;
        RowGetter values = Shape.of(Long.class).getter();
        Class<?> loop = FilterLoop.of(yes, values, false).getClass();
        assertSame(
                loop, FilterLoop.of(yes, Shape.of(Long.class).getter(), false).getClass());
        assertNotSame(loop, FilterLoop.of(value -> false, values, false).getClass());
    }
}
