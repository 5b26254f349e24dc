package io.rondo.engine.executed.merge;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Reduces any number of sorted segments to few enough for one merge, by merging neighbours into scratch files; see
 * {@link MergeWindow}. A scratch file is deleted as soon as it is merged further, the last ones by {@link #close}.
 */
final class MultiPassMerge<K, V> implements AutoCloseable {
    private static final int STREAM_BUFFER = 256 << 10;

    private final SpillMerge<K, V> merge;
    private final Path scratch;
    private final AttemptTimer timer;
    private final List<SegmentSource> sources;
    private final Map<SegmentSource, Path> files = new IdentityHashMap<>();

    private MultiPassMerge(
            List<? extends SegmentSource> sources, ShuffleShape<K, V> shape, Path scratch, AttemptTimer timer) {
        this.timer = timer;
        this.sources = new ArrayList<>(sources);
        this.merge = new SpillMerge<>(shape);
        this.scratch = scratch;
    }

    /** Merges the sources until at most {@code most} are left, in their order. Deletes its files if it fails. */
    static <K, V> MultiPassMerge<K, V> of(
            List<? extends SegmentSource> sources, ShuffleShape<K, V> shape, Path scratch, int most, AttemptTimer timer)
            throws IOException {
        MultiPassMerge<K, V> merge = new MultiPassMerge<>(sources, shape, scratch, timer);
        boolean done = false;
        try {
            merge.reduceTo(most);
            done = true;
            return merge;
        } finally {
            if (!done) {
                merge.close();
            }
        }
    }

    List<SegmentSource> sources() {
        return sources;
    }

    private void reduceTo(int most) throws IOException {
        while (sources.size() > most) {
            MergeWindow step = MergeWindow.cheapest(
                    sources.stream().mapToLong(SegmentSource::length).toArray(), most);
            List<SegmentSource> window = sources.subList(step.from(), step.to());
            SegmentSource merged = toFile(window);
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

    private SegmentSource toFile(List<SegmentSource> window) throws IOException {
        Files.createDirectories(scratch);
        Path file = scratch.resolve("merge-" + UUID.randomUUID());
        boolean whole = false;
        try (Merger merger = merge.merger(window);
                OutputStream out = new BufferedOutputStream(new SpillOutputStream(file, timer), STREAM_BUFFER)) {
            SegmentWriter writer = new SegmentWriter(out);
            writer.begin();
            merge.write(merger, writer);
            MapOutput.Segment segment = writer.end(0);
            SegmentSource merged = SegmentSource.inFile(file, segment);
            out.flush();
            files.put(merged, file);
            timer.spilledSorted(segment.length(), segment.records());
            whole = true;
            return merged;
        } finally {
            if (!whole) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Path file : files.values()) {
            Files.deleteIfExists(file);
        }
        files.clear();
    }
}
