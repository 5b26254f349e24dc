package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyPartTest {
    private static void check(Object... values) {
        Class<?> type = values[0].getClass();
        Compact form = Compact.of(type);
        for (Codec<Object> codec :
                List.of(Orders.codec(DataType.of(type), "sort"), Orders.reversed(DataType.of(type)))) {
            for (Object value : Arrays.copyOf(values, values.length + 1)) {
                Column column = form == null ? Column.of(type, 1) : Column.ofCompact(form, 1);
                if (form == null) {
                    column.set(0, value);
                } else {
                    assertTrue(form.convert(new Object[] {value}, Column.ALL_ROWS, 0, 1, Column.ALL_ROWS, column));
                }
                ByteOutput out = new ByteOutput(1);
                KeyPart.of(codec).get(0).write(column, 0, type, out);
                assertArrayEquals(codec.encode(value), Arrays.copyOf(out.bytes, out.position), String.valueOf(value));
            }
        }
    }

    @Test
    void aColumnGivesTheBytesOfItsObjects() {
        check("", "a\0b", "\u00e9\udc80\ud800");
        check(Long.MIN_VALUE, 7L);
        check(-1, Integer.MAX_VALUE);
        check(-0.0, 1.5, Double.longBitsToDouble(-1));
        check(1.5f);
        check(true, false);
        check(Instant.ofEpochMilli(-1), Instant.ofEpochSecond(9, 1_000));
        check(LocalDateTime.parse("1969-12-31T23:59:59.000001"), LocalDateTime.parse("2026-01-01T00:00"));
        check(new BigDecimal("-1.50"));
        check(LocalDate.EPOCH);
    }
}
