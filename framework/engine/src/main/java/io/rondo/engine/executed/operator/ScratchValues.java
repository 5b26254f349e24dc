package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.PartitionRecords;
import io.rondo.engine.executed.shuffle.RowSender;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.recorded.aggregate.SpilledValues;
import io.rondo.engine.recorded.aggregate.Spills;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The scratch files with the values that a task's aggregates have spilled. Each spill is a segment whose keys are the
 * values, so the shuffle's sort finds the different ones. All spills share a file until one is read, since a pivot may
 * spill thousands of states at once. For one thread.
 */
public final class ScratchValues implements Closeable {
    /** The memory of a group's values outside a table, in fold buffers. Their task may have to sort as well. */
    private static final int GROUP = 2;

    private static final ByteView NO_VALUE = new ByteView(new byte[0]);

    private final BatchHost host;
    private final long maxBytes;
    private final Set<SharedFile> files = new HashSet<>();

    /** Null until the first spill. */
    private Encoder encoder;

    /** The file that takes further spills; null if all have been sealed. */
    private SharedFile unsealed;

    /** Null until the first sort. */
    private DataSettings sorting;

    private static final class SharedFile {
        final PagedBytes bytes;
        int segments;

        SharedFile(PagedBytes bytes) {
            this.bytes = bytes;
        }
    }

    private record Segment(SharedFile file, SegmentSource source) {}

    ScratchValues(BatchHost host, long maxBytes, Spills spills) {
        this.host = host;
        this.maxBytes = maxBytes;
        spills.bind(Values::new, maxBytes);
    }

    /** Lets the aggregates of a task spill, until the result is closed. */
    public static ScratchValues bindTo(OperatorContext.Task task) {
        return new ScratchValues(
                task.host().batchHost(),
                (long) GROUP * task.graph().physical().buffers().foldBuffer(),
                task.graph().plan().binding().spills());
    }

    /** Makes segments of values, which it neither encodes nor decodes. */
    private static final class Encoder {
        final Codec<Object> bytes = new FunctionCodec<>(
                "bytes",
                true,
                (value, out) ->
                        out.write(((ByteView) value).bytes, ((ByteView) value).offset, ((ByteView) value).length),
                in -> new ByteView().set(in.bytes, in.position, in.remaining()));
        final FlatRows rows = FlatRows.ofEncodings(bytes);
        private SegmentWriter segment;
        private final RowSender<Object, Object> sender = new RowSender<>(
                new ShuffleShape<>(bytes, bytes, Optional.empty(), Optional.empty(), List.of(), 1),
                rows,
                (partition, chunk) -> segment.write(0, chunk));

        SegmentSource write(Stream<ByteView> values, PagedBytes file) throws IOException {
            segment = new SegmentWriter(file);
            values.forEachOrdered(value -> sender.emit(value, NO_VALUE));
            sender.flush();
            return segment.end().source();
        }
    }

    private Segment write(Stream<ByteView> values) throws IOException {
        host.progress();
        if (encoder == null) {
            encoder = new Encoder();
            host.reserve(maxBytes);
        }
        if (unsealed == null) {
            unsealed = new SharedFile(PagedBytes.onDisk(host.scratch()));
            files.add(unsealed);
        }
        unsealed.segments++;
        return new Segment(unsealed, encoder.write(values, unsealed.bytes));
    }

    private List<SegmentSource> readable(List<Segment> segments) throws IOException {
        if (unsealed != null) {
            unsealed.bytes.seal();
            host.spilled(unsealed.bytes.length());
            unsealed = null;
        }
        return segments.stream().map(Segment::source).toList();
    }

    private static UncheckedIOException failure(IOException e) {
        return new UncheckedIOException("the scratch file of an aggregate's values: " + e.getMessage(), e);
    }

    private final class Values implements SpilledValues {
        private final List<Segment> segments = new ArrayList<>();
        private long bytes;

        @Override
        public void add(Stream<ByteView> values) {
            try {
                segments.add(write(values.peek(value -> bytes += value.length)));
            } catch (IOException e) {
                throw failure(e);
            }
        }

        @Override
        public void addAll(SpilledValues other) {
            segments.addAll(((Values) other).segments);
            ((Values) other).segments.clear();
            bytes += other.bytes();
        }

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public void forEach(Consumer<ByteView> visitor) {
            try {
                PartitionRecords.readEncoded(readable(segments), (value, none) -> {
                    host.progress();
                    visitor.accept(value);
                });
            } catch (IOException e) {
                throw failure(e);
            }
        }

        @Override
        public long countDistinct() {
            sorting = sorting == null ? host.sortSettings() : sorting;
            try (Partition sorted =
                    new Partition(readable(segments), Partition.Order.SORT, encoder.rows, encoder.bytes, sorting)) {
                while (sorted.nextBatch() != null) {
                    // The partition counts the groups of its keys.
                }
                return sorted.groups();
            } catch (IOException e) {
                throw failure(e);
            }
        }

        @Override
        public void delete() {
            try {
                for (Segment segment : segments) {
                    if (--segment.file.segments == 0 && segment.file != unsealed) {
                        files.remove(segment.file);
                        segment.file.bytes.close();
                    }
                }
                segments.clear();
            } catch (IOException e) {
                throw failure(e);
            }
        }
    }

    /** Deletes the files of the groups that have not ended. */
    @Override
    public void close() {
        try (Closer all = new Closer()) {
            files.forEach(file -> all.add(file.bytes));
            files.clear();
        }
    }
}
