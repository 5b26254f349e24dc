package io.rondo.formats.parquet.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.file.RefusedRow;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.LocalDate;
import java.util.Arrays;

/** A column of booleans or numbers. The open page has them as a {@link Column} does, and is encoded when it ends. */
final class NumberChunkWriter extends ChunkWriter {
    private final ScalarType type;
    private final PhysicalType physical;
    /** The bits below the sign of a floating-point number; none for a whole one. */
    private final long magnitude;
    /** A greater magnitude is NaN. */
    private final long infinity;

    /** The least number that has more digits than a decimal of the column. */
    private final long beyondDigits;

    private long[] numbers = new long[16];
    private NumberDictionary dictionary = new NumberDictionary();

    NumberChunkWriter(Leaf leaf, PageCompressor compressor) {
        super(leaf, compressor);
        type = leaf.type();
        physical = leaf.physical();
        beyondDigits = (long) Math.pow(10, type.precision());
        magnitude = physical == PhysicalType.DOUBLE
                ? Long.MAX_VALUE
                : physical == PhysicalType.FLOAT ? Integer.MAX_VALUE : 0;
        infinity = physical == PhysicalType.DOUBLE
                ? Double.doubleToLongBits(Double.POSITIVE_INFINITY)
                : Float.floatToIntBits(Float.POSITIVE_INFINITY);
    }

    @Override
    void add(Column column, int[] rows, int from, int to) {
        makeRoom(to - from);
        if (column.numbers == null || column.compact == Compact.DECIMAL) {
            addConverted(column, rows, from, to);
        } else if (column.nulls == null && rows == Column.ALL_ROWS) {
            System.arraycopy(column.numbers, from, numbers, values, to - from);
            values += to - from;
        } else if (column.nulls == null) {
            long[] source = column.numbers;
            long[] target = numbers;
            int at = values;
            for (int i = from; i < to; i++) {
                target[at++] = source[rows[i]];
            }
            values = at;
        } else {
            for (int i = from; i < to; i++) {
                if (column.nulls[rows[i]]) {
                    addNull(0, 0);
                } else {
                    numbers[values++] = column.numbers[rows[i]];
                }
            }
        }
    }

    @Override
    long maxBytes(Column column, int[] rows, int from, int to) {
        return (long) (to - from) * Long.BYTES;
    }

    private void addConverted(Column column, int[] rows, int from, int to) {
        for (int i = from; i < to; i++) {
            if (column.isNull(rows[i])) {
                addNull(0, 0);
                continue;
            }
            try {
                long digits = column.compact == null ? Compact.UNFIT : rescaled(column.numbers[rows[i]]);
                numbers[values++] = digits != Compact.UNFIT ? digits : stored(column.get(rows[i], type.javaClass()));
            } catch (RuntimeException e) {
                throw new RefusedRow(i, e);
            }
        }
    }

    @Override
    void addValue(Object value) {
        makeRoom(1);
        numbers[values++] = stored(type.javaClass().cast(value));
    }

    /** The digits of a compact decimal at the column's scale; {@link Compact#UNFIT} if it has more decimals, or too many digits. */
    private long rescaled(long decimal) {
        long digits = Compact.unscaled(decimal);
        int scale = Compact.scale(decimal);
        for (; scale < type.scale() && Math.abs(digits) < beyondDigits / 10; scale++) {
            digits *= 10;
        }
        return scale == type.scale() && Math.abs(digits) < beyondDigits ? digits : Compact.UNFIT;
    }

