package io.rondo.engine.executed.table;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes up to a batch of rows, column after column, to travel or to spill. The
 * bytes follow from the values and from the forms of their columns, so a task that runs again writes the same. For one thread.
 *
 * <pre>
 * chunk    rows column... 0:int32 further:int32
 * column   MISSING | VALUES values | NULLABLE isNull:byte... numbers         only numbers are NULLABLE
 *          | COMPACT column [bytes]                                          the numbers of a text are its lengths
 * numbers  base:int64 width:byte (number - base):width...                    dates too, as year:month:day
 * strings  (slot | SLOTS+slot delimited | NOT_KEPT delimited)...             short ones are repeated by their slot
 * records  length chunk                                                      with a column for each component
 * others   delimited...
 * </pre>
 *
 * The last eight bytes let a number of any width be read as eight bytes, and one more column as MISSING. {@code further}
 * counts the records beyond one for each row; see {@link FlatRows#withLists}.
 */
public final class Chunks {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int MISSING = 0;
    private static final int VALUES = 1;
    private static final int NULLABLE = 2;
    private static final int COMPACT = 3;

    private final Schema schema;

    private final ByteOutput single = new ByteOutput(256);
    private ByteOutput out;

    /** A column of a chunk on its way from objects or into a buffer. */
    private final Map<Compact, Column> passing = new EnumMap<>(Compact.class);

    private final Map<Integer, PackedTexts> packedTexts = new HashMap<>();
    private final Map<Integer, Optional<NestedColumns>> nested = new HashMap<>();
    private final Column decoded = Column.ofObjects(Column.BATCH_ROWS);
    private final ByteOutput texts = new ByteOutput(256);
    private final ByteInput in = new ByteInput();
    private final long[] numbers = new long[Column.BATCH_ROWS];
    private final long[] spans = new long[Column.BATCH_ROWS];
    private final String[] sampled = new String[ChunkStrings.SLOTS];
    private final DateNumbers dates = new DateNumbers();
    private ChunkStrings writtenStrings;
    private ChunkStrings readStrings;
    private long objectBytes;

    public Chunks(Schema schema) {
        this.schema = schema;
    }

    /** Encodes the rows that a part of a list names. The view is valid until the next call. */
    public ByteView encode(Column[] columns, int[] rows, int from, int count) {
        begin(count, single);
        for (int i = 0; i < columns.length; i++) {
            write(i, columns[i], rows, from, count, single);
        }
        return end(single);
    }

    /** With {@link #write} and {@link #end}, it makes several chunks at once, one column after the other. */
    static void begin(int count, ByteOutput chunk) {
        chunk.position = 0;
        chunk.writeLength(count);
    }

    void write(int index, Column column, int[] rows, int from, int count, ByteOutput chunk) {
        out = chunk;
        Compact form = schema.compact(index);
        if (column == null) {
            out.writeByte(MISSING);
        } else if (column.compact != null && form != null) {
            writeCompact(column, rows, from, count);
        } else if (column.compact != null) {
            write(
                    index,
                    column.asObjects(Arrays.copyOfRange(rows, from, from + count), count),
                    rows,
                    from,
                    count,
                    chunk);
        } else if (column.numbers != null) {
            writeNumbers(column, rows, from, count);
        } else if (form != null
                && !schema.isKey(index) // a key that is an object remembers its hash
                && !(form == Compact.TEXT && mostlyRepeat(column.objects, rows, from, count))
                && form.convert(column.objects, rows, from, count, Column.ALL_ROWS, emptied(form))) {
            writeCompact(passing.get(form), Column.ALL_ROWS, 0, count);
            texts.discard();
        } else {
            out.writeByte(VALUES);
            writeObjects(index, column.objects, rows, from, count);
        }
        out = null; // the caller may let go of a large chunk
    }

    static ByteView end(ByteOutput chunk) {
        chunk.ensure(Long.BYTES);
        LONGS.set(chunk.bytes, chunk.position, 0L);
        return new ByteView().set(chunk.bytes, 0, chunk.position + Long.BYTES);
    }

    private Column emptied(Compact form) {
        Column column = passing.computeIfAbsent(form, first -> Column.ofCompact(form, Column.BATCH_ROWS));
        column.nulls = null;
        if (form == Compact.TEXT) {
            column.packed = texts;
            texts.position = 0;
        }
        return column;
    }

    /**
     * Replaces the strings of a batch that would travel as bytes anyway by these bytes, now that they are in the cache.
     * The new columns are valid until the next call.
     */
    public void packTexts(Column[] batch, int[] rows, int count) {
        for (int i = 0; i < batch.length; i++) {
            if (batch[i] != null
                    && batch[i].numbers == null
                    && schema.compact(i) == Compact.TEXT
                    && !schema.isKey(i)
                    && !mostlyRepeat(batch[i].objects, rows, 0, count)) {
                batch[i] = packedTexts
                        .computeIfAbsent(i, first -> new PackedTexts())
                        .of(batch[i], rows, count);
            }
        }
    }

    /** The strings of one column as bytes. One that has a {@linkplain Column#codes code} is encoded only once. */
    private static final class PackedTexts {
        private static final int CODES = 1 << 10;
        private static final int MAX_BYTES = 64 << 10;

        private final Column texts = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
        private final Object[] strings = new Object[CODES];
        private final long[] spans = new long[CODES];

        Column of(Column given, int[] rows, int count) {
            if (given.codes == null || texts.packed.position > MAX_BYTES) {
                texts.packed.position = 0;
                Arrays.fill(strings, null);
            }
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                int code = given.codes == null ? 0 : (int) given.codes[row] & (CODES - 1);
                if (given.objects[row] == null) {
                    texts.setNull(row);
                    continue;
                } else if (strings[code] != given.objects[row]) {
                    strings[code] = given.objects[row];
                    spans[code] = Compact.append((String) given.objects[row], texts.packed);
                }
                texts.setNumber(row, spans[code]);
            }
            return texts;
        }
    }

    /** Whether the first strings have few different values. Such a column stays objects, which its rows share. */
    private boolean mostlyRepeat(Object[] objects, int[] rows, int from, int count) {
        Arrays.fill(sampled, null);
        int sample = Math.min(count, sampled.length / 2);
        int repeated = 0;
        for (int i = 0; i < sample; i++) {
            if (objects[rows[from + i]] instanceof String text && text.length() <= ChunkStrings.SHORT) {
                int slot = (int) KeyHashes.mix(text.hashCode()) & (sampled.length - 1);
                repeated += text.equals(sampled[slot]) ? 1 : 0;
                sampled[slot] = text;
            }
        }
        return repeated > sample / 4;
    }

    private void writeCompact(Column column, int[] rows, int from, int count) {
        out.writeByte(COMPACT);
        if (column.compact != Compact.TEXT) {
            writeNumbers(column, rows, from, count);
            objectBytes += Schema.weighEncoded(count, count * Long.BYTES);
            return;
        }
        for (int i = 0; i < count; i++) {
            spans[i] = column.numbers[rows[from + i]];
            numbers[i] = (int) spans[i];
        }
        writeGathered(column.nulls, rows, from, count);
        int before = out.position;
        for (int i = 0; column.nulls != null && i < count; i++) {
            spans[i] &= -numbers[i] >> (Long.SIZE - 1); // none for null, whose length has become 0
        }
        Texts.copy(column.packed.bytes, spans, 0, count, out);
        objectBytes += count * Schema.weigh("") + out.position - before;
    }

    private void writeNumbers(Column column, int[] rows, int from, int count) {
        long[] source = column.numbers;
        for (int i = 0; i < count; i++) {
            numbers[i] = source[rows[from + i]];
        }
        writeGathered(column.nulls, rows, from, count);
    }

    /** Writes {@link #numbers}, and makes those of null rows 0. */
    private void writeGathered(boolean[] nulls, int[] rows, int from, int count) {
        boolean nullable = false;
        for (int i = 0; nulls != null && i < count && !nullable; i++) {
            nullable = nulls[rows[from + i]];
        }
        out.writeByte(nullable ? NULLABLE : VALUES);
        if (nullable) {
            out.ensure(count);
            for (int i = 0; i < count; i++) {
                int isNull = nulls[rows[from + i]] ? 1 : 0;
                out.bytes[out.position + i] = (byte) isNull;
                numbers[i] &= isNull - 1;
            }
            out.position += count;
        }
        pack(count);
    }

    private void pack(int count) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        for (int i = 0; i < count; i++) {
            min = Math.min(min, numbers[i]);
            max = Math.max(max, numbers[i]);
        }
        int width = (Long.SIZE - Long.numberOfLeadingZeros(max - min) + Byte.SIZE - 1) / Byte.SIZE;
        out.ensure(2 * Long.BYTES + 1 + width * count);
        byte[] bytes = out.bytes;
        LONGS.set(bytes, out.position, min);
        bytes[out.position + Long.BYTES] = (byte) width;
        int at = out.position + Long.BYTES + 1;
        for (int i = 0; width > 0 && i < count; i++, at += width) {
            LONGS.set(bytes, at, numbers[i] - min);
        }
        out.position = at;
    }

    private void writeObjects(int column, Object[] objects, int[] rows, int from, int count) {
        if (schema.type(column) == LocalDate.class) {
            for (int i = 0; i < count; i++) {
                numbers[i] = DateNumbers.of((LocalDate) objects[rows[from + i]]);
            }
            pack(count);
        } else if (schema.type(column) == String.class) {
            writtenStrings = writtenStrings != null ? writtenStrings : new ChunkStrings(schema.codec(column));
            objectBytes += writtenStrings.write(objects, rows, from, count, out);
        } else if (nested(column) != null) {
            objectBytes += nested(column).write(objects, rows, from, count, out);
        } else {
            int before = out.position;
            Delimited<Object> codec = schema.codec(column);
            for (int i = 0; i < count; i++) {
                codec.write(objects[rows[from + i]], out);
            }
            objectBytes += schema.type(column).isEnum() ? 0 : Schema.weighEncoded(count, out.position - before);
        }
    }

    /** Null unless the column has records that are taken apart. */
    private NestedColumns nested(int column) {
        return nested.computeIfAbsent(column, first -> NestedColumns.of(schema.type(column)))
                .orElse(null);
    }

    /** Estimates the memory of the objects that all chunks so far will be decoded into. */
    long objectBytes() {
        return objectBytes;
    }

    /** The number of a chunk's rows. */
    public static int rowsOf(ByteView chunk) {
        return new ByteInput().reset(chunk.bytes, chunk.offset, chunk.length).readLength();
    }

    /** A chunk of bytes that stand for so many rows. It is valid until the buffer is used again. */
    public static ByteView ofBytes(int rows, byte[] source, int offset, int length, ByteOutput buffer) {
        begin(rows, buffer);
        buffer.write(source, offset, length);
        return end(buffer);
    }

    /** The bytes of such a chunk. */
    public static ByteView bytesOf(ByteView chunk) {
        ByteInput in = new ByteInput().reset(chunk.bytes, chunk.offset, chunk.length);
        in.readLength();
        return new ByteView().set(chunk.bytes, in.position, in.limit - in.position - Long.BYTES);
    }

    /** The number of records that a chunk's rows stand for. */
    public static int recordsOf(ByteView chunk) {
        long end = (long) LONGS.get(chunk.bytes, chunk.offset + chunk.length - Long.BYTES);
        return rowsOf(chunk) + (int) (end >>> Integer.SIZE);
    }

    static void setFurtherRecords(ByteView chunk, long further) {
        LONGS.set(chunk.bytes, chunk.offset + chunk.length - Long.BYTES, further << Integer.SIZE);
    }

    /** Appends a chunk's rows, with as many of their first columns as the schema has. */
    public void decode(ByteView chunk, ColumnBuffer target) {
        decode(chunk, target, target.extend(rowsOf(chunk)), true);
        target.settle();
    }

    /** The same, in place of the target's rows. Their texts stay in the chunk, so nothing may be appended to them. */
    public void decodeAlone(ByteView chunk, ColumnBuffer target) {
        target.clear();
        target.borrows = true;
        decode(chunk, target);
    }

    /** The same, into rows that the target has already. No column becomes compact. */
    public void decode(ByteView chunk, ColumnBuffer target, int at) {
        decode(chunk, target, at, false);
    }

    private void decode(ByteView chunk, ColumnBuffer target, int at, boolean appends) {
        in.reset(chunk.bytes, chunk.offset, chunk.length);
        int count = in.readLength();
        for (int i = 0; i < schema.width(); i++) {
            int form = in.bytes[in.position++];
            if (form == MISSING) {
                target.fillMissing(i, at, count);
            } else if (Column.holdsNumbers(schema.type(i))) {
                readNulls(target.nulls(i, form == NULLABLE), at, count, form == NULLABLE);
                unpack(target.column(i, true).numbers, at, count);
            } else if (form == COMPACT && appends) {
                target.appendAdjacent(i, readCompact(schema.compact(i), count), count, at);
            } else if (form == COMPACT) {
                Column objects = readCompact(schema.compact(i), count).asObjects(Column.ALL_ROWS, count);
                System.arraycopy(objects.objects, 0, target.column(i, false).objects, at, count);
            } else if (appends && schema.compact(i) != null) {
                readObjects(i, decoded.objects, 0, count);
                target.append(i, decoded, Column.ALL_ROWS, count, at);
            } else {
                readObjects(i, target.column(i, false).objects, at, count);
            }
        }
        in.release();
        if (passing.containsKey(Compact.TEXT)) {
            emptied(Compact.TEXT); // it points into the chunk
        }
    }

    /** Reads a chunk of {@link FlatRows} without a copy of its texts, and returns its rows. It uses the columns again. */
    public int view(ByteView chunk, Column[] columns) {
        in.reset(chunk.bytes, chunk.offset, chunk.length);
        int count = in.readLength();
        for (int i = 0; i < columns.length; i++) {
            int form = in.bytes[in.position];
            in.position += form == MISSING || form == COMPACT ? 1 : 0;
            columns[i] = form == MISSING
                    ? null
                    : read(
                            columns[i] != null ? columns[i] : Column.ofCompact(schema.compact(i), Column.BATCH_ROWS),
                            count);
        }
        in.release();
        return count;
    }

    private Column readCompact(Compact form, int count) {
        return read(emptied(form), count);
    }

    /** The spans of a text point into the chunk. */
    private Column read(Column column, int count) {
        boolean nullable = in.bytes[in.position++] == NULLABLE;
        column.nulls = nullable ? new boolean[Column.BATCH_ROWS] : null;
        readNulls(column.nulls, 0, count, nullable);
        unpack(column.numbers, 0, count);
        if (column.compact == Compact.TEXT) {
            column.packed = new ByteOutput(in.bytes, in.limit, in.limit);
            int start = in.position;
            for (int row = 0; row < count; row++) {
                int end = start + (int) column.numbers[row];
                column.numbers[row] = Column.span(start, end);
                start = end;
            }
            in.position = start;
        }
        return column;
    }

    private void readNulls(boolean[] nulls, int at, int count, boolean nullable) {
        for (int i = 0; nulls != null && i < count; i++) {
            nulls[at + i] = nullable && in.bytes[in.position++] != 0;
        }
    }

    private void unpack(long[] target, int at, int count) {
        byte[] bytes = in.bytes;
        long min = (long) LONGS.get(bytes, in.position);
        int width = bytes[in.position + Long.BYTES];
        long mask = width == Long.BYTES ? -1 : (1L << Byte.SIZE * width) - 1;
        int from = in.position + Long.BYTES + 1;
        for (int i = 0; i < count; i++, from += width) {
            target[at + i] = min + ((long) LONGS.get(bytes, from) & mask);
        }
        in.position = from;
    }

    private void readObjects(int column, Object[] objects, int at, int count) {
        if (schema.type(column) == LocalDate.class) {
            unpack(numbers, 0, count);
            for (int i = 0; i < count; i++) {
                objects[at + i] = dates.date(numbers[i]);
            }
        } else if (schema.type(column) == String.class) {
            readStrings = readStrings != null ? readStrings : new ChunkStrings(schema.codec(column));
            readStrings.read(in, objects, at, count);
        } else if (nested(column) != null) {
            nested(column).read(in, objects, at, count);
        } else {
            Delimited<Object> codec = schema.codec(column);
            for (int i = 0; i < count; i++) {
                objects[at + i] = codec.read(in);
            }
        }
    }
}
