package io.rondo.engine.executed.merge;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Merges any number of sorted segments, and neither decodes nor groups their records. It first reduces them to the
 * {@link DataSettings#fanIn} that may be open at once, by merging neighbours into scratch files; see {@link MergeWindow}.
 * A scratch file is deleted as soon as it is merged further, the last ones by {@link #close}. For one thread.
 */
public final class MultiPassMerge implements AutoCloseable {
    private final SpillMerge<?, ?> merge;
    private final DataSettings settings;
    private final AttemptTimer timer;
    private final List<SegmentSource> sources;
    private final Map<SegmentSource, Path> files = new IdentityHashMap<>();
    private Merger merger;

    /** Opens nothing before the first call of {@link #next} or {@link #open}. */
    public MultiPassMerge(
            List<? extends SegmentSource> sources,
            ShuffleShape<?, ?> shape,
            DataSettings settings,
            AttemptTimer timer) {
        this.timer = timer;
        this.sources = new ArrayList<>(sources);
        this.merge = new SpillMerge<>(shape);
        this.settings = settings;
    }

    /** Returns the next record, which is valid until the next call, or null after the last. */
    public SegmentCursor next() throws IOException {
        if (merger == null) {
            open();
        }
        return merger.next() ? merger.current() : null;
    }

    /** Returns the last pass, which is closed with this object. Deletes its files if it fails. */
    Merger open() throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.MERGING);
        try {
            reduceTo(settings.fanIn());
            merger = merge.merger(sources);
        } finally {
            if (merger == null) {
                close();
            }
        }
        timer.switchTo(before);
        return merger;
    }

    /** Merges the sources until at most {@code most} are left, in their order. */
    private void reduceTo(int most) throws IOException {
        while (sources.size() > most) {
            MergeWindow step = MergeWindow.cheapest(
                    sources.stream().mapToLong(SegmentSource::length).toArray(), most);
            List<SegmentSource> window = sources.subList(step.from(), step.to());
            Spills.Spill spill = Spills.toFile(
                    settings.scratch(), timer, out -> List.of(merge.write(window, new SegmentWriter(out), 0)));
            SegmentSource merged = spill.source(0);
            files.put(merged, spill.file());
            for (SegmentSource source : window) {
                Path file = files.remove(source);
                if (file != null) {
                    Files.deleteIfExists(file);
                }
            }
            window.clear();
            sources.add(step.from(), merged);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (merger != null) {
                merger.close();
            }
        } finally {
            for (Path file : files.values()) {
                Files.deleteIfExists(file);
            }
            files.clear();
        }
    }
}
