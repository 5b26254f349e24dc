package io.rondo.engine.executed.local;

import io.rondo.api.Emitter;
import io.rondo.api.Reducer;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.merge.ReduceInput;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.sort.SortBuffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A shuffle that is sorted and merged as on a cluster, and keeps its sorted runs in memory. For one thread. */
public final class LocalShuffle<K, V> {
    private static final int ARENA = 256 << 10;

    /** All runs are merged at once, so the directory is not used. */
    private final DataSettings settings =
            new DataSettings(ARENA, Path.of(""), new WorkerMemory(0, 1).open(), ARENA, Integer.MAX_VALUE);

    private final ShuffleShape<K, V> shape;
    /** By partition, in the order of their records' arrival. */
    private final List<List<SegmentSource>> runs = new ArrayList<>();
    /** That of the task which has sent last, and its buffer. Null once that has been written. */
    private ShuffleShape<K, V> sender;

    private SortBuffer<K, V> buffer;

    public LocalShuffle(ShuffleShape<K, V> shape) {
        this.shape = shape;
        for (int i = 0; i < shape.partitions(); i++) {
            runs.add(new ArrayList<>());
        }
    }

    /** Adds a copy of a record; key and value may be changed afterwards. */
    public void add(K key, V value) {
        add(shape, key, value);
    }

    /** The same for a task that has codecs and a partitioner of its own. */
    @SuppressWarnings("ReferenceEquality") // each task has one shape
    void add(ShuffleShape<K, V> own, K key, V value) {
        while (sender != own || !buffer.add(key, value)) {
            endRun();
            sender = own;
            buffer = new SortBuffer<>(own, settings);
        }
    }

    private void endRun() {
        if (sender == null) {
            return;
        }
        try {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            List<MapOutput.Segment> segments = buffer.write(out);
            byte[] bytes = out.toByteArray();
            for (int part = 0; part < runs.size(); part++) {
                runs.get(part).add(SegmentSource.inMemory(bytes, segments.get(part)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sender = null;
        buffer = null;
    }

    /** The groups of a partition, as a task with this shape sees them. */
    <A, B> Groups<A, B> groups(int part, ShuffleShape<A, B> own) throws IOException {
        endRun();
        return new ReduceInput<>(runs.get(part), own, settings, new AttemptTimer());
    }

    /** Gives each encoded record to the visitor, partition after partition. */
    void readAll(BatchHost.Visitor visitor) throws Exception {
        endRun();
        for (SegmentSource run : runs.stream().flatMap(List::stream).toList()) {
            try (SegmentCursor record = new SegmentCursor(run)) {
                while (record.next()) {
                    visitor.accept(
                            new ByteView().set(record.key, 0, record.keyLength),
                            new ByteView().set(record.valueBytes(), record.valueOffset, record.valueLength));
                }
            }
        }
    }

    /**
     * Passes the groups of one partition to a reducer, in order. The caller calls its setup and cleanup.
     *
     * @throws Exception unchanged from the reducer
     */
    public <K2, V2> void reduce(int part, Reducer<K, V, K2, V2> reducer, Emitter<K2, V2> out) throws Exception {
        reduce(part, shape, reducer, out);
    }

    /** A view is overwritten as soon as it is no longer valid. */
    <K2, V2> void reduce(int part, ShuffleShape<K, V> own, Reducer<K, V, K2, V2> reducer, Emitter<K2, V2> out)
            throws Exception {
        for (Groups<K, V> groups = groups(part, own); groups.nextGroup(); ) {
            BorrowedView<K> key = BorrowedView.of(groups.key());
            BorrowedView.Values<V> values = new BorrowedView.Values<>(groups.values());
            reducer.reduce(key.value(), values, out);
            key.end();
            values.end();
        }
    }
}
