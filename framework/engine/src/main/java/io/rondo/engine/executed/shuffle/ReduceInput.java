package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.plan.bytes.ByteInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Gives a reducer the groups of its partition in order, and each group's values as a stream. For one thread.
 *
 * <p>With a fold there is one value for each distinct key. That is one for each group, unless only a part of the key
 * determines the group.
 */
public final class ReduceInput<K, V> implements Groups<K, V>, Received {
    private final RowCursor<K, V> rows;
    private final Codec<V> codec;
    private final ValueList list = new ValueList();
    private final ByteInput in = new ByteInput();
    private K key;

    /** Whether the cursor still stands at the group's first row. */
    private boolean atFirst;

    /** The value of a run, if no reducer can change it, and the records that are still to get it. Other values are decoded afresh. */
    private V repeated;

    private long repetitions;
    private boolean iterated;
    private long taken;

    public ReduceInput(Partition partition, ShuffleShape<K, V> shape) {
        this(new RowCursor<>(partition.withLists(), shape), shape);
    }

    ReduceInput(RowCursor<K, V> rows, ShuffleShape<K, V> shape) {
        this.rows = rows;
        this.codec = shape.values();
    }

    @Override
    public boolean nextGroup() throws IOException {
        repetitions = 0;
        list.left = 0;
        for (; isInGroup(); atFirst = false) {
            rows.advance();
        }
        if (!rows.hasRow()) {
            return false;
        }
        key = rows.key();
        atFirst = true;
        iterated = false;
        return true;
    }

    private boolean isInGroup() throws IOException {
        return list.left > 0 || atFirst || (rows.hasRow() && rows.change() != SortedBatch.NEW_GROUP);
    }

    /**
     * The key of the group's first record. It does not change while values are iterated over, even if a part of the key
     * determines the group and the rest differs: user code may keep the key. A reducer that needs data of each record
     * must find it in the record's value.
     */
    @Override
    public K key() {
        return key;
    }

    /** The values that were asked for so far, over all groups. */
    public long taken() {
        return taken;
    }

    @Override
    public Iterable<V> values() {
        return () -> {
            if (iterated) {
                throw Groups.iteratedTwice();
            }
            iterated = true;
            return new Values();
        };
    }

    private V take() throws IOException {
        atFirst = false;
        if (list.left == 0 && !rows.takeList(list)) {
            return rows.take();
        }
        list.next();
        V value = codec.read(in.reset(list.bytes(), list.start, list.length));
        if (list.left > 0 && list.isInRun() && (value == null || ImmutableTypes.isImmutable(value))) {
            repeated = value;
            repetitions = list.left;
            list.left = 0;
        }
        return value;
    }

    /** Takes the group and the next ones out of the partition, with about so many records. */
    public KeyRange detachRange(long records, long maxBytes) throws IOException {
        atFirst = false;
        KeyRange range = new KeyRange(rows, records, maxBytes);
        taken += range.records();
        return range;
    }

    @Override
    public boolean next() throws IOException {
        return nextGroup();
    }

    @Override
    public Object value() {
        return values();
    }

    private final class Values implements Iterator<V> {
        @Override
        public boolean hasNext() {
            try {
                return repetitions > 0 || isInGroup();
            } catch (IOException e) {
                throw unreadable(e);
            }
        }

        @Override
        public V next() {
            taken++;
            if (repetitions > 0) {
                repetitions--;
                return repeated;
            } else if (!hasNext()) {
                throw new NoSuchElementException("the group has no further value");
            }
            try {
                return take();
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
    }

    private static UncheckedIOException unreadable(IOException e) {
        return new UncheckedIOException("a map's output could not be read: " + e.getMessage(), e);
    }
}
