package io.rondo.engine.executed.local;

import io.rondo.api.Emitter;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.attempt.BorrowedView;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.ReduceInput;
import io.rondo.engine.executed.shuffle.RowSender;
import io.rondo.engine.executed.table.FlatRows;
import java.nio.file.Path;
import java.util.List;

/** A shuffle of single records outside a job, which is sorted as on a cluster and stays in memory. For one thread. */
public final class LocalShuffle<K, V> {
    /** They grant all memory. */
    private final DataSettings settings = new DataSettings(
            Integer.MAX_VALUE,
            Path.of(System.getProperty("java.io.tmpdir")),
            new WorkerMemory(Long.MAX_VALUE / 2, 1).open(),
            new AttemptTimer(),
            () -> {});

    private final PagedBytes bytes = new PagedBytes(settings.share(), settings.scratch());
    private final ShuffleShape<K, V> shape;
    private final FlatRows flat;
    private final RowSender<K, V> sender;
    private final SegmentWriter writer = new SegmentWriter(bytes);

    /** @param shape has one partition */
    @SuppressWarnings("unchecked") // the columns hold the encodings of these values
    public LocalShuffle(ShuffleShape<K, V> shape) {
        this.shape = shape;
        this.flat = FlatRows.ofEncodings((Codec<Object>) shape.values());
        this.sender = new RowSender<>(shape, flat, (partition, chunk) -> writer.write(0, chunk));
    }

    /** Adds a copy of a record; key and value may be changed afterwards. */
    public void add(K key, V value) {
        sender.emit(key, value);
    }

    /**
     * Passes the groups to a reducer, in order. It is called once, after all records have been added. The caller calls the
     * reducer's setup and cleanup.
     *
     * @throws Exception unchanged from the reducer
     */
    public <K2, V2> void reduce(Reducer<K, V, K2, V2> reducer, Emitter<K2, V2> out) throws Exception {
        sender.flush();
        SegmentSource segment = writer.end().source();
        bytes.seal();
        try (Partition partition =
                new Partition(List.of(segment), Partition.Order.SORT, flat, shape.keys(), settings)) {
            for (Groups<K, V> groups = new ReduceInput<>(partition, shape); groups.nextGroup(); ) {
                BorrowedView.lendGroup(
                        groups.key(), groups.values(), (key, values) -> reducer.reduce(key, values, out));
            }
        }
    }
}
