package io.rondo.engine.executed.table;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.NullFirstCodec;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * The columns in which rows are sorted. Each holds numbers or bytes, so a sort makes no object and knows its memory.
 * The first has the normalised keys: encodings whose bytes have the order of the keys. For one thread.
 *
 * <p>The form in which a batch comes back follows from its values alone. So later steps cannot tell whether the sort has
 * spilled, and write the same bytes in either case.
 */
public final class FlatRows {
    /** The index of the column with the normalised keys. */
    public static final int KEYS = 0;

    /** That of the column with the values, if these are {@linkplain #ofEncodings encoded whole}. */
    public static final int VALUES = 1;

    /** The index of the column that only rows {@linkplain #withLists with lists} have. */
    public static final int FURTHER = 2;

    private static final Shape BYTES = Shape.of(String.class);
    private static final Shape NUMBERS = Shape.of(Long.class);

    private static final Column NO_TEXTS = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private static final Column ZEROS = Column.ofNumbers(Column.BATCH_ROWS);

    private final Layout layout;

    /** Of the flat columns. They follow one without a column, since a schema treats its first shape as hashed keys. */
    private final List<Shape> shapes = new ArrayList<>(List.of(Shape.NOTHING, BYTES));

    /** The flat columns that are missing as long as all their rows are 0 or empty. */
    private final BitSet sparse = new BitSet();

    /** By column of the layout; null for one that does not travel. */
    private final List<Conversion> conversions = new ArrayList<>();

    private boolean hasLists;

    /** For values of any type, each as its encoding. */
    public static FlatRows ofEncodings(Codec<Object> values) {
        return new FlatRows(new Layout(Shape.NOTHING, Shape.packed(values)));
    }

    /** Those in which the rows of a sorted shuffle travel. */
    public static FlatRows of(Shuffle shuffle, JobPlan plan) {
        return shuffle.layout(plan)
                .map(FlatRows::new)
                .orElseGet(() -> ofEncodings(shuffle.format(plan).values()));
    }

    /** Reads values that are encoded whole, {@linkplain #withLists with lists} or without. */
    public static Schema schemaOfEncodings() {
        return new Schema(List.of(Shape.NOTHING, BYTES, BYTES, NUMBERS));
    }

    /** Reads only the normalised keys of chunks. */
    public static Schema schemaOfKeys() {
        return new Schema(List.of(Shape.NOTHING, BYTES));
    }

    /** @param layout what travels beside the normalised keys */
    public FlatRows(Layout layout) {
        this.layout = layout;
        for (Shape shape : List.of(layout.keys(), layout.values())) {
            for (int column = 0; column < shape.width(); column++) {
                conversions.add(shape.has(column) ? conversion(shape, column) : null);
            }
        }
    }

