package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.executed.table.Chunks;

/** Takes the chunks of a partition. These come in the order of their buckets, and it works on one at a time. */
abstract class ChunkReceiver extends ObjectOperator {
    /** The memory of a table, in fold buffers. */
    private static final int TABLE = 4;

    private static final int NONE = -1;

    final BatchHost host;
    private int bucket = NONE;

    ChunkReceiver(BatchHost host) {
        this.host = host;
    }

    void begin(int number) throws Exception {}

    abstract void add(ByteView chunk) throws Exception;

    void end() throws Exception {}

    static long tableBytes(OperatorContext context) {
        return (long) TABLE * context.buffers().foldBuffer();
    }

    @Override
    public final void emit(Object key, Object chunk) {
        try {
            int number = (Integer) key;
            if (number != bucket) {
                finish();
                bucket = number;
                begin(number);
            }
            rows += Chunks.rowsOf((ByteView) chunk);
            add((ByteView) chunk);
            host.cursor().leave();
        } catch (Exception e) {
            throw Unchecked.rethrow(e);
        }
    }

    /** Ends the present bucket. */
    @Override
    public final void finish() throws Exception {
        if (bucket != NONE) {
            end();
            host.cursor().leave();
        }
    }
}
