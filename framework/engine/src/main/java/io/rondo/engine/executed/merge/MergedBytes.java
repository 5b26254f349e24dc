package io.rondo.engine.executed.merge;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import java.io.IOException;
import java.util.List;

/** Iterates over a partition's records in order, and neither decodes nor groups them. For one thread. */
public final class MergedBytes implements AutoCloseable {
    private final List<? extends SegmentSource> sources;
    private final ShuffleShape<?, ?> shape;
    private final DataSettings settings;
    private final AttemptTimer timer;
    private MultiPassMerge<?, ?> passes;
    private Merger merger;

    /** Opens nothing before the first call of {@link #next}. */
    public MergedBytes(
            List<? extends SegmentSource> sources,
            ShuffleShape<?, ?> shape,
            DataSettings settings,
            AttemptTimer timer) {
        this.sources = sources;
        this.shape = shape;
        this.settings = settings;
        this.timer = timer;
    }

    /** Returns the next record, which is valid until the next call, or null after the last. */
    public SegmentCursor next() throws IOException {
        if (merger == null) {
            open();
        }
        return merger.next() ? merger.current() : null;
    }

    private void open() throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.MERGING);
        passes = MultiPassMerge.of(sources, shape, settings.scratch(), settings.fanIn(), timer);
        merger = new Merger(passes.sources(), shape.keys().order());
        timer.switchTo(before);
    }

    @Override
    public void close() throws IOException {
        MultiPassMerge<?, ?> files = passes;
        try (files) {
            if (merger != null) {
                merger.close();
            }
        }
    }
}
