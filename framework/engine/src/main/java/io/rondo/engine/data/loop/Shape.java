package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.bytecode.Beans;
import io.rondo.engine.data.bytecode.ByClass;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Pair;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * How the keys or the values of a step lie in an array of columns. Immutable.
 *
 * <ul>
 *   <li>A plain record has a column for each component. That of a component which no step needs is null. One more
 *       column is 1 where the record itself is null; it is null as long as there is no such row.
 *   <li>So has a plain bean, in the steps for which the planner asks {@link #ofComponents}.
 *   <li>{@code Void} has no column.
 *   <li>Any other type has one. It holds the objects themselves, unless the shape is {@linkplain #encoded encoded}.
 *   <li>A {@linkplain #ofPair pair} has the columns of two shapes side by side, all of which are always there.
 * </ul>
 */
public final class Shape {
    public static final Shape NOTHING = new Shape(Void.class, false, List.of(), new BitSet());

    /** With enums, the classes whose objects are the same key exactly if they are equal. */
    private static final Set<Class<?>> EQUAL_AS_KEYS = Set.of(
            String.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            YearMonth.class,
            Instant.class,
            UUID.class);

    private static final ClassValue<Shape> WHOLE = new ByClass<>(type -> {
        Optional<Shape> components = PlainRecords.isPlain(type) ? ofComponents(type) : Optional.empty();
        return components.orElseGet(() -> new Shape(type, false, List.of(type), first(1)));
    });

    private final Class<?> type;
    private final boolean record;
    private final List<Class<?>> columns;
    private final BitSet needed;

    /** Those of a pair's key and value; otherwise empty. */
    private final List<Shape> sides;

    /** Null unless the shape was made with a codec. */
    private final Coded coded;

    /** A single column for which no class is generated. */
    interface Coded {
        Codec<Object> codec();

        RowGetter getter();

        RowSetter setter();
    }

    private Shape(Class<?> type, boolean record, List<Class<?>> columns, BitSet needed) {
        this(type, record, columns, needed, List.of(), null);
    }

    private Shape(Class<?> column, Coded coded) {
        this(column, false, List.of(column), first(1), List.of(), coded);
    }

    private Shape(
            Class<?> type, boolean record, List<Class<?>> columns, BitSet needed, List<Shape> sides, Coded coded) {
        this.coded = coded;
        this.sides = sides;
        this.type = type;
        this.record = record;
        this.columns = columns;
        this.needed = needed;
    }

    /** The shape with all components. */
    public static Shape of(Class<?> type) {
        return type == Void.class ? NOTHING : WHOLE.get(type);
    }

    /**
     * The components of a record, plain or not, or the properties of a plain bean, from which its getter builds it. Empty
     * if its package is closed to the engine.
     */
    public static Optional<Shape> ofComponents(Class<?> record) {
        if (!RowClasses.canBuild(record)) {
            return Optional.empty();
        }
        List<Class<?>> columns = new ArrayList<>();
        if (record.isRecord()) { // its generic types may name classes that are missing
            for (RecordComponent component : record.getRecordComponents()) {
                columns.add(component.getType());
            }
        } else {
            Beans.properties(record).forEach(property -> columns.add(property.type()));
        }
        columns.add(boolean.class);
        return Optional.of(new Shape(record, true, List.copyOf(columns), first(columns.size() - 1)));
    }

    /** The shape of a {@link Pair} as a key. It has no setter. */
    public static Shape ofPair(Shape key, Shape value) {
        List<Class<?>> columns = new ArrayList<>(key.columns);
        columns.addAll(value.columns);
        return new Shape(Pair.class, false, List.copyOf(columns), first(columns.size()), List.of(key, value), null);
    }

    /**
     * One column of encodings, for any type that has a codec. Nobody can change such a value, each function gets an object
     * of its own, and keys are equal exactly where a sorted shuffle finds them so. For one thread, as the codec.
     */
    public static Shape encoded(Codec<Object> codec) {
        return new Shape(byte[].class, CodedColumn.ofEncodings(codec));
    }

    /** The same in a {@linkplain Column#packed packed} column. */
    public static Shape packed(Codec<Object> keys) {
        return new Shape(long.class, new PackedKeys(keys));
    }

    /** Whether it was made with a codec, and not from a class. */
    public boolean isCoded() {
        return coded != null;
    }

    public boolean isPacked() {
        return coded instanceof PackedKeys;
    }

    /**
     * One column of objects that may change, such as the states of a fold. For one thread, as the codec.
     *
     * @param keep makes what the column holds of what it is given, and may have to copy it
     */
    public static Shape ofMutable(Codec<Object> codec, UnaryOperator<Object> keep) {
        return new Shape(Object.class, new CodedColumn(codec, keep, UnaryOperator.identity()));
    }

    private static BitSet first(int count) {
        BitSet bits = new BitSet();
        bits.set(0, count);
        return bits;
    }

    /** The same shape without the components that are not among these. */
    public Shape with(BitSet components) {
        BitSet both = components();
        both.and(components);
        return record ? new Shape(type, true, columns, both) : this;
    }

    public Class<?> type() {
        return type;
    }

    /** Whether it has a column for each component. */
    public boolean isRecord() {
        return record;
    }

    /** The types of all columns, needed or not. */
    public List<Class<?>> columns() {
        return columns;
    }

    public int width() {
        return columns.size();
    }

    /** The columns that are always there. */
    public BitSet components() {
        return (BitSet) needed.clone();
    }

    /** Whether a column belongs to the shape, if it is there. */
    public boolean has(int column) {
        return needed.get(column) || (record && column == width() - 1);
    }

    /** Whether no object in its columns can change, so that a batch may hold them without copies. */
    public boolean isImmutable() {
        for (int i = needed.nextSetBit(0); i >= 0; i = needed.nextSetBit(i + 1)) {
            if (Copies.needed(DataType.of(columns.get(i)))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a table can compare keys in these columns. Keys of other types are {@linkplain #encoded encoded}. */
    public boolean isHashable() {
        return columns.stream()
                .allMatch(column -> Column.holdsNumbers(column) || column.isEnum() || EQUAL_AS_KEYS.contains(column));
    }

    /** Encodes the objects of a column. */
    public Codec<Object> codec(int column) {
        return coded != null ? coded.codec() : Codecs.value(DataType.of(columns.get(column)));
    }

    /** The column that tells which rows are null, or null if it is clear that none is. */
    public Column nullsAmong(Column[] all) {
        Column last = width() == 0 ? null : all[width() - 1];
        return last == null || (!record && last.numbers != null && last.nulls == null) ? null : last;
    }

    /** @param nulls as {@link #nullsAmong} gave it */
    public boolean isNull(Column nulls, int row) {
        return record ? nulls.numbers[row] != 0 : nulls.isNull(row);
    }

    public Column[] allocate(int rows) {
        Column[] all = new Column[width()];
        for (int i = needed.nextSetBit(0); i >= 0; i = needed.nextSetBit(i + 1)) {
            all[i] = Column.of(columns.get(i), rows);
        }
        return all;
    }

    public RowGetter getter() {
        if (coded != null) {
            return coded.getter();
        }
        return sides.isEmpty() ? RowClasses.getter(this, null) : new PairGetter(sides.get(0), sides.get(1));
    }

    public RowSetter setter() {
        return coded != null ? coded.setter() : RowClasses.setter(this, null);
    }

    /** Makes pairs of the columns of two shapes that lie side by side. */
    private static final class PairGetter extends RowGetter {
        private final int keyWidth;
        private final RowGetter keys;
        private final RowGetter values;

        PairGetter(Shape key, Shape value) {
            this.keyWidth = key.width();
            this.keys = key.getter();
            this.values = value.getter();
        }

        @Override
        public void bind(Column[] columns) {
            keys.bind(columns);
            values.bind(Arrays.copyOfRange(columns, keyWidth, columns.length));
        }

        @Override
        public Object get(int row) {
            return new Pair(keys.get(row), values.get(row));
        }
    }
}