    @SuppressWarnings("EnumOrdinal") // all tasks of a job have the same classes
    private Conversion conversion(Shape shape, int column) {
        Class<?> type = shape.columns().get(column);
        if (shape.isPacked() || type == String.class) {
            return new Unchanged(add(BYTES, false));
        } else if (Column.holdsNumbers(type)) {
            return new Unchanged(add(NUMBERS, shape.isRecord() && column == shape.width() - 1));
        } else if (type == LocalDate.class) {
            return new Numbered(add(NUMBERS, false), date -> DateNumbers.of((LocalDate) date), new DateNumbers()::date);
        } else if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return new Numbered(
                    add(NUMBERS, false),
                    constant -> constant == null ? -1 : ((Enum<?>) constant).ordinal(),
                    ordinal -> ordinal < 0 ? null : constants[(int) ordinal]);
        } else if (Compact.of(type) != null) {
            return new Compacted(add(NUMBERS, false), type, new Encoded(add(BYTES, true), shape.codec(column)));
        }
        return new Encoded(add(BYTES, false), shape.codec(column));
    }

    private int add(Shape column, boolean isSparse) {
        sparse.set(width(), isSparse);
        shapes.add(column);
        return width() - 1;
    }

    /**
     * The same rows, where one may stand for several records with equal keys. The column {@link #FURTHER} counts a row's
     * records beyond the first. Unless that is 0, the row's value is a list of encodings, each with its length before it.
     * If the list has fewer values than the row has records, its last value is that of the remaining ones.
     * Sorts, spills and merges treat a list like any other value.
     *
     * @return this object, unless the values are encoded whole
     */
    public FlatRows withLists() {
        if (!layout.values().isPacked()) {
            return this;
        }
        FlatRows wider = new FlatRows(layout);
        wider.add(NUMBERS, true);
        wider.hasLists = true;
        return wider;
    }

    /** Encodes the first rows as a chunk. One without a list has the bytes of feature level 6. Thread-safe. */
    public ByteView encode(Column[] flat, int count, Chunks chunks) {
        Column[] trimmed = trim(flat, count);
        long further = 0;
        for (int row = 0; hasLists && trimmed[FURTHER] != null && row < count; row++) {
            further += trimmed[FURTHER].numbers[row];
        }
        ByteView chunk = chunks.encode(
                hasLists && further == 0 ? Arrays.copyOf(trimmed, FURTHER) : trimmed, Column.ALL_ROWS, 0, count);
        Chunks.setFurtherRecords(chunk, further);
        return chunk;
    }

    public int width() {
        return shapes.size() - 1;
    }

    public Schema schema() {
        return new Schema(shapes);
    }

    public Layout layout() {
        return layout;
    }

    /**
     * The listed rows in flat columns, which are valid until the next call.
     *
     * @param columns those of the layout's keys, and then those of its values
     */
    public Column[] flatten(Column normalisedKeys, Column[] columns, int[] rows, int count) {
        Column[] flat = new Column[width()];
        flat[KEYS] = normalisedKeys;
        for (int i = 0; i < conversions.size(); i++) {
            if (conversions.get(i) != null && columns[i] != null) {
                conversions.get(i).flatten(columns[i], rows, count, flat);
            }
        }
        return flat;
    }

    /** Gives flat rows 0 or an empty text in each column that their layout has, and that they lack. Returns the array. */
    public Column[] complete(Column[] flat) {
        for (int i = 0; i < flat.length; i++) {
            if (flat[i] == null && !sparse.get(i)) {
                flat[i] = shapes.get(i + 1) == BYTES ? NO_TEXTS : ZEROS;
            }
        }
        return flat;
    }

    /** The reverse, for the first rows. */
    public Column[] restore(Column[] flat, int count) {
        Column[] trimmed = trim(flat, count);
        Column[] columns = new Column[conversions.size()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = conversions.get(i) == null ? null : conversions.get(i).restore(trimmed, count);
        }
        return columns;
    }

    /** The columns without the sparse ones that the first rows do not need. */
    public Column[] trim(Column[] flat, int count) {
        Column[] trimmed = flat.clone();
        for (int i = sparse.nextSetBit(0); i >= 0; i = sparse.nextSetBit(i + 1)) {
            int any = 0;
            for (int row = 0; flat[i] != null && row < count; row++) {
                any |= (int) flat[i].numbers[row]; // a mark, or the length of a span
            }
            trimmed[i] = any == 0 ? null : flat[i];
        }
        return trimmed;
    }

    private interface Conversion {
        void flatten(Column column, int[] rows, int count, Column[] flat);

        Column restore(Column[] flat, int count);
    }

    /** Numbers and texts come back as they have travelled. */
    private static final class Unchanged implements Conversion {
        private final int index;
        private Column texts;

        Unchanged(int index) {
            this.index = index;
        }

        @Override
        public void flatten(Column column, int[] rows, int count, Column[] flat) {
            flat[index] = column;
            if (column.numbers == null) {
                texts = texts == null ? Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS) : texts;
                texts.packed.position = 0;
                Compact.TEXT.convert(column.objects, rows, 0, count, rows, texts);
                flat[index] = texts;
            }
        }

        @Override
        public Column restore(Column[] flat, int count) {
            return flat[index];
        }
    }

    /** Objects that each have a number, as null has. */
    private record Numbered(int index, ToLongFunction<Object> numberOf, LongFunction<Object> objectOf)
            implements Conversion {
        @Override
        public void flatten(Column column, int[] rows, int count, Column[] flat) {
            flat[index] = Column.ofNumbers(Column.BATCH_ROWS);
            for (int i = 0; i < count; i++) {
                flat[index].numbers[rows[i]] = numberOf.applyAsLong(column.objects[rows[i]]);
            }
        }

        @Override
        public Column restore(Column[] flat, int count) {
            Column column = Column.ofObjects(Column.BATCH_ROWS);
            for (int row = 0; row < count; row++) {
                column.objects[row] = objectOf.apply(flat[index].numbers[row]);
            }
            return column;
        }
    }

    /** Objects as their encodings. Null alone has no bytes. */
    private record Encoded(int index, Codec<Object> codec) implements Conversion {
        Encoded {
            codec = new NullFirstCodec<>(codec);
        }

        @Override
        public void flatten(Column column, int[] rows, int count, Column[] flat) {
            for (int i = 0; i < count; i++) {
                set(flat, rows[i], column.objects[rows[i]]);
            }
        }

        void set(Column[] flat, int row, Object value) {
            if (flat[index] == null) {
                flat[index] = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
            }
            ByteOutput out = flat[index].packed;
            int start = out.position;
            codec.write(value, out);
            flat[index].numbers[row] = Column.span(start, out.position);
        }

        @Override
        public Column restore(Column[] flat, int count) {
            Column column = Column.ofObjects(Column.BATCH_ROWS);
            Column bytes = flat[index];
            ByteInput in = new ByteInput();
            for (int row = 0; row < count; row++) {
                column.objects[row] = codec.read(in.reset(bytes.packed.bytes, bytes.start(row), bytes.length(row)));
            }
            return column;
        }
    }

    /** Decimals and times in their compact form. A value that has none is encoded into a second, sparse column. */
    private record Compacted(int index, Class<?> type, Encoded unfit) implements Conversion {
        @Override
        public void flatten(Column column, int[] rows, int count, Column[] flat) {
            if (column.compact != null) {
                flat[index] = inForm(null, column);
                return;
            }
            flat[index] = Column.ofNumbers(Column.BATCH_ROWS);
            Compact form = Compact.of(type);
            int[] row = new int[1];
            for (int i = 0; i < count; i++) {
                row[0] = rows[i];
                if (!form.convert(column.objects, row, 0, 1, row, flat[index])) {
                    unfit.set(flat, rows[i], column.objects[rows[i]]);
                }
            }
        }

        @Override
        public Column restore(Column[] flat, int count) {
            Column compact = inForm(Compact.of(type), flat[index]);
            if (flat[unfit.index] == null) {
                return compact;
            }
            Column column = unfit.restore(flat, count);
            for (int row = 0; row < count; row++) {
                if (column.objects[row] == null) {
                    column.objects[row] = compact.get(row, type);
                }
            }
            return column;
        }

        private static Column inForm(Compact form, Column column) {
            Column same = Column.ofNumbers(0);
            same.numbers = column.numbers;
            same.nulls = column.nulls;
            same.compact = form;
            return same;
        }
    }
}
