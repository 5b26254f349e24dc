package io.rondo.engine.executed.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.sort.Run;
import io.rondo.engine.executed.sort.StoredRun;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;

/** The records of a partition in order, folded if there is a fold, for a task that needs no groups. */
public final class PartitionRecords<K, V> implements Received {
    private final RowCursor<K, V> rows;
    private final boolean folds;
    private final boolean viewsKeys;

    /** Null unless the values are views. Unlike a plain view, it knows the encoding of null. */
    private final Codec<ByteView> valueViews;

    private final ByteView keyView = new ByteView();
    private final ByteOutput keptKey = new ByteOutput(64);
    private Object key;
    private Object value;

    /** @param views whether keys and values may be views of bytes in place of strings and arrays */
    public PartitionRecords(Partition partition, ShuffleShape<K, V> shape, boolean views) {
        this.rows = new RowCursor<>(partition, shape);
        this.folds = shape.fold().isPresent();
        this.viewsKeys = views && shape.keys().plain();
        this.valueViews = views && shape.values().plain() && !folds ? Codecs.value(ByteView.class) : null;
    }

    /** Gives the encodings of the keys and values in some segments to a visitor, as they were sent. */
    public static void readEncoded(List<SegmentSource> segments, BiConsumer<ByteView, ByteView> visitor)
            throws IOException {
        ByteView key = new ByteView();
        ByteView value = new ByteView();
        try (Run run = new UngroupedRun(new StoredRun(segments, FlatRows.schemaOfEncodings()))) {
            for (int count = run.next(); count > 0; count = run.next()) {
                Column keys = run.columns()[FlatRows.KEYS];
                Column values = run.columns()[FlatRows.VALUES];
                for (int row = 0; row < count; row++) {
                    visitor.accept(
                            key.set(keys.packed.bytes, keys.start(row), keys.length(row)),
                            value.set(values.packed.bytes, values.start(row), values.length(row)));
                }
            }
        }
    }

    @Override
    public boolean next() throws IOException {
        if (!rows.hasRow()) {
            return false;
        }
        key = viewsKeys ? keyAsView() : rows.key();
        value = valueViews != null ? rows.takeAs(valueViews) : rows.take();
        return true;
    }

    private Object keyAsView() {
        rows.view(FlatRows.KEYS, keyView);
        if (keyView.length == 0 || keyView.bytes[keyView.offset] == 0) {
            return rows.key(); // its encoding may differ from its bytes
        } else if (folds) { // which may go on to the next batch
            keptKey.position = 0;
            keptKey.write(keyView.bytes, keyView.offset, keyView.length);
            keyView.set(keptKey.bytes, 0, keptKey.position);
        }
        return keyView;
    }

    @Override
    public Object key() {
        return key;
    }

    @Override
    public Object value() {
        return value;
    }
}
