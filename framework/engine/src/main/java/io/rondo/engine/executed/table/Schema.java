package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.aggregate.Accumulator;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The columns of several shapes side by side, such as those of a key and its value. For one thread. */
public final class Schema {
    /** The bytes of an object besides its content. */
    private static final int OBJECT = 40;

    private static final int ARRAY = 20;
    /** A decimal of this many digits holds them in a long. */
    private static final int LONG_DIGITS = 18;

    private final Class<?>[] types;
    private final Compact[] forms;
    private final List<Supplier<Codec<Object>>> makers = new ArrayList<>();
    private final List<Delimited<Object>> codecs = new ArrayList<>();

    private final int arrayBytes;
    private final int firstWidth;
    private final boolean compactTextKeys;

    /** The columns whose objects count besides. Enums and dates are shared between rows. */
    private final int[] weighed;

    private final BitSet withoutCodec = new BitSet();
    private final ByteOutput encoded = new ByteOutput(64);

    /** The columns of keys, and then those of values. */
    public static Schema of(Layout layout) {
        return new Schema(List.of(layout.keys(), layout.values()));
    }

    /** The keys of a fold, whose texts may be compact, and then its states. */
    static Schema ofGroups(List<Shape> shapes) {
        return new Schema(shapes, true);
    }

    public Schema(List<Shape> shapes) {
        this(shapes, false);
    }

    private Schema(List<Shape> shapes, boolean compactTextKeys) {
        this.compactTextKeys = compactTextKeys;
        List<Class<?>> all = new ArrayList<>();
        int[] objects = new int[shapes.stream().mapToInt(Shape::width).sum()];
        int count = 0;
        int bytes = 0;
        for (Shape shape : shapes) {
            for (int i = 0; i < shape.width(); i++) {
                Class<?> type = shape.columns().get(i);
                if (shape.components().get(i)) {
                    bytes += Column.holdsNumbers(type) ? Long.BYTES : Integer.BYTES;
                    if (!Column.holdsNumbers(type) && !type.isEnum() && type != LocalDate.class) {
                        objects[count++] = all.size();
                    }
                }
                all.add(type);
                int column = i;
                makers.add(() -> shape.codec(column));
                codecs.add(null);
            }
        }
        this.types = all.toArray(new Class<?>[0]);
        this.forms = new Compact[types.length];
        Arrays.setAll(forms, column -> Compact.of(types[column]));
        this.arrayBytes = bytes;
        this.firstWidth = shapes.isEmpty() ? 0 : shapes.get(0).width();
        this.weighed = Arrays.copyOf(objects, count);
    }

    /** The columns of two shapes side by side. */
    public static Column[] concat(Column[] first, Column[] second) {
        Column[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    public int width() {
        return types.length;
    }

    /** The form in which a column may travel, or null. */
    Compact compact(int column) {
        Compact form = forms[column];
        return !isKey(column) || (compactTextKeys && form == Compact.TEXT) ? form : null;
    }

    /** Whether a column belongs to the first shape. */
    boolean isKey(int column) {
        return column < firstWidth;
    }

    public Class<?> type(int column) {
        return types[column];
    }

    Delimited<Object> codec(int column) {
        if (codecs.get(column) == null) {
            codecs.set(column, new Delimited<>(makers.get(column).get()));
        }
        return codecs.get(column);
    }

    /** The bytes of a row in the arrays. */
    int arrayBytes() {
        return arrayBytes;
    }

    /** Whether the weight of a row may take long to find, since a value of any size is encoded for it. */
    boolean hasMutable() {
        return Arrays.asList(types).contains(Object.class);
    }

    /** The columns of objects whose sizes may differ. */
    public int[] varying() {
        return weighed.clone();
    }

    /** Whether rows may differ in size. */
    public boolean varies() {
        return weighed.length > 0;
    }

    /**
     * Estimates the memory of a range of rows. It follows from their values and from the forms of their columns, which the
     * input decides. So a task that runs again finds its tables full at the same rows.
     */
    public long weigh(Column[] columns, int from, int to) {
        long bytes = (long) arrayBytes * (to - from);
        for (int column : weighed) {
            bytes += weigh(column, columns[column], from, to);
        }
        return bytes;
    }

    private long weigh(int index, Column column, int from, int to) {
        long bytes = 0;
        if (column.compact == Compact.TEXT) {
            for (int row = from; row < to; row++) {
                bytes += weighText(column, row);
            }
        } else if (column.compact == null) {
            for (int row = from; row < to; row++) {
                bytes += weigh(index, column, row);
            }
        } else {
            int nulls = 0;
            for (int row = from; column.nulls != null && row < to; row++) {
                nulls += column.nulls[row] ? 1 : 0;
            }
            bytes = (long) (OBJECT + ARRAY) * (to - from - nulls);
        }
        return bytes;
    }

    /** Without a branch for a null, which could not be predicted. */
    private static long weighText(Column texts, int row) {
        int isNull = texts.nulls != null && texts.nulls[row] ? 1 : 0;
        return (long) texts.length(row) + Math.max(OBJECT, texts.length(row)) & isNull - 1;
    }

    /** The part of a row's weight that its strings take besides their characters. */
    public long weighStringHeaders(Column[] columns, int row) {
        long bytes = 0;
        for (int column : weighed) {
            bytes += types[column] == String.class && !columns[column].isNull(row) ? OBJECT : 0;
        }
        return bytes;
    }

    /** Like {@link #weigh(Column[], int, int)}, for each listed row, which gets its weight at its place. */
    void weigh(Column[] columns, int[] rows, int[] places, int count, long[] weights) {
        for (int i = 0; i < count; i++) {
            weights[places[i]] = arrayBytes;
        }
        for (int column : weighed) {
            for (int i = 0; i < count; i++) {
                weights[places[i]] += weigh(column, columns[column], rows[i]);
            }
        }
    }

    /** A compact value weighs as much as its object, which a table may have to make. The array of a text has room to grow. */
    private long weigh(int index, Column column, int row) {
        if (column.compact == null) {
            return weigh(index, column.objects[row]);
        }
        return column.compact == Compact.TEXT ? weighText(column, row) : column.isNull(row) ? 0 : OBJECT + ARRAY;
    }

    private long weigh(int column, Object value) {
        if (value == null || value instanceof String) {
            return weigh((String) value);
        } else if (value instanceof byte[] bytes) {
            return (long) ARRAY + bytes.length;
        } else if (value instanceof BigDecimal number && number.precision() <= LONG_DIGITS
                || value instanceof Temporal) {
            return OBJECT + ARRAY;
        } else if (value instanceof Accumulator state && state.knowsMemory()) {
            return state.memory();
        }
        Optional<NestedWeights> nested = types[column].isRecord() ? NestedWeights.of(types[column]) : Optional.empty();
        if (nested.isPresent()) {
            return nested.get().weigh(value);
        }
        encoded.position = 0;
        if (!withoutCodec.get(column)) {
            try {
                codec(column).write(value, encoded);
            } catch (RuntimeException noCodecOrRefused) {
                withoutCodec.set(column); // records that stay within a stage need none
            }
        }
        long bytes = weighEncoded(1, encoded.position);
        encoded.discard();
        return Math.max(bytes, value instanceof Accumulator state ? state.memory() : 0);
    }

    static long weigh(String text) {
        return text == null ? 0 : OBJECT + (long) text.length();
    }

    static long weighEncoded(int objects, int bytes) {
        return (long) OBJECT * objects + 2L * bytes;
    }
}