    private void makeRoom(int count) {
        if (values + count > numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * (values + count));
        }
    }

    private long stored(Object value) {
        if (value instanceof LocalDate date) {
            return StoredValues.days(date);
        }
        return switch (type.kind()) {
            case DECIMAL -> unscaled(value);
            case TIME, INSTANT, LOCAL_DATE_TIME -> StoredValues.wholeMicros(value);
            default -> Column.number(value);
        };
    }

    private long unscaled(Object value) {
        if (value instanceof BigDecimal number
                && number.scale() == type.scale()
                && number.precision() <= type.precision()) {
            return number.scaleByPowerOfTen(type.scale()).longValue(); // needs no BigInteger
        }
        return type.unscaled(value).longValue();
    }

    @Override
    int pendingBytes() {
        return values * Long.BYTES;
    }

    /** Turns the bits of a number into a long that sorts as it does, and back. */
    private long sortable(long bits) {
        return bits ^ (bits >> (Long.SIZE - 1) & magnitude);
    }

    @Override
    void measure(ChunkStatistics target, int pageNulls) {
        long least = Long.MAX_VALUE;
        long greatest = Long.MIN_VALUE;
        for (int i = 0; i < values; i++) {
            long key = sortable(numbers[i]);
            least = Math.min(least, key);
            greatest = Math.max(greatest, key);
        }
        dictionary.expect(magnitude == 0 ? least : Long.MIN_VALUE, magnitude == 0 ? greatest : Long.MAX_VALUE);
        long min = sortable(least);
        long max = sortable(greatest);
        if (isNaN(min) || isNaN(max)) {
            target.addPageWithNaN(pageNulls, unifyNaNs());
            return;
        }
        if (magnitude != 0) { // the format wants bounds that include both zeros
            long negativeZero = ~magnitude;
            min = min == 0 ? negativeZero : min;
            max = max == negativeZero ? 0 : max;
        }
        target.addPage(bound(min), bound(max), pageNulls);
    }

    private boolean isNaN(long bits) {
        return (bits & magnitude) > infinity;
    }

    /** The bits of a computed NaN depend on the processor, and those of the file must not. Returns their number. */
    private int unifyNaNs() {
        int count = 0;
        long nan =
                physical == PhysicalType.DOUBLE ? Double.doubleToLongBits(Double.NaN) : Float.floatToIntBits(Float.NaN);
        for (int i = 0; i < values; i++) {
            if (isNaN(numbers[i])) {
                numbers[i] = nan;
                count++;
            }
        }
        return count;
    }

    private byte[] bound(long bits) {
        byte[] bytes = new byte[physical.bytes];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (bits >> i * Byte.SIZE);
        }
        return bytes;
    }

    private static long bits(byte[] bound) {
        long bits = bound[bound.length - 1];
        for (int i = bound.length - 2; i >= 0; i--) {
            bits = bits << Byte.SIZE | (bound[i] & 0xFF);
        }
        return bits;
    }

    @Override
    public int compare(byte[] one, byte[] other) {
        return Long.compare(sortable(bits(one)), sortable(bits(other)));
    }

    @Override
    boolean lexical() {
        return false;
    }

    @Override
    void findIds() {
        ids = atLeast(ids, values);
        dictionary.findIds(numbers, values, ids);
    }

    @Override
    long plainBytes() {
        return (long) values * physical.bytes;
    }

    @Override
    void writePlain(ByteOutput page) {
        if (physical == PhysicalType.BOOLEAN) {
            ids = atLeast(ids, values);
            for (int i = 0; i < values; i++) {
                ids[i] = (int) numbers[i];
            }
            RunsAndBits.pack(ids, 0, values, 1, page);
        } else {
            write(numbers, values, page);
        }
    }

    private void write(long[] source, int count, ByteOutput page) {
        int length = count * physical.bytes;
        page.ensure(length);
        if (physical.bytes == Long.BYTES) {
            ByteBuffer.wrap(page.bytes, page.position, length)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asLongBuffer()
                    .put(source, 0, count);
        } else {
            for (int i = 0; i < count; i++) {
                RunsAndBits.INTS.set(page.bytes, page.position + i * Integer.BYTES, (int) source[i]);
            }
        }
        page.position += length;
    }

    @Override
    int dictionarySize() {
        return dictionary.size;
    }

    @Override
    int dictionaryBytes() {
        return dictionary.size * physical.bytes;
    }

    @Override
    long dictionaryMemory() {
        return dictionary.memory();
    }

    @Override
    void writeDictionary(ByteOutput page) {
        write(dictionary.entries, dictionary.size, page);
    }

    @Override
    void dropDictionary() {
        dictionary = new NumberDictionary();
    }
}
