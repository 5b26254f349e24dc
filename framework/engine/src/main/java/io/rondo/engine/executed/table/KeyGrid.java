package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Remembers the numbers that a table has given to keys whose components have few values: numbers that lie close
 * together, or a few objects. Each value has a place on the axis of its component, and a key's places, side by side, are
 * its cell in an array. So a known key is neither hashed nor compared. For one thread.
 */
final class KeyGrid {
    /** So many cells are always allowed. More need a table with a key for every {@link #CELLS_PER_KEY} of them. */
    private static final int FREE_CELLS = 1 << 16;

    private static final int CELLS_PER_KEY = 8;
    private static final int MAX_BITS = 19;

    /** The batches for which it is left out after keys that did not fit. */
    private static final int PAUSE = 256;

    private final KeyTable table;
    private final Axis[] axes;

    /** A key's number plus 1, or 0. */
    private int[] cells = {0};

    /** By place in the batch's list. */
    private final int[] cellOfRow = new int[Column.BATCH_ROWS];

    // Of the rows that it does not know: the rows, their places in the batch's list, and their numbers.
    private final int[] otherRows = new int[Column.BATCH_ROWS];
    private final int[] otherPlaces = new int[Column.BATCH_ROWS];
    private final int[] otherNumbers = new int[Column.BATCH_ROWS];

    private int paused;

    KeyGrid(Shape keys, KeyTable table) {
        this.table = table;
        this.axes = new Axis[keys.width() - (keys.isRecord() ? 1 : 0)];
        Arrays.setAll(axes, i -> new Axis());
    }

    /** Does what {@link KeyTable#add} does, and gives the table only the rows that it does not know. */
    void add(Column[] batch, int[] rows, int count, int[] found) {
        paused = Math.max(0, paused - 1);
        if (paused > 0 || !suits(batch) || !(locate(batch, rows, count) || widen(batch, rows, count))) {
            table.add(batch, rows, count, found);
        } else if (lookUp(count, found)) {
            addOthers(batch, rows, count, found);
        }
    }

    private boolean suits(Column[] batch) {
        for (int i = 0; i < axes.length; i++) {
            if (batch[i].compact != null || batch[i].packed != null) {
                return false;
            }
        }
        return batch.length == axes.length || batch[axes.length] == null; // no record is null
    }

    /** Finds the cells of the rows. Returns false if a value lies beyond its axis. */
    private boolean locate(Column[] batch, int[] rows, int count) {
        Arrays.fill(cellOfRow, 0, count, 0);
        boolean fit = true;
        for (int i = 0, shift = 0; i < axes.length; shift += axes[i++].bits) {
            fit &= axes[i].place(batch[i], rows, count, cellOfRow, shift) >>> axes[i].bits == 0;
        }
        return fit;
    }

    /** Forgets all keys, and locates the rows on longer axes. Returns false if that takes too many cells. */
    private boolean widen(Column[] batch, int[] rows, int count) {
        int bits = 0;
        for (int i = 0; i < axes.length; i++) {
            bits += axes[i].widen(batch[i], rows, count);
        }
        if (bits <= MAX_BITS && 1 << bits <= Math.max(FREE_CELLS, (long) CELLS_PER_KEY * table.size())) {
            cells = new int[1 << bits];
            return locate(batch, rows, count);
        }
        clear();
        paused = PAUSE;
        return false;
    }

    /** Returns whether some rows are unknown. They get -1. */
    private boolean lookUp(int count, int[] found) {
        int signs = 0;
        for (int i = 0; i < count; i++) {
            int number = cells[cellOfRow[i]] - 1;
            found[i] = number;
            signs |= number;
        }
        return signs < 0;
    }

    private void addOthers(Column[] batch, int[] rows, int count, int[] found) {
        int others = 0;
        for (int i = 0; i < count; i++) {
            otherRows[others] = rows[i];
            otherPlaces[others] = i;
            others += found[i] >>> 31;
        }
        table.add(batch, otherRows, others, otherNumbers);
        for (int i = 0; i < others; i++) {
            found[otherPlaces[i]] = otherNumbers[i];
            cells[cellOfRow[otherPlaces[i]]] = otherNumbers[i] + 1;
        }
    }

    /** Forgets all keys and gives up its memory. To be called when the table is cleared. */
    void clear() {
        Arrays.setAll(axes, i -> new Axis());
        cells = new int[1];
    }

