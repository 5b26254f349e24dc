package io.rondo.engine.executed.merge;

import io.rondo.api.Combiner;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.plan.bytes.ByteInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Gives a reducer the groups of its partition in order, and each group's values as a stream. For one thread.
 *
 * <p>With a fold there is one value for each distinct key. That is one for each group, unless only a part of the key
 * determines the group.
 */
public final class ReduceInput<K, V> implements Groups<K, V>, AutoCloseable {
    private final ShuffleShape<K, V> shape;
    private final Merger merger;
    private final MultiPassMerge merge;
    private final AttemptTimer timer;
    private final ByteInput keyInput = new ByteInput();
    private final ByteInput valueInput = new ByteInput();
    private byte[] group = new byte[64];
    private int groupLength;
    private boolean started;
    /** Whether the merger has a current record. */
    private boolean available;
    /** Whether that record belongs to the current group. */
    private boolean inGroup;
    /**
     * Whether that record was returned. The merger moves on only when the next one is requested, since the value may be
     * a view.
     */
    private boolean returned;

    /** Whether the group's values were iterated over. */
    private boolean iterated;

    private K key;
    private long records;
    private IOException failure;

    /** Merges sources, in several passes if there are more than may be open at once; see {@link DataSettings#fanIn}. */
    public ReduceInput(
            List<? extends SegmentSource> sources, ShuffleShape<K, V> shape, DataSettings settings, AttemptTimer timer)
            throws IOException {
        this.timer = timer;
        this.shape = shape;
        this.merge = new MultiPassMerge(sources, shape, settings, timer);
        this.merger = merge.open();
    }

    /** Moves to the next group and skips the remaining values of this one. */
    @Override
    public boolean nextGroup() throws IOException {
        check();
        try {
            return moveToNextGroup();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    private boolean moveToNextGroup() throws IOException {
        if (!started) {
            started = true;
            available = merger.next();
        } else if (returned) {
            move();
        }
        while (available && inGroup) {
            move();
        }
        if (!available) {
            return false;
        }
        SegmentCursor record = merger.current();
        groupLength = shape.keys().groupLength(record.key, 0, record.keyLength);
        if (group.length < groupLength) {
            group = new byte[2 * groupLength];
        }
        System.arraycopy(record.key, 0, group, 0, groupLength);
        key = shape.keys().read(keyInput.reset(Arrays.copyOf(record.key, record.keyLength), 0, record.keyLength));
        inGroup = true;
        iterated = false;
        return true;
    }

    /**
     * Throws the failure of an earlier read of values, if there was one. It passed through user code, which may have
     * caught or wrapped it, but it is not that code's failure.
     */
    public void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    private void move() throws IOException {
        returned = false;
        available = records % AttemptTimer.SAMPLE == 0 ? timedNext() : merger.next();
        if (available) {
            SegmentCursor record = merger.current();
            int length = shape.keys().groupLength(record.key, 0, record.keyLength);
            inGroup = Arrays.equals(group, 0, groupLength, record.key, 0, length);
        }
    }

    private boolean timedNext() throws IOException {
        long before = timer.spent();
        boolean more = merger.next();
        timer.addSample(AttemptTimer.Work.MERGING, before);
        return more;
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

    /** Number of records returned so far, over all groups. */
    public long records() {
        return records;
    }

    /**
     * The group's values. They can be iterated over once; a second iterator is refused. A view is valid until the next
     * value.
     */
    @Override
    public Iterable<V> values() {
        return () -> {
            if (iterated) {
                throw Groups.iteratedTwice();
            }
            iterated = true;
            return shape.fold().isPresent() ? new FoldedValues(shape.fold().get()) : new Values();
        };
    }

    /** Folds the values of adjacent records with equal keys. */
    private final class FoldedValues implements Iterator<V> {
        private final Combiner<V> fold;
        private final Values values = new Values();
        private byte[] last = new byte[64];
        private int lastLength;

        FoldedValues(Combiner<V> fold) {
            this.fold = fold;
        }

        @Override
        public boolean hasNext() {
            return values.hasNext();
        }

        @Override
        public V next() {
            V sum = values.next();
            remember(merger.current());
            while (values.hasNext() && isLast(merger.current())) {
                sum = fold.combine(sum, values.next());
            }
            return sum;
        }

        private void remember(SegmentCursor record) {
            lastLength = record.keyLength;
            if (last.length < lastLength) {
                last = new byte[2 * lastLength];
            }
            System.arraycopy(record.key, 0, last, 0, lastLength);
        }

        private boolean isLast(SegmentCursor record) {
            return Arrays.equals(last, 0, lastLength, record.key, 0, record.keyLength);
        }
    }

    private final class Values implements Iterator<V> {
        @Override
        public boolean hasNext() {
            if (returned) {
                try {
                    move();
                } catch (IOException e) {
                    failure = e;
                    throw new UncheckedIOException("a map's output could not be read: " + e.getMessage(), e);
                }
            }
            return available && inGroup;
        }

        @Override
        public V next() {
            if (!hasNext()) {
                throw new NoSuchElementException("the group has no further value");
            }
            returned = true;
            records++;
            SegmentCursor record = merger.current();
            int offset = record.valueOffset;
            int length = record.valueLength;
            byte[] bytes = record.valueBytes();
            if (shape.fold().isPresent()) {
                bytes = Arrays.copyOfRange(bytes, offset, offset + length);
                offset = 0;
            }
            return shape.values().read(valueInput.reset(bytes, offset, length));
        }
    }

    @Override
    public void close() throws IOException {
        merge.close();
    }
}
