package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.table.Scatter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Chunks in buckets, which wait in one scratch file. All are added before any is read. For one thread. */
final class SpilledChunks implements Scatter.Buckets, Closeable {
    /** Takes chunks. The view is valid during the call. */
    interface Visitor {
        void accept(ByteView chunk) throws Exception;
    }

    private final BatchHost host;
    private final PagedBytes file;
    private final SegmentWriter[] writers;
    private final long[] bytes;

    /** Has a segment for each bucket, from the first reading on. */
    private final List<SegmentSource> segments = new ArrayList<>();

    SpilledChunks(BatchHost host, int buckets) throws IOException {
        this.host = host;
        this.file = PagedBytes.onDisk(host.scratch());
        this.bytes = new long[buckets];
        this.writers = new SegmentWriter[buckets];
        Arrays.setAll(writers, bucket -> new SegmentWriter(file));
    }

    @Override
    public void add(int bucket, ByteView chunk) throws IOException {
        host.progress();
        writers[bucket].write(0, chunk);
        bytes[bucket] += chunk.length;
    }

    /** The bytes of a bucket's chunks. */
    long bytes(int bucket) {
        return bytes[bucket];
    }

    /** Reads the chunks of a bucket in their order. May be called again. */
    void read(int bucket, Visitor visitor) throws Exception {
        if (segments.isEmpty()) {
            for (SegmentWriter writer : writers) {
                segments.add(writer.end().source());
            }
            file.seal();
            host.spilled(file.length());
        }
        try (SegmentCursor cursor = new SegmentCursor(segments.get(bucket))) {
            for (ByteView chunk = new ByteView(); cursor.next(chunk); chunk = new ByteView()) {
                visitor.accept(chunk);
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
