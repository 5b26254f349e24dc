package io.rondo.mapreduce.shuffle;

import io.rondo.engine.executed.sort.KeyPrefetch;
import io.rondo.plan.bytes.ByteOutput;
import org.apache.hadoop.io.RawComparator;

/** Goes through the records of one partition of a {@link KeyTable}, in the order of their keys. For one thread. */
final class TableCursor {
    /** The current key, serialized. */
    final ByteOutput key = new ByteOutput(64);

    int valueOffset;
    int valueLength;

    private final KeyTable<?, ?> table;
    private final int[] entries;
    private final KeyPrefetch ahead;
    private final KeyForm form;
    private final RawComparator<?> grouping;
    private final ByteOutput nextKey = new ByteOutput(64);
    private int index;
    private int nextRun = KeyTable.NO_RUN;
    private int repeatsLeft;
    private long passed;
    /** A comparator may tell even equal keys apart. */
    private boolean groupsWithItself = true;

    private boolean groupsWithNextKey;

    /**
     * Stands before the entry with the index {@code from}.
     *
     * @param grouping null if each distinct key is a group
     */
    TableCursor(KeyTable<?, ?> table, int[] entries, int from, KeyForm form, RawComparator<?> grouping) {
        this.table = table;
        this.entries = entries;
        this.index = from - 1;
        this.ahead = new KeyPrefetch(table, entries);
        this.form = form;
        this.grouping = grouping;
    }

    boolean next() {
        if (repeatsLeft == 0 && !nextValue()) {
            return false;
        }
        repeatsLeft--;
        passed++;
        return true;
    }

    private boolean nextValue() {
        if (nextRun == KeyTable.NO_RUN) {
            if (index + 1 == entries.length) {
                return false;
            }
            nextRun = table.firstRun(ahead.pointer(++index, entries.length));
            readKey();
        }
        valueOffset = table.valueOffset(nextRun);
        valueLength = table.valueLength(nextRun);
        repeatsLeft = table.repeats(nextRun);
        nextRun = table.nextRun(nextRun);
        return true;
    }

    private void readKey() {
        unpack(entries[index], key);
        if (grouping != null) {
            groupsWithItself = isInGroup(key);
            groupsWithNextKey = index + 1 < entries.length && isInGroup(unpack(entries[index + 1], nextKey));
        }
    }

    private ByteOutput unpack(int entry, ByteOutput out) {
        out.position = 0;
        form.unpack(table.bytes(), table.offset(entry), table.length(entry), out);
        return out;
    }

    private boolean isInGroup(ByteOutput other) {
        return grouping.compare(key.bytes, 0, key.position, other.bytes, 0, other.position) == 0;
    }

    /** Whether the next record belongs to the group of the current one. */
    boolean groupContinues() {
        return repeatsLeft > 0 || nextRun != KeyTable.NO_RUN ? groupsWithItself : groupsWithNextKey;
    }

    byte[] valueBytes() {
        return table.bytes();
    }

    /** The number of records up to the current one. */
    long passed() {
        return passed;
    }

    /** Another cursor at the current record. */
    TableCursor copy() {
        TableCursor copy = new TableCursor(table, entries, index + 1, form, grouping);
        copy.readKey();
        copy.nextRun = nextRun;
        copy.repeatsLeft = repeatsLeft;
        copy.valueOffset = valueOffset;
        copy.valueLength = valueLength;
        copy.passed = passed;
        return copy;
    }
}
