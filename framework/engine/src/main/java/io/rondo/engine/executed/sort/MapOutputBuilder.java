package io.rondo.engine.executed.sort;

import io.rondo.api.Emitter;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.merge.SpillMerge;
import io.rondo.engine.executed.merge.SpillOutputStream;
import io.rondo.engine.executed.merge.Spills;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.MapOutput;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Collects the records that a mapper emits, and writes one file with a sorted segment for each partition. For one
 * thread.
 */
public final class MapOutputBuilder<K, V> implements Emitter<K, V>, AutoCloseable {
    private static final int STREAM_BUFFER = 256 << 10;
    private static final int MIN_STREAM_BUFFER = 512;

    private final Path file;
    private final SortBuffer<K, V> buffer;
    private final Spills spills;
    private final int fanIn;
    private final int level;
    private final SpillMerge<K, V> merge;
    private final AttemptTimer timer;
    private boolean finished;

    /** @param file {@link #finish} appends to it, and counts offsets from where it began */
    public MapOutputBuilder(ShuffleShape<K, V> shape, DataSettings settings, Path file, AttemptTimer timer) {
        this.timer = timer;
        this.file = file;
        this.merge = new SpillMerge<>(shape);
        this.buffer = new SortBuffer<>(shape, settings);
        this.fanIn = settings.fanIn();
        this.level = settings.level();
        settings.share()
                .need(DataSettings.bufferMemory(
                        shape.fold().isPresent() ? settings.foldArena() : settings.sortArena()));
        this.spills = new Spills(settings.scratch(), settings.share(), timer);
    }

    /** Throws UncheckedIOException if a spill cannot be written. */
    @Override
    public void emit(K key, V value) {
        if (!buffer.add(key, value)) {
            spill();
            if (!buffer.add(key, value)) {
                throw new IllegalStateException("a record does not fit an empty buffer");
            }
        }
    }

    /** Writes the records in memory as a sorted run. Throws UncheckedIOException if that fails. */
    public void spill() {
        try {
            writeSpill();
        } catch (IOException e) {
            throw new UncheckedIOException("a spill could not be written: " + e.getMessage(), e);
        }
    }

    private void writeSpill() throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.SORTING);
        spills.add(buffer.encodedBound(), buffer::write);
        buffer.clear();
        timer.switchTo(before);
    }

    /** Merges the spills with the records in memory and writes the file. To be called once. */
    public MapOutput finish() throws IOException {

        List<MapOutput.Segment> segments;
        try (OutputStream out = new BufferedOutputStream(new SpillOutputStream(file, timer), streamBuffer())) {
            segments = write(out);
        }
        finished = true;
        return new MapOutput(file, segments);
    }

    private int streamBuffer() {
        return spills.spills().isEmpty()
                ? (int) Math.max(MIN_STREAM_BUFFER, Math.min(STREAM_BUFFER, buffer.encodedBound()))
                : STREAM_BUFFER;
    }

    private List<MapOutput.Segment> write(OutputStream out) throws IOException {
        if (spills.spills().isEmpty()) {
            timer.switchTo(AttemptTimer.Work.SORTING);
            return buffer.write(out);
        }
        if (!buffer.isEmpty()) {
            writeSpill();
        }
        timer.switchTo(AttemptTimer.Work.MERGING);
        spills.reduceTo(fanIn, (some, to) -> merge.merge(some, to, level));
        return merge.merge(spills.spills(), out, level);
    }

    @Override
    public void close() throws IOException {
        buffer.release();
        try (spills) {
            if (!finished) {
                Files.deleteIfExists(file);
            }
        }
    }
}
