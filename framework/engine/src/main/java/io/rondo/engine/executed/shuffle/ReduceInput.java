package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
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
    private K key;

    /** Whether the cursor still stands at the group's first row. */
    private boolean atFirst;

    private boolean iterated;
    private long taken;

    public ReduceInput(Partition partition, ShuffleShape<K, V> shape) {
        this.rows = new RowCursor<>(partition, shape);
    }

    @Override
    public boolean nextGroup() throws IOException {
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
        return atFirst || (rows.hasRow() && rows.change() != SortedBatch.NEW_GROUP);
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
                return isInGroup();
            } catch (IOException e) {
                throw unreadable(e);
            }
        }

        @Override
        public V next() {
            if (!hasNext()) {
                throw new NoSuchElementException("the group has no further value");
            }
            atFirst = false;
            taken++;
            try {
                return rows.take();
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
    }

    private static UncheckedIOException unreadable(IOException e) {
        return new UncheckedIOException("a map's output could not be read: " + e.getMessage(), e);
    }
}