    /** The places of one component's values. Null has place 0. */
    private static final class Axis {
        private static final int MAX_OBJECTS = 1 << 11;
        private static final int MAX_LENGTH = 128;
        private static final int SLOT_BITS = 12;
        private static final int GOLDEN_RATIO = 0x9E3779B9;

        /** All places are below two to this power. */
        int bits;

        /** The place of a number is its distance from this one, which has none. */
        private long origin;

        private long least = Long.MAX_VALUE;
        private long greatest = Long.MIN_VALUE;

        /** Objects get their places in the order of their arrival. */
        private final Map<Object, Integer> places = new HashMap<>();

        private boolean hasRefused;

        /** The latest objects and their places, by {@linkplain Column#codes code} or hash. Readers repeat their objects. */
        private Object[] recent;

        private int[] recentPlaces;

        /** Puts the places into the cells. Returns them laid over each other, or less than 0 if a value has none. */
        long place(Column column, int[] rows, int count, int[] cells, int shift) {
            if (column.numbers != null) {
                return column.nulls == null
                        ? placeNumbers(column.numbers, rows, count, cells, shift)
                        : placeNullable(column, rows, count, cells, shift);
            } else if (recent == null) {
                recent = new Object[1 << SLOT_BITS];
                recentPlaces = new int[recent.length];
            }
            return column.codes == null
                    ? placeObjects(column.objects, rows, count, cells, shift)
                    : placeCoded(column.objects, column.codes, rows, count, cells, shift);
        }

        private long placeNumbers(long[] numbers, int[] rows, int count, int[] cells, int shift) {
            long all = 0;
            for (int i = 0; i < count; i++) {
                long place = numbers[rows[i]] - origin;
                cells[i] |= (int) place << shift;
                all |= place | place - 1;
            }
            return all;
        }

        private long placeNullable(Column column, int[] rows, int count, int[] cells, int shift) {
            long all = 0;
            for (int i = 0; i < count; i++) {
                long place = column.numbers[rows[i]] - origin;
                long present = column.nulls[rows[i]] ? 0 : -1;
                cells[i] |= (int) (place & present) << shift;
                all |= (place | place - 1) & present;
            }
            return all;
        }

        private int placeCoded(Object[] objects, long[] codes, int[] rows, int count, int[] cells, int shift) {
            int all = 0;
            for (int i = 0; i < count; i++) {
                int place = placeOf(objects[rows[i]], (int) codes[rows[i]] & (1 << SLOT_BITS) - 1);
                cells[i] |= place << shift;
                all |= place;
            }
            return all;
        }

        private int placeObjects(Object[] objects, int[] rows, int count, int[] cells, int shift) {
            int all = 0;
            for (int i = 0; i < count; i++) {
                Object value = objects[rows[i]];
                int place = value == null
                        ? 0
                        : placeOf(value, value.hashCode() * GOLDEN_RATIO >>> (Integer.SIZE - SLOT_BITS));
                cells[i] |= place << shift;
                all |= place;
            }
            return all;
        }

        private int placeOf(Object value, int slot) {
            return recent[slot] == value ? recentPlaces[slot] : learn(value, slot);
        }

        private int learn(Object value, int slot) {
            if (value == null) {
                return 0;
            }
            Integer place = places.get(value);
            if (place == null) {
                hasRefused |= places.size() == MAX_OBJECTS
                        || value instanceof byte[]
                        || (value instanceof String text && text.length() > MAX_LENGTH);
                if (hasRefused) {
                    return -1;
                }
                place = places.size() + 1;
                places.put(value, place);
            }
            recent[slot] = value;
            recentPlaces[slot] = place;
            return place;
        }

        /** Makes room for a batch that it has tried to place, and returns the bits. Numbers get room on both sides. */
        int widen(Column column, int[] rows, int count) {
            for (int i = 0; column.numbers != null && i < count; i++) {
                if (!column.isNull(rows[i])) {
                    least = Math.min(least, column.numbers[rows[i]]);
                    greatest = Math.max(greatest, column.numbers[rows[i]]);
                }
            }
            if (hasRefused || (least <= greatest && greatest - least >>> MAX_BITS != 0)) {
                return Long.SIZE;
            }
            int needed = least <= greatest ? (int) (greatest - least) + 1 : places.size();
            bits = Integer.SIZE - Integer.numberOfLeadingZeros(least <= greatest ? needed + needed / 4 : needed);
            origin = least - 1 - ((1 << bits) - 1 - needed) / 2;
            return bits;
        }
    }
}
