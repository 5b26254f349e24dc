package io.rondo.formats.parquet;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.formats.file.BadRow;
import io.rondo.plan.format.RecordLimit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Assembles all rows that lie in the decoded runs of their leaves: it converts each leaf to a column, builds the elements from
 * those columns without boxes, and cuts them into lists. It leaves to the {@link Assembler} a row that crosses the end of a run,
 * and rows among which one is bad, so that class alone words all refusals.
 */
final class RunAssembler {
    /** @param field its column in the shape of the elements */
    record Leaf(LeafEntries entries, Conversion conversion, int field) {}

    private final long maxBytes = RecordLimit.current().bytes();
    private final List<Leaf> leaves;
    private final LeafEntries first;
    private final int present;
    private final Assembler.Repetition list;
    private final Assembler.Row row;
    private final Column[] columns;
    private final RowGetter getter;

    /** The entry with which each row begins, counted from the next one; the last is the end. */
    private final int[] starts = new int[Column.BATCH_ROWS + 1];

    private final int[] withValues = new int[Column.BATCH_ROWS];
    private final long[] raw = new long[Column.BATCH_ROWS];

    /**
     * @param present the least definition level at which an entry has an element that the shape's getter makes
     * @param list null if a row is a single element
     */
    RunAssembler(List<Leaf> leaves, Shape elements, int present, Assembler.Repetition list, Assembler.Row row) {
        this.leaves = leaves;
        this.first = leaves.get(0).entries;
        this.present = present;
        this.list = list;
        this.row = row;
        this.columns = elements.allocate(Column.BATCH_ROWS);
        this.getter = elements.getter();
    }

    /** Puts up to {@code most} rows into the target, from {@code at} on. Returns how many, or -1 if one of them may be bad. */
    int read(int most, Object[] target, int at) {
        int available = Integer.MAX_VALUE;
        long bytes = 0;
        for (Leaf leaf : leaves) {
            available = Math.min(available, leaf.entries.end - leaf.entries.next);
            bytes += Column.BATCH_ROWS * Long.BYTES + (leaf.entries.bytes == null ? 0L : leaf.entries.bytes.length);
        }
        int rows = list == null ? Math.min(most, available) : findRows(most, available);
        if (rows <= 0) {
            return 0;
        }
        int entries = list == null ? rows : starts[rows];
        if (bytes > maxBytes || starts[0] != 0) {
            return -1;
        }
        for (Leaf leaf : leaves) {
            if (!convert(leaf, entries)) {
                return -1;
            }
        }
        getter.bind(columns);
        for (int i = 0; i < rows; i++) {
            if (list != null
                    && first.definitions[first.next + starts[i]] < list.filled()
                    && starts[i + 1] > starts[i] + 1) {
                return -1; // damage: an empty list goes on
            }
            target[at + i] = list == null ? element(i) : list(starts[i], starts[i + 1]);
        }
        for (Leaf leaf : leaves) {
            leaf.entries.next += entries;
        }
        return rows;
    }

    private int findRows(int most, int available) {
        int found = 0;
        for (int entry = 0; entry < available && found <= most; entry++) {
            starts[found] = entry;
            found += 1 - (int) first.repetitions[first.next + entry];
        }
        return found - 1;
    }

    private boolean convert(Leaf leaf, int count) {
        LeafEntries entries = leaf.entries;
        if (!Arrays.equals(
                entries.repetitions,
                entries.next,
                entries.next + count,
                first.repetitions,
                first.next,
                first.next + count)) {
            return false;
        }
        Column column = columns[leaf.field];
        column.nulls = null;
        int values = 0;
        long nulls = 0;
        for (int entry = 0; entry < count; entry++) { // by signs, since a branch would often be mispredicted
            long lacksValue = entries.definitions[entries.next + entry] - entries.maxDefinition;
            withValues[values] = entry;
            values += (int) (~lacksValue >>> (Long.SIZE - 1));
            nulls |= lacksValue & ~(first.definitions[first.next + entry] - present);
        }
        for (int entry = 0; nulls < 0 && entry < count; entry++) {
            if (!entries.hasValue(entries.next + entry) && first.definitions[first.next + entry] >= present) {
                column.set(entry, null);
            }
        }
        row.begin();
        try {
            if (entries.shared != null) {
                share(leaf, values, column);
            } else {
                long[] numbers = column.numbers != null ? column.numbers : raw;
                System.arraycopy(entries.raw, entries.next, numbers, 0, count);
                leaf.conversion.convert(numbers, entries.bytes, withValues, 0, values, column);
            }
        } catch (BadRow e) {
            return false;
        }
        return row.problem == null
                && (column.nulls == null || leaf.conversion.type().nullable());
    }

    private void share(Leaf leaf, int values, Column column) {
        LeafEntries entries = leaf.entries;
        for (int i = 0; i < values; i++) {
            int index = (int) entries.raw[entries.next + withValues[i]];
            if (entries.shared[index] == null) {
                entries.shared[index] = entries.dictionary.convert(leaf.conversion, index, 0);
            }
            column.set(withValues[i], entries.shared[index]);
        }
    }

    private Object element(int entry) {
        return first.definitions[first.next + entry] >= present ? getter.get(entry) : null;
    }

    private List<Object> list(int from, int to) {
        long definition = first.definitions[first.next + from];
        if (definition < list.filled()) {
            return definition < list.present() ? null : new ArrayList<>();
        }
        List<Object> elements = new ArrayList<>(to - from);
        for (int entry = from; entry < to; entry++) {
            elements.add(element(entry));
        }
        return elements;
    }
}
