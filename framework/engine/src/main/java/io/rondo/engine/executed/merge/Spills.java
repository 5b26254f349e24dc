package io.rondo.engine.executed.merge;

import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentSource;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The sorted spills of one attempt until they are merged, in memory while there is room, else in scratch files. */
public final class Spills implements AutoCloseable {
    private static final int STREAM_BUFFER = 256 << 10;

    private final Path scratch;
    private final WorkerMemory.Share memory;
    private final List<Spill> spills = new ArrayList<>();
    private final AttemptTimer timer;

    public Spills(Path scratch, WorkerMemory.Share memory, AttemptTimer timer) {
        this.timer = timer;
        this.scratch = scratch;
        this.memory = memory;
    }

    /** A spill: its segments, in a file or in memory. */
    public record Spill(List<MapOutput.Segment> segments, byte[] memory, Path file) {
        long length() {
            return segments.stream().mapToLong(MapOutput.Segment::length).sum();
        }

        long records() {
            return segments.stream().mapToLong(MapOutput.Segment::records).sum();
        }

        SegmentSource source(int partition) {
            MapOutput.Segment segment = segments.get(partition);
            return memory == null ? SegmentSource.inFile(file, segment) : SegmentSource.inMemory(memory, segment);
        }
    }

    /** Writes the segments of one spill. */
    public interface SpillWriter {
        List<MapOutput.Segment> write(OutputStream out) throws IOException;
    }

    /** Adds a spill of at most {@code bound} encoded bytes. */
    public void add(long bound, SpillWriter writer) throws IOException {
        if (bound < Integer.MAX_VALUE / 2 && memory.acquire(bound)) {
            Bytes bytes = new Bytes((int) bound);
            List<MapOutput.Segment> segments = writer.write(bytes);
            byte[] kept = bytes.trimmed();
            memory.release(bound - kept.length);
            spills.add(new Spill(segments, kept, null));
        } else {
            spills.add(toFile(scratch, timer, writer));
        }
    }

    /** Leaves no file if it fails. */
    static Spill toFile(Path scratch, AttemptTimer timer, SpillWriter writer) throws IOException {
        Files.createDirectories(scratch);
        Path file = scratch.resolve("run-" + UUID.randomUUID());
        boolean whole = false;
        try (OutputStream out = new BufferedOutputStream(new SpillOutputStream(file, timer), STREAM_BUFFER)) {
            Spill spill = new Spill(writer.write(out), null, file);
            out.flush();
            whole = true;
            timer.spilledSorted(spill.length(), spill.records());
            return spill;
        } finally {
            if (!whole) {
                Files.deleteIfExists(file);
            }
        }
    }

    /**
     * Merges neighbouring spills, at most {@code most} at once, until at most that many are left; see {@link
     * MergeWindow}.
     */
    public void reduceTo(int most, SpillMerger merger) throws IOException {
        while (spills.size() > most) {
            MergeWindow step = MergeWindow.cheapest(
                    spills.stream().mapToLong(Spill::length).toArray(), most);
            List<Spill> window = List.copyOf(spills.subList(step.from(), step.to()));
            Spill merged = toFile(scratch, timer, out -> merger.merge(window, out));
            spills.subList(step.from(), step.to()).clear();
            spills.add(step.from(), merged);
            for (Spill spill : window) {
                drop(spill);
            }
        }
    }

    /** Merges spills partition by partition. */
    public interface SpillMerger {
        List<MapOutput.Segment> merge(List<Spill> spills, OutputStream out) throws IOException;
    }

    public List<Spill> spills() {
        return spills;
    }

    private void drop(Spill spill) throws IOException {
        if (spill.file() != null) {
            Files.deleteIfExists(spill.file());
        } else {
            memory.release(spill.memory().length);
        }
    }

    @Override
    public void close() throws IOException {
        for (Spill spill : spills) {
            drop(spill);
        }
        spills.clear();
    }

    /** Gives its bytes away without a copy. */
    private static final class Bytes extends ByteArrayOutputStream {
        Bytes(int capacity) {
            super(capacity);
        }

        /** An array that begins with the bytes. They are copied only if that saves much memory. */
        byte[] trimmed() {
            return count >= buf.length / 4 * 3 ? buf : toByteArray();
        }
    }
}
