package io.rondo.formats.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ValueTextTest {
    @Test
    void wholeNumbersHaveJavasText() {
        for (long power = 1; power > 0; power = power > Long.MAX_VALUE / 10 ? 0 : 10 * power) {
            for (long number : new long[] {power - 1, power, -power, Long.MIN_VALUE, Long.MAX_VALUE}) {
                assertEquals(Long.toString(number), text(out -> ValueText.writeLong(number, out)));
            }
        }
    }

    @Test
    void decimalsAndTimesHaveTheTextOfTheirType() {
        Random random = random();
        for (int i = 0; i < 2000; i++) {
            long number = random.nextLong() >> random.nextInt(Long.SIZE);
            int nanos = random.nextInt(10) * (int) Math.pow(10, random.nextInt(9));
            for (Object value : List.of(
                    BigDecimal.valueOf(number, random.nextInt(-2, 22)),
                    Instant.ofEpochSecond(number >> 23, nanos),
                    LocalDateTime.ofEpochSecond(number >> 23, nanos, ZoneOffset.UTC))) {
                assertEquals(ScalarType.format(value), text(out -> ValueText.write(value, out)));
                Column column = Column.ofCompact(Compact.of(value.getClass()), 1);
                column.set(0, value);
                if (column.compact != null) {
                    assertEquals(ScalarType.format(value), text(out -> ValueText.writeCompact(column, 0, out)));
                }
            }
        }
    }

    @Test
    void doublesHaveJavasText() {
        for (double edge :
                new double[] {0, 1e-4, 1e-3, 2e-3, 1, 9_999_999.9999, 1e7, Double.parseDouble("1e23"), Double.NaN}) {
            assertWrittenWithNeighbours(edge);
        }
        checkRandomDoubles(2000);
    }

    @Test
    @Tag("full")
    void manyDoublesHaveJavasText() {
        checkRandomDoubles(Boolean.getBoolean("rondo.long") ? 1_000_000 : 200_000);
    }

    private static Random random() {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        System.out.println("-Drondo.seed=" + seed);
        return new Random(seed);
    }

    private static void checkRandomDoubles(int count) {
        Random random = random();
        for (int i = 0; i < count; i++) {
            assertWrittenWithNeighbours(random.nextLong(1L << random.nextInt(1, 48)) / Math.pow(10, random.nextInt(8)));
        }
    }

    private static void assertWrittenWithNeighbours(double middle) {
        for (double value : new double[] {middle, -middle, Math.nextUp(middle)}) {
            assertEquals(Double.toString(value), text(out -> ValueText.writeDouble(value, out)));
        }
    }

    private static String text(Consumer<ByteOutput> writing) {
        ByteOutput out = new ByteOutput(1);
        writing.accept(out);
        return Utf8.decode(out.bytes, 0, out.position);
    }
}
