package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.attempt.BorrowedView;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Groups records that are sorted by their encoded keys, as simply as possible. Values are folded where keys are equal.
 * A byte view is overwritten as soon as it is no longer valid. For one thread.
 */
final class SortedGroups<K, V> implements Groups<K, V> {
    private final ShuffleShape<K, V> shape;
    private final Iterator<EncodedRecord> records;
    /** Null after the last record. */
    private EncodedRecord ahead;
    /** The part of the key that makes the current group; null before the first. */
    private byte[] group;

    private BorrowedView<K> key = BorrowedView.of(null);
    private BorrowedView<V> value = BorrowedView.of(null);
    private boolean iterated;

    public SortedGroups(ShuffleShape<K, V> shape, Iterator<EncodedRecord> records) {
        this.shape = shape;
        this.records = records;
        take();
    }

    private EncodedRecord take() {
        EncodedRecord taken = ahead;
        ahead = records.hasNext() ? records.next() : null;
        return taken;
    }

    private int groupLength() {
        return shape.keys().groupLength(ahead.key(), 0, ahead.key().length);
    }

    private boolean inGroup() {
        return ahead != null && group != null && Arrays.equals(group, 0, group.length, ahead.key(), 0, groupLength());
    }

    @Override
    public boolean nextGroup() {
        key.end();
        value.end();
        while (inGroup()) {
            take();
        }
        if (ahead == null) {
            return false;
        }
        group = Arrays.copyOf(ahead.key(), groupLength());
        key = BorrowedView.of(shape.keys().decode(ahead.key().clone()));
        iterated = false;
        return true;
    }

    @Override
    public K key() {
        return key.value();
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

    private final class Values implements Iterator<V> {
        @Override
        public boolean hasNext() {
            value.end();
            return inGroup();
        }

        @Override
        public V next() {
            if (!hasNext()) {
                throw new NoSuchElementException("the group has no further value");
            }
            byte[] whole = ahead.key();
            V folded = decodeNext();
            while (shape.fold().isPresent() && ahead != null && Arrays.equals(whole, ahead.key())) {
                folded = shape.fold().get().combine(folded, decodeNext());
            }
            value = BorrowedView.of(folded);
            return value.value();
        }

        private V decodeNext() {
            return shape.values().decode(take().value().clone());
        }
    }
}
