package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.table.Schema;
import java.io.Closeable;
import java.io.IOException;

/** The rows of a bucket that is too large for a table, cut into smaller ones in a scratch file. */
final class Overflow implements Scatter.Buckets, Closeable {
    static final int BUCKETS = 16;

    /** Rows that are still too many after this many cuts have few different keys. */
    static final int MAX_LEVEL = 4;

    private final BatchHost host;
    private final SpilledChunks chunks;
    private final long seed;

    /**
     * The cut depends on the rows at which the bucket became too large. So a task that runs again cuts alike, and yet
     * nobody can prepare keys that every cut leaves together.
     *
     * @param level how often the rows have been cut
     * @param last the chunk that did not fit
     */
    Overflow(BatchHost host, int level, ByteView last) throws IOException {
        this(host, (long) level << Integer.SIZE ^ last.hashCode());
    }

    private Overflow(BatchHost host, long seed) throws IOException {
        this.host = host;
        this.chunks = new SpilledChunks(host, BUCKETS);
        this.seed = seed;
    }

    /** An empty overflow that gets each key in the same bucket, for the other side of a join. */
    Overflow cutAlike() throws IOException {
        return new Overflow(host, seed);
    }

    void write(Shape keys, Schema schema, Column[] columns, int size) throws IOException {
        Scatter.ofCut(keys, schema, BUCKETS, seed).write(columns, size, chunks);
    }

    @Override
    public void add(int bucket, ByteView chunk) throws IOException {
        chunks.add(bucket, chunk);
    }

    /** The bytes of a bucket's chunks. */
    long bytes(int bucket) {
        return chunks.bytes(bucket);
    }

    /** As {@link SpilledChunks#read}. */
    void read(int bucket, SpilledChunks.Visitor visitor) throws Exception {
        chunks.read(bucket, visitor);
    }

    @Override
    public void close() throws IOException {
        chunks.close();
    }
}
