package io.rondo.engine.executed.shuffle;

import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.sort.Sorter;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.JobPlan;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the chunks of all shuffles that a task sends, as a segment for each partition. The first failure to store a
 * chunk is kept, since it passes through user code that may catch it. For one thread at a time.
 */
public final class MapOutputBuilder implements Closeable {
    private static final int FILE_BUFFER = 256 << 10;

    private final JobPlan plan;
    private final List<Shuffle> shuffles;
    private final DataSettings settings;
    private final PagedBytes bytes;

    /** Has the chunks that the task must sort before they become part of its output. */
    private final PagedBytes unsorted;

    /** By the ids of the shuffles, and by partition. */
    private final Map<Integer, SegmentWriter[]> writers = new HashMap<>();

    private UncheckedIOException failure;
    private boolean finished;

    /** @param memory grants the pages of the output */
    public MapOutputBuilder(JobPlan plan, List<Shuffle> shuffles, DataSettings settings, WorkerMemory.Share memory) {
        this.plan = plan;
        this.shuffles = shuffles;
        this.settings = settings;
        this.bytes = new PagedBytes(memory, settings.scratch());
        this.unsorted = new PagedBytes(settings.share(), settings.scratch());
        for (Shuffle shuffle : shuffles) {
            SegmentWriter[] partitions = new SegmentWriter[shuffle.partitions()];
            Arrays.setAll(partitions, partition -> new SegmentWriter(shuffle.presorted() ? unsorted : bytes));
            writers.put(shuffle.id(), partitions);
        }
    }

    /** Takes the chunks of a shuffle. Buckets are numbered through all partitions. */
    public Scatter.Buckets buckets(Shuffle shuffle) {
        SegmentWriter[] partitions = writers.get(shuffle.id());
        return (bucket, chunk) -> {
            check();
            try {
                partitions[bucket / shuffle.buckets()].write(bucket % shuffle.buckets(), chunk);
            } catch (IOException e) {
                failure = new UncheckedIOException("a spill could not be written: " + e.getMessage(), e);
                throw failure;
            }
        };
    }

    public void check() {
        if (failure != null) {
            throw failure;
        }
    }

    /** To be called once. The caller closes the result. */
    public Finished finish() throws IOException {
        List<SegmentWriter.Written> segments = new ArrayList<>();
        for (Shuffle shuffle : shuffles) {
            for (SegmentWriter partition : writers.remove(shuffle.id())) {
                segments.add(partition.end());
            }
        }
        unsorted.seal();
        int first = 0;
        for (Shuffle shuffle : shuffles) {
            for (int i = first; shuffle.presorted() && i < first + shuffle.partitions(); i++) {
                if (!segments.get(i).source().isEmpty()) {
                    segments.set(i, sorted(shuffle, segments.get(i).source()));
                }
            }
            first += shuffle.partitions();
        }
        bytes.seal();
        if (unsorted.inFile() > 0) {
            settings.timer().spilled(unsorted.inFile());
        }
        finished = true;
        return new Finished(bytes, segments);
    }

    private SegmentWriter.Written sorted(Shuffle shuffle, SegmentSource segment) throws IOException {
        settings.timer().switchTo(AttemptTimer.Work.SORTING);
        try (Sorter sorter =
                new Sorter(FlatRows.of(shuffle, plan), shuffle.format(plan).keys(), settings)) {
            return sorter.write(sorter.sort(List.of(segment)), bytes);
        }
    }

    /** The segments of all shuffles, those of each after those of the one before. Only this process can read them. */
    public record Finished(PagedBytes bytes, List<SegmentWriter.Written> segments) implements Closeable {
        /** Where the segments lie once they are {@linkplain #writeTo in a file}. */
        public MapOutput in(Path file) {
            List<MapOutput.Segment> placed = new ArrayList<>();
            long offset = 0;
            MapOutput.Segment empty = null;
            for (SegmentWriter.Written segment : segments) {
                if (empty != null && segment.source().isEmpty()) {
                    placed.add(empty);
                    continue;
                }
                var next = new MapOutput.Segment(offset, segment.source().length(), segment.rows(), segment.digest());
                placed.add(next);
                offset += next.length();
                empty = next.isEmpty() ? next : empty;
            }
            return new MapOutput(file, placed);
        }

        /** Writes the segments for other processes, but only the first empty one. Leaves no file if it fails. */
        public void writeTo(Path file) throws IOException {
            Files.deleteIfExists(file);
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), FILE_BUFFER)) {
                boolean hasEmpty = false;
                for (SegmentWriter.Written segment : segments) {
                    if (hasEmpty && segment.source().isEmpty()) {
                        continue;
                    }
                    hasEmpty |= segment.source().isEmpty();
                    try (InputStream in = segment.source().open()) {
                        in.transferTo(out);
                    }
                }
            } catch (IOException e) {
                Files.deleteIfExists(file);
                throw e;
            }
        }

        @Override
        public void close() throws IOException {
            bytes.close();
        }
    }

    @Override
    public void close() throws IOException {
        try (unsorted) {
            if (!finished) {
                bytes.close();
            }
        }
    }
}
