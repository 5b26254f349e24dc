package io.rondo.engine.executed.attempt;

import io.rondo.engine.executed.segment.SegmentSource;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the bytes that were read of a reduce's input, for its progress. Several threads may read the sources. */
final class ReadProgress {
    private final List<SegmentSource> sources;
    private final long total;
    private final AtomicLong read = new AtomicLong();

    ReadProgress(List<SegmentSource> sources) {
        this.sources = sources.stream().<SegmentSource>map(Counted::new).toList();
        this.total = sources.stream().mapToLong(SegmentSource::length).sum();
    }

    List<SegmentSource> sources() {
        return sources;
    }

    long bytes() {
        return read.get();
    }

    double fraction() {
        return total == 0 ? 1 : Math.min(1, (double) read.get() / total);
    }

    private final class Counted implements SegmentSource {
        private final SegmentSource source;

        Counted(SegmentSource source) {
            this.source = source;
        }

        @Override
        public long length() {
            return source.length();
        }

        /** A look at the headers is no progress. */
        @Override
        public int largestChunk() throws IOException {
            return source.largestChunk();
        }

        @Override
        public InputStream open() throws IOException {
            return new CountingStream(source.open());
        }
    }

    private final class CountingStream extends FilterInputStream {
        CountingStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int b = super.read();
            read.addAndGet(b < 0 ? 0 : 1);
            return b;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = super.read(target, offset, length);
            read.addAndGet(Math.max(0, count));
            return count;
        }
    }
}
