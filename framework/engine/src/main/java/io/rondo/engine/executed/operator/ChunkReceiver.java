package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import java.io.Closeable;
import java.io.IOException;

/** Begins a task whose input is in chunks. These come in the order of their buckets, and it works on one at a time. */
abstract class ChunkReceiver implements Emitter<Object, Object>, Closeable {
    private static final int NONE = -1;

    final BatchHost host;
    private int bucket = NONE;

    ChunkReceiver(BatchHost host) {
        this.host = host;
    }

    void begin(int number) throws Exception {}

    abstract void add(ByteView chunk) throws Exception;

    void end() throws Exception {}

    @Override
    public void close() throws IOException {}

    @Override
    public final void emit(Object key, Object chunk) {
        try {
            int number = (Integer) key;
            if (number != bucket) {
                finish();
                bucket = number;
                begin(number);
            }
            add((ByteView) chunk);
            host.cursor().leave();
        } catch (Exception e) {
            throw Unchecked.rethrow(e);
        }
    }

    /** Ends the present bucket. */
    final void finish() throws Exception {
        if (bucket != NONE) {
            end();
        }
    }
}
