package io.rondo.engine.data.codec;

import io.rondo.engine.data.batch.Column;
import io.rondo.plan.bytes.ByteOutput;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;

/**
 * Encodes one part of a sort's keys straight from a column, with the bytes that its codec gives the object. Texts, times and
 * the usual numbers need no object. For one thread.
 */
public final class KeyPart {
    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final long MICROS_PER_DAY = 86_400 * MICROS_PER_SECOND;
    private static final long NANOS_PER_MICRO = 1_000;

    /** Null if the part is a whole key, as {@link NullFirstCodec} writes it. */
    private final KeyComponent component;

    private final Codec<Object> content;

    private KeyPart(KeyComponent component, Codec<Object> content) {
        this.component = component;
        this.content = content;
    }

    /** The parts of the keys of a record's codec, or the one part of a codec of {@link Orders}. */
    public static List<KeyPart> of(Codec<Object> keys) {
        if (keys instanceof NullFirstCodec<Object> whole) {
            return List.of(new KeyPart(null, whole.codec()));
        }
        Codec<?> record = keys instanceof Orders.ReversedCodec reversed ? reversed.codec() : keys;
        return ((RecordCodec<?>) record)
                .components().stream()
                        .map(component -> new KeyPart(component, component.codec()))
                        .toList();
    }

    /** Writes an object, which may be null. */
    public void write(Object value, ByteOutput out) {
        int start = open(value == null, out);
        if (value != null) {
            content.write(value, out);
        }
        close(start, value == null, out);
    }

    /** @param type that of the part, and of the column's values; a box if these are numbers */
    public void write(Column column, int row, Class<?> type, ByteOutput out) {
        if (column.numbers == null || column.isNull(row)) {
            write(column.get(row, type), out);
            return;
        }
        int start = open(false, out);
        long number = column.numbers[row];
        if (type == String.class) {
            out.write(column.packed.bytes, column.start(row), column.length(row));
        } else if (type == Long.class) {
            NumberCodec.writeLong(number, out);
        } else if (type == Integer.class) {
            NumberCodec.writeInt((int) number, out);
        } else if (type == Double.class) {
            NumberCodec.writeLong(NumberCodec.sortable(Double.longBitsToDouble(number)), out);
        } else if (type == Instant.class) {
            writeTime(number, MICROS_PER_SECOND, out);
        } else if (type == LocalDateTime.class) {
            writeTime(number, MICROS_PER_DAY, out);
        } else {
            content.write(column.get(row, type), out);
        }
        close(start, false, out);
    }

    /** Writes whole units since 1970, and the nanoseconds after them. */
    private static void writeTime(long micros, long unit, ByteOutput out) {
        long units = Math.floorDiv(micros, unit);
        NumberCodec.writeLong(units, out);
        NumberCodec.writeLong((micros - units * unit) * NANOS_PER_MICRO, out);
    }

    private int open(boolean isNull, ByteOutput out) {
        if (component != null) {
            return component.open(isNull, out);
        } else if (!isNull) {
            out.writeByte(1);
        }
        return out.position;
    }

    private void close(int start, boolean isNull, ByteOutput out) {
        if (component != null) {
            component.close(start, isNull, out);
        }
    }
}
