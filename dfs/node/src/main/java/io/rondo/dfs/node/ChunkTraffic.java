package io.rondo.dfs.node;

import io.rondo.base.metrics.LatencyHistogram;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.base.rpc.Caller;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;

/** Counts the requests and bytes of a node's data port. */
final class ChunkTraffic implements BulkHandler, Monitored {
    private final BulkHandler chunks;
    private final Direction reads = new Direction();
    private final Direction writes = new Direction();
    private final LatencyHistogram finishes = new LatencyHistogram();

    private static final class Direction {
        final LongAdder requests = new LongAdder();
        final LongAdder failures = new LongAdder();
        final LongAdder bytes = new LongAdder();

        void read(Readings out) {
            out.counter("rondo_chunk_requests_total", "Requests for chunks.", requests.sum());
            out.counter(
                    "rondo_chunk_failed_requests_total",
                    "Requests that were refused, and writes that broke off.",
                    failures.sum());
            out.counter(
                    "rondo_chunk_transferred_bytes_total",
                    "Bytes of chunks, without short-circuit reads.",
                    bytes.sum());
        }
    }

    ChunkTraffic(BulkHandler chunks) {
        this.chunks = chunks;
    }

    @Override
    public void read(Readings out) {
        reads.read(out.with("operation", "read"));
        writes.read(out.with("operation", "write"));
        out.histogram("rondo_chunk_sync_seconds", "Time from a chunk's last byte until it is durable.", finishes);
    }

    @Override
    public BulkSource read(byte[] request, Caller caller) throws IOException {
        reads.requests.increment();
        try {
            BulkSource source = chunks.read(request, caller);
            reads.bytes.add(length(source));
            return source;
        } catch (IOException | RuntimeException e) {
            reads.failures.increment();
            throw e;
        }
    }

    /** Chunks are sent as blocks or from memory. */
    private static long length(BulkSource source) {
        if (source instanceof BulkSource.Blocks blocks) {
            return (long) blocks.size() * blocks.crcs().length
                    + blocks.before().remaining()
                    + blocks.after().remaining();
        }
        return source instanceof BulkSource.Memory memory ? memory.bytes().remaining() : 0;
    }

    @Override
    public BulkSink write(byte[] request, Caller caller) throws IOException {
        writes.requests.increment();
        try {
            return new CountingSink(chunks.write(request, caller));
        } catch (IOException | RuntimeException e) {
            writes.failures.increment();
            throw e;
        }
    }

    private final class CountingSink implements BulkSink {
        private final BulkSink sink;

        CountingSink(BulkSink sink) {
            this.sink = sink;
        }

        @Override
        public void accept(ByteBuffer bytes) throws IOException {
            writes.bytes.add(bytes.remaining());
            sink.accept(bytes);
        }

        @Override
        public void accept(ByteBuffer bytes, int crc) throws IOException {
            writes.bytes.add(bytes.remaining());
            sink.accept(bytes, crc);
        }

        @Override
        public byte[] finish() throws IOException {
            long begun = System.nanoTime();
            byte[] reply = sink.finish();
            finishes.add(System.nanoTime() - begun);
            return reply;
        }

        @Override
        public void abort() {
            writes.failures.increment();
            sink.abort();
        }
    }
}
