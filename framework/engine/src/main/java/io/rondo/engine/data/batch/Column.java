package io.rondo.engine.data.batch;

import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The values of one component for many rows, in an array. Primitives and their boxes are in {@link #numbers}, and all
 * other types in {@link #objects}, unless the column is {@link #compact}. A column comes with a list of the rows that
 * count; the others hold anything.
 */
public final class Column {
    /** The most rows of a batch. Sixteen columns of numbers then take 128 KiB, and stay in a core's own cache. */
    public static final int BATCH_ROWS = 1024;

    /** The list of a batch that has all rows from the first. Nobody may change it. */
    @SuppressWarnings("MutablePublicArray")
    public static final int[] ALL_ROWS = IntStream.range(0, BATCH_ROWS).toArray();

    /**
     * Null in a column of objects. Whole numbers and chars are widened, and a boolean is 0 or 1. A double is its raw
     * bits, and a float its raw bits as an int.
     */
    public long[] numbers;

    /** Null in a column of numbers. */
    public Object[] objects;

    /** Which numbers are null. It is null itself if none is, and always in a column of objects. */
    public boolean[] nulls;

    /**
     * Null unless the column is packed, or compact text. Then its values are in these bytes, and each of its
     * {@link #numbers} is the {@linkplain #span span} of one. Packed are the encodings of keys and values in a
     * sorted shuffle, and on their way there. The bytes may be those of a page, a chunk or a table, and last only as long as the batch.
     */
    public ByteOutput packed;

    /** Null unless the numbers stand for objects. Any batch of such a type may come in either form. */
    public Compact compact;

    /**
     * Null unless the objects come from a dictionary or a table. Then it has the place of each there, by which a cache finds
     * an object without touching it. It is only a hint: another object may have had the same place.
     */
    public long[] codes;

    /**
     * Null unless compact texts come from a dictionary. Then {@link #codes} has their places here, where the string of each is kept
     * once a function has asked for it.
     */
    public String[] strings;

    /** Has the objects that {@link #asObjects} has made last. */
    private Column expanded;

    /** Where an encoding starts, in the upper half, and its length, in the lower. */
    public static long span(int start, int end) {
        return (long) start << Integer.SIZE | (end - start);
    }

    public int start(int row) {
        return (int) (numbers[row] >>> Integer.SIZE);
    }

    public int length(int row) {
        return (int) numbers[row];
    }

    private Column(long[] numbers, Object[] objects) {
        this.numbers = numbers;
        this.objects = objects;
    }

    public static Column ofNumbers(int rows) {
        return new Column(new long[rows], null);
    }

    public static Column ofObjects(int rows) {
        return new Column(null, new Object[rows]);
    }

    public static Column ofCompact(Compact form, int rows) {
        Column column = ofNumbers(rows);
        column.compact = form;
        column.packed = form == Compact.TEXT ? new ByteOutput(rows) : null;
        return column;
    }

    /** A column of this one's form. */
    public Column alike(int rows) {
        return compact != null ? ofCompact(compact, rows) : numbers != null ? ofNumbers(rows) : ofObjects(rows);
    }

    /** Itself, unless it is compact. Then it is one of objects that has the listed rows, until the next call. */
    public Column asObjects(int[] rows, int count) {
        if (compact == null) {
            return this;
        }
        expanded = expanded != null && expanded.capacity() == capacity() ? expanded : ofObjects(capacity());
        for (int i = 0; i < count; i++) {
            expanded.objects[rows[i]] = compact.get(this, rows[i]);
        }
        return expanded;
    }

    /** The same for several, of which some may be missing. */
    public static Column[] asObjects(Column[] columns, int[] rows, int count) {
        Column[] all = new Column[columns.length];
        for (int i = 0; i < all.length; i++) {
            all[i] = columns[i] == null ? null : columns[i].asObjects(rows, count);
        }
        return all;
    }

    /** A column for a component of this type. */
    public static Column of(Class<?> type, int rows) {
        return holdsNumbers(type) ? ofNumbers(rows) : ofObjects(rows);
    }

    /** Whether the type is a primitive or its box. */
    public static boolean holdsNumbers(Class<?> type) {
        return type.isPrimitive()
                || type == Long.class
                || type == Double.class
                || type == Integer.class
                || type == Boolean.class
                || type == Float.class
                || type == Short.class
                || type == Byte.class
                || type == Character.class;
    }

    /** How a box is stored in {@link #numbers}. */
    public static long number(Object box) {
        if (box instanceof Double value) {
            return Double.doubleToRawLongBits(value);
        } else if (box instanceof Float value) {
            return Float.floatToRawIntBits(value);
        } else if (box instanceof Boolean value) {
            return value ? 1 : 0;
        }
        return box instanceof Character value ? value : ((Number) box).longValue();
    }

    /** The box of an element of {@link #numbers}. The type is that of the box. */
    public static Object box(long number, Class<?> type) {
        if (type == Long.class) {
            return number;
        } else if (type == Double.class) {
            return Double.longBitsToDouble(number);
        } else if (type == Integer.class) {
            return (int) number;
        } else if (type == Boolean.class) {
            return number != 0;
        } else if (type == Float.class) {
            return Float.intBitsToFloat((int) number);
        } else if (type == Short.class) {
            return (short) number;
        } else if (type == Byte.class) {
            return (byte) number;
        }
        return (char) number;
    }

    /**
     * Brings elements into the cache, in a loop so short that the processor waits for many at once. The caller must store
     * the result, or the compiler drops the loop.
     */
    public static long readAhead(long[] numbers, int[] rows, int count) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += numbers[rows[i]];
        }
        return sum;
    }

    /** The same for the listed rows of this column. */
    public long readAhead(int[] rows, int count) {
        if (numbers != null) {
            return readAhead(numbers, rows, count);
        }
        long present = 0;
        for (int i = 0; i < count; i++) {
            present += objects[rows[i]] == null ? 0 : 1;
        }
        return present;
    }

    public int capacity() {
        return numbers != null ? numbers.length : objects.length;
    }

    public boolean isNull(int row) {
        return numbers == null ? objects[row] == null : nulls != null && nulls[row];
    }

    /** Whether one of the listed rows of a column of numbers is null. */
    public boolean hasNull(int[] rows, int count) {
        for (int i = 0; nulls != null && i < count; i++) {
            if (nulls[rows[i]]) {
                return true;
            }
        }
        return false;
    }

    /** Marks a number as null. */
    public void setNull(int row) {
        if (nulls == null) {
            nulls = new boolean[numbers.length];
        }
        nulls[row] = true;
    }

    public void setNumber(int row, long number) {
        numbers[row] = number;
        if (nulls != null) {
            nulls[row] = false;
        }
    }

    /** Sets a value of any type, or null. A compact column holds objects from the first value on that has no number. */
    public void set(int row, Object value) {
        if (numbers == null) {
            objects[row] = value;
        } else if (value == null) {
            setNull(row);
        } else if (compact == null) {
            setNumber(row, number(value));
        } else {
            setCompact(row, value);
        }
    }

    private void setCompact(int row, Object value) {
        long number = compact.exactNumber(value, packed);
        if (number != Compact.UNFIT) {
            setNumber(row, number);
            return;
        }
        objects = new Object[numbers.length];
        Arrays.setAll(objects, each -> compact.get(this, each));
        objects[row] = value;
        numbers = null;
        nulls = null;
        packed = null;
        compact = null;
    }

    /** Gives a column of objects a compact form, and forgets its values. */
    public void makeCompact(Compact form) {
        numbers = new long[objects.length];
        objects = null;
        compact = form;
        packed = form == Compact.TEXT ? new ByteOutput(numbers.length) : null;
    }

    /** Forgets the nulls and the compact texts, before a reader sets the rows of another batch. */
    public void clear() {
        nulls = null;
        if (packed != null) {
            packed.discard();
            Arrays.fill(numbers, 0);
        }
    }

    /** Copies the listed rows of a column of the same form to the listed places. Spans are copied as they are. */
    public void copy(Column source, int[] rows, int[] places, int count) {
        if (numbers == null) {
            for (int i = 0; i < count; i++) {
                objects[places[i]] = source.objects[rows[i]];
            }
            return;
        }
        for (int i = 0; i < count; i++) {
            numbers[places[i]] = source.numbers[rows[i]];
        }
        nulls = nulls == null && source.nulls != null ? new boolean[numbers.length] : nulls;
        for (int i = 0; nulls != null && i < count; i++) {
            nulls[places[i]] = source.nulls != null && source.nulls[rows[i]];
        }
    }

    /** A value as an object. The type is that of the box if the column holds numbers. */
    public Object get(int row, Class<?> type) {
        if (numbers == null) {
            return objects[row];
        }
        return compact != null ? compact.get(this, row) : isNull(row) ? null : box(numbers[row], type);
    }

    /** Replaces the arrays by copies with another number of rows. */
    public void resize(int rows) {
        numbers = numbers == null ? null : Arrays.copyOf(numbers, rows);
        objects = objects == null ? null : Arrays.copyOf(objects, rows);
        nulls = nulls == null ? null : Arrays.copyOf(nulls, rows);
    }
}
