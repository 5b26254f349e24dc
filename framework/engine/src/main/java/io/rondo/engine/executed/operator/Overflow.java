package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.ChunkFile;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.table.Schema;
import java.io.Closeable;
import java.io.IOException;

/** The rows of a bucket that is too large for a table, cut into smaller ones in scratch files. */
final class Overflow implements Scatter.Buckets, Closeable {
    static final int BUCKETS = 16;

    /** Rows that are still too many after this many cuts have few different keys. */
    static final int MAX_LEVEL = 4;

    private final BatchHost host;
    private final ChunkFile[] files = new ChunkFile[BUCKETS];
    private final long seed;

    /**
     * The cut depends on the rows at which the bucket became too large. So a task that runs again cuts alike, and yet
     * nobody can prepare keys that every cut leaves together.
     *
     * @param level how often the rows have been cut
     * @param last the chunk that did not fit
     */
    Overflow(BatchHost host, int level, ByteView last) {
        this(host, (long) level << Integer.SIZE ^ last.hashCode());
    }

    private Overflow(BatchHost host, long seed) {
        this.host = host;
        this.seed = seed;
    }

    /** Empty files that get each key in the same bucket, for the other side of a join. */
    Overflow cutAlike() {
        return new Overflow(host, seed);
    }

    void write(Shape keys, Schema schema, Column[] columns, int size) throws IOException {
        Scatter.ofCut(keys, schema, BUCKETS, seed).write(columns, size, this);
    }

    @Override
    public void add(int bucket, ByteView chunk) throws IOException {
        host.progress();
        if (files[bucket] == null) {
            files[bucket] = new ChunkFile(host.scratch());
        }
        files[bucket].add(chunk);
    }

    /** The bytes of a bucket's chunks. */
    long bytes(int bucket) {
        return files[bucket] == null ? 0 : files[bucket].bytes();
    }

    void read(int bucket, ChunkFile.Visitor visitor) throws Exception {
        if (files[bucket] != null) {
            files[bucket].read(visitor);
        }
    }

    @Override
    public void close() throws IOException {
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            try (ChunkFile file = files[bucket]) {
                files[bucket] = null;
                if (file != null) {
                    host.spilled(file.bytes());
                }
            }
        }
    }
}
