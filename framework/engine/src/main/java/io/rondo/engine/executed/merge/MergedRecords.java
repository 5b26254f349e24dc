package io.rondo.engine.executed.merge;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Iterates over a partition's records in order, folded if there is a fold, for a reduce without a reducer, which needs
 * no groups. For one thread.
 */
public final class MergedRecords<K, V> implements AutoCloseable {
    private final ShuffleShape<K, V> shape;
    private final boolean views;
    private final MultiPassMerge merge;
    private final Merger merger;
    /** Null without a fold. */
    private final FoldedMerge<K, V> folded;

    private final ByteInput input = new ByteInput();
    private final ByteView keyView = new ByteView();
    /** Unlike a plain view, it knows the encoding of null. */
    private final Codec<ByteView> valueViews = Codecs.value(ByteView.class);

    private final ByteOutput lastKey = new ByteOutput(64);
    private long lastPrefix;
    private long records;
    private long keys;

    /**
     * Merges sources, in several passes if there are more than may be open at once.
     *
     * @param views whether {@link #key} and {@link #value} may be views of bytes in place of strings and arrays
     */
    public MergedRecords(
            List<? extends SegmentSource> sources,
            ShuffleShape<K, V> shape,
            boolean views,
            DataSettings settings,
            AttemptTimer timer)
            throws IOException {
        this.shape = shape;
        this.views = views;
        this.merge = new MultiPassMerge(sources, shape, settings, timer);
        this.merger = merge.open();
        this.folded = shape.fold().isPresent() ? new FoldedMerge<>(shape, merger) : null;
    }

    /**
     * Moves to the next record, or to the next key if there is a fold. Views of the record before are no longer valid.
     */
    public boolean next() throws IOException {
        if (folded != null) {
            if (!folded.next()) {
                return false;
            }
            keys++;
        } else {
            if (!merger.next()) {
                return false;
            }
            records++;
            count(merger.current());
        }
        return true;
    }

    private void count(SegmentCursor record) {
        if (keys == 0
                || record.prefix != lastPrefix
                || !Arrays.equals(lastKey.bytes, 0, lastKey.position, record.key, 0, record.keyLength)) {
            keys++;
            lastPrefix = record.prefix;
            lastKey.position = 0;
            lastKey.write(record.key, 0, record.keyLength);
        }
    }

    /** The key to name in an error message: the one whose values the fold was given last, or null if there is none. */
    public Object lastKeyRead() {
        return folded == null && records == 0 ? null : key();
    }

    public Object key() {
        byte[] bytes = folded != null ? folded.key : merger.current().key;
        int length = folded != null ? folded.keyLength : merger.current().keyLength;
        if (views && length > 0 && bytes[0] != 0 && shape.keys().plain()) {
            return keyView.set(bytes, 0, length);
        }
        return shape.keys().read(input.reset(Arrays.copyOf(bytes, length), 0, length));
    }

    public Object value() {
        if (folded != null) {
            return folded.value();
        }
        SegmentCursor record = merger.current();
        Codec<?> codec = views && shape.values().plain() ? valueViews : shape.values();
        return codec.read(input.reset(record.valueBytes(), record.valueOffset, record.valueLength));
    }

    /** Number of records so far, before folding. */
    public long records() {
        return folded != null ? folded.merged() : records;
    }

    /** Number of distinct keys so far. */
    public long keys() {
        return keys;
    }

    @Override
    public void close() throws IOException {
        merge.close();
    }
}
